package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.node.AgentContext;
import dev.mainstay.operator.agent.node.HostSystem;
import dev.mainstay.operator.agent.node.RunFolder;
import dev.mainstay.operator.agent.node.Time;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import java.util.function.Consumer;

/**
 * What all parts of a pool's agent share.
 *
 * @param name of the node
 * @param log takes one line
 */
record PoolHost(
    String name, PoolSlot slot, HostSystem node, RunFolder files, Time time, Consumer<String> log)
    implements AgentContext {
  @Override
  public void log(String line) {
    log.accept(line);
  }
}
