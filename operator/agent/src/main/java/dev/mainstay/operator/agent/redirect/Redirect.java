package dev.mainstay.operator.agent.redirect;

import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.HostSystem;
import dev.mainstay.operator.agent.node.HttpResponses;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.PortSlot;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** Sends the API servers' port of the virtual IPs to the load balancers, by nftables. */
public final class Redirect {
  private static final Duration PATIENCE = Duration.ofMillis(300);

  private final HostSystem node;
  private final PortSlot slot;
  private final Map<Family, TableKeeper> tables = new EnumMap<>(Family.class);

  /** {@code meanwhile}: done again and again while this reads the rules of other programs. */
  public Redirect(EndpointAgentContext machine, Runnable meanwhile) {
    this.node = machine.node();
    this.slot = machine.slot();
    for (Family family : Family.values()) {
      tables.put(family, new TableKeeper(machine, family, meanwhile));
    }
  }

  /** Why the port does not lead to the load balancers; empty text if it does or need not. */
  public String problem() {
    return tables.values().stream()
        .map(TableKeeper::problem)
        .filter(problem -> !problem.isEmpty())
        .findFirst()
        .orElse("");
  }

  /**
   * Called every second. It writes only what has changed, because each transaction makes a running
   * iptables-save of another program begin again.
   */
  public void next(NodeSnapshot snapshot) {
    // A kube-vip that is not Mainstay's leads clients to the API servers, and that stays so.
    boolean stranger = snapshot.waiting() && snapshot.active().all().awaitedPort().orElse(0) > 0;
    OptionalInt port = snapshot.active().ports().redirected();
    List<Vip> all = snapshot.active().vips();
    tables.forEach(
        (family, table) -> {
          List<Vip> vips = all.stream().filter(vip -> vip.address().family() == family).toList();
          boolean closed = snapshot.active().ports().closed().contains(family);
          boolean redirects = !stranger && snapshot.balanced();
          // Before the first configuration, open connections may still need both tables.
          if (vips.isEmpty() && !all.isEmpty() && !closed) {
            table.removeIfThere();
          } else if (port.isPresent() && (redirects || closed || table.isClosed())) {
            table.fill(redirects ? vips : List.of(), port.getAsInt(), closed, snapshot.millis());
          } else if (port.isEmpty() || stranger) {
            table.forgetProblem();
            table.flush();
          } else {
            table.flush();
          }
        });
  }

  /**
   * Whether the node's own API server should answer without a load balancer. keepalived gives the
   * virtual IP away where no load balancer works. But if none works on any node, an API server
   * alone is better than nothing.
   */
  public boolean standsIn(NodeSnapshot snapshot) {
    if (snapshot.active().ports().redirected().isEmpty() || snapshot.balanced()) {
      return false;
    }
    int port = snapshot.active().ports().redirected().getAsInt();
    List<Vrrp> instances = snapshot.active().all().vrrp();
    // The question is plain HTTP. An API server that works says in its answer that it is an HTTPS
    // server. One that hangs accepts the connection and is silent.
    return instances.stream()
            .map(Vrrp::source)
            .distinct()
            .filter(own -> snapshot.links().stream().anyMatch(link -> link.has(own)))
            .anyMatch(own -> node.ask(own, port, "/", PATIENCE).contains("HTTPS server"))
        && instances.stream()
            .flatMap(vrrp -> vrrp.peers().stream())
            .distinct()
            .sorted()
            .noneMatch(
                peer -> HttpResponses.ok(node.ask(peer, slot.statusPort(), "/backends", PATIENCE)));
  }

  /** For a node that has left the endpoint. */
  public void end() {
    tables.values().forEach(TableKeeper::remove);
  }
}
