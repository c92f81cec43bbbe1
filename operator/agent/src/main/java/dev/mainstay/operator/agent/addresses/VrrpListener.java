package dev.mainstay.operator.agent.addresses;

import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.HostSystem;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** Listens for VRRP advertisements of the other nodes until it is closed. */
public final class VrrpListener implements AutoCloseable {
  private final HostSystem node;

  /** A table for each family of the instances, unless the kernel has refused it. */
  private final List<VrrpCounters> tables = new ArrayList<>();

  public VrrpListener(EndpointAgentContext machine, List<Vrrp> instances) {
    this(machine.node(), instances, (family, own) -> new VrrpCounters(machine.slot(), family, own));
  }

  public VrrpListener(HostSystem node, PoolSlot slot, List<Vrrp> instances) {
    this(node, instances, (family, own) -> new VrrpCounters(slot, family, own));
  }

  private VrrpListener(
      HostSystem node, List<Vrrp> instances, BiFunction<Family, List<Vrrp>, VrrpCounters> table) {
    this.node = node;
    for (Family family : Family.values()) {
      List<Vrrp> own = instances.stream().filter(v -> v.address().family() == family).toList();
      var counters = table.apply(family, own);
      if (!own.isEmpty() && node.run(List.of("nft", "-f", "-"), counters.create()).ok()) {
        tables.add(counters);
      }
    }
  }

  /** False if the kernel does not allow it. */
  public boolean works() {
    return !tables.isEmpty();
  }

  public boolean heard() {
    return tables.stream().anyMatch(table -> VrrpCounters.heard(nft("list", table)));
  }

  @Override
  public void close() {
    tables.forEach(table -> nft("delete", table));
  }

  private String nft(String verb, VrrpCounters table) {
    return node.run("nft", verb, "table", table.tableFamily().text(), table.name()).text();
  }
}
