package dev.mainstay.operator.agent.addresses;

import dev.mainstay.operator.agent.node.Machine;
import dev.mainstay.operator.agent.node.Node;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import java.util.List;

/** Listens for VRRP advertisements of the other nodes until it is closed. */
public final class VrrpListener implements AutoCloseable {
  private final Node node;
  private final VrrpCounters counters;
  private final boolean works;

  public VrrpListener(Machine machine, List<Vrrp> instances) {
    this.node = machine.node();
    this.counters = new VrrpCounters(machine.slot(), instances);
    this.works = node.run(List.of("nft", "-f", "-"), counters.create()).ok();
  }

  /** False if the kernel does not allow it. */
  boolean works() {
    return works;
  }

  public boolean heard() {
    return works
        && VrrpCounters.heard(node.run("nft", "list", "table", "ip", counters.name()).text());
  }

  @Override
  public void close() {
    if (works) {
      node.run("nft", "delete", "table", "ip", counters.name());
    }
  }
}
