package dev.mainstay.operator.agent.node;

import dev.mainstay.operator.protocol.net.PortSlot;
import java.util.function.Consumer;

/**
 * The dependencies that all parts of an endpoint's agent share.
 *
 * @param slot of the endpoint, which decides ports and names
 * @param log takes one line
 */
public record EndpointAgentContext(
    HostSystem node, RunFolder files, PortSlot slot, Time time, Consumer<String> log)
    implements AgentContext {
  @Override
  public void log(String line) {
    log.accept(line);
  }

  /** Marks the virtual IPs of this endpoint in the kernel; the renderer writes the same text. */
  public String label() {
    return ":ms" + slot.number();
  }
}
