package dev.mainstay.operator.agent.addresses;

import dev.mainstay.operator.agent.kernel.Arp;
import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The search for virtual IPs that no machine has. It runs only while this node cannot take them
 * itself, for example because it waits to join. The operator then ends that wait.
 */
public final class VacancyWatch {
  /** Longer than every failover, and than a restart of keepalived. */
  private static final int SILENT_MILLIS = 10_000;

  private final Supplier<List<NodeConfig>> configs;
  private final RepeatedProbes probes;

  /** Kept when the last configuration is removed together with its Node. */
  private List<Vip> known = List.of();

  /** {@code configs}: of all nodes, as the operator has written them. */
  public VacancyWatch(Supplier<List<NodeConfig>> configs, Arp arp, Consumer<String> log) {
    this.configs = configs;
    this.probes = new RepeatedProbes(arp, log);
  }

  /** Returns {@link NodeReport#vacant}. */
  public Map<IpAddress, Boolean> next(NodeReport report, List<Link> links, long millis) {
    Map<IpAddress, Link> targets = new TreeMap<>();
    if (report.vrrp().isEmpty() || !report.vrrp().stream().allMatch(NodeReport.Vrrp::takesPart)) {
      for (Vip vip : addresses()) {
        if (report.vrrp(vip.address()).filter(NodeReport.Vrrp::takesPart).isEmpty()) {
          link(vip, links).ifPresent(link -> targets.putIfAbsent(vip.address(), link));
        }
      }
    }
    probes.next(targets, millis);
    Map<IpAddress, Boolean> vacant = new TreeMap<>();
    for (IpAddress address : targets.keySet()) {
      boolean own = links.stream().anyMatch(link -> link.has(address));
      vacant.put(address, !own && probes.isSilentFor(address, SILENT_MILLIS));
    }
    return vacant;
  }

  private List<Vip> addresses() {
    List<NodeConfig> all = configs.get();
    if (!all.isEmpty()) {
      known = all.stream().filter(NodeConfig::runsVrrp).flatMap(c -> c.vips().stream()).toList();
    }
    return known;
  }

  /** The interface in the address's subnet, or else the one that a configuration names. */
  private static Optional<Link> link(Vip vip, List<Link> links) {
    List<Link> usable =
        links.stream().filter(l -> l.up() && !l.loopback() && l.mac() != null).toList();
    return usable.stream()
        .filter(link -> link.addresses().stream().anyMatch(own -> own.contains(vip.address())))
        .findFirst()
        .or(() -> usable.stream().filter(link -> link.name().equals(vip.nic())).findFirst());
  }
}
