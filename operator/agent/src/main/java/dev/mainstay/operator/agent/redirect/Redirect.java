package dev.mainstay.operator.agent.redirect;

import dev.mainstay.operator.agent.config.ConfigRefusals;
import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.agent.node.HttpResponses;
import dev.mainstay.operator.agent.node.Machine;
import dev.mainstay.operator.agent.node.Node;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.PortSlot;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Sends the API servers' port of the virtual IPs to the load balancers, by nftables. */
public final class Redirect {
  private static final int SEARCH_MILLIS = 30_000;

  /** Every second round. The table is gone after "systemctl restart nftables". */
  private static final int CHECK_MILLIS = 1100;

  private static final Duration PATIENCE = Duration.ofMillis(300);

  private final Node node;
  private final PortSlot slot;
  private final Consumer<String> log;
  private final RedirectTable table;
  private final Runnable meanwhile;
  private String problem = "";

  /** The line that last wrote the entries; empty text if they are not known. */
  private String entries = "";

  /** The port for which this process has written the rules; 0 for none. */
  private int rulesPort;

  private long checked;
  private long searched = -SEARCH_MILLIS;

  /** {@code meanwhile}: done again and again while this reads the rules of other programs. */
  public Redirect(Machine machine, Runnable meanwhile) {
    this.meanwhile = meanwhile;
    this.node = machine.node();
    this.slot = machine.slot();
    this.log = machine.log();
    this.table = new RedirectTable(slot);
  }

  /** Why the port does not lead to the load balancers; empty text if it does or need not. */
  public String problem() {
    return problem;
  }

  /**
   * Called every second. It writes only what has changed, because each transaction makes a running
   * iptables-save of another program begin again.
   */
  public void next(NodeSnapshot snapshot) {
    // A kube-vip that is not Mainstay's leads clients to the API servers, and that stays so.
    boolean stranger = snapshot.waiting() && snapshot.active().all().awaitedPort().orElse(0) > 0;
    if (snapshot.active().ports().redirected().isEmpty() || stranger) {
      problem = "";
      flush();
      return;
    }
    if (!snapshot.balanced()) {
      flush();
      return;
    }
    int port = snapshot.active().ports().redirected().getAsInt();
    String wanted = table.fill(snapshot.active().ipv4().vips(), port);
    String error = isWritten(wanted, snapshot.millis()) ? "" : write(wanted, port);
    entries = error.isEmpty() ? wanted : "";
    if (!error.isEmpty()) {
      searched = snapshot.millis() - SEARCH_MILLIS;
      report(port, "nft: " + reason(error));
    } else if (snapshot.millis() - searched >= SEARCH_MILLIS) {
      searched = snapshot.millis();
      report(port, rival(snapshot.active(), port));
    }
  }

  private void flush() {
    if (!entries.equals(table.flush())) {
      String error = node.nft(table.flush());
      entries = error.isEmpty() || error.contains("No such file") ? table.flush() : "";
    }
  }

  private boolean isWritten(String wanted, long millis) {
    if (!wanted.equals(entries)) {
      return false;
    }
    if (millis - checked < CHECK_MILLIS) {
      return true;
    }
    checked = millis;
    return node.nft(table.check()).isEmpty();
  }

  /** Returns the error of nft, or empty text. */
  private String write(String wanted, int port) {
    if (port == rulesPort && node.nft(wanted).isEmpty()) {
      return "";
    }
    boolean findsSockets = create(port, true).ok();
    if (!findsSockets) {
      Node.Output created = create(port, false);
      if (!created.ok()) {
        return created.text();
      }
      log.accept("the kernel lacks the module nft_socket: the redirect needs a running agent");
    }
    rulesPort = port;
    String error = node.nft(wanted);
    if (error.isEmpty()) {
      log.accept(
          "port %d of the virtual IPs goes to the load balancers (nftables table %s)"
              .formatted(port, table.name()));
    }
    return error;
  }

  private Node.Output create(int port, boolean findsSockets) {
    return node.run(List.of("nft", "-f", "-"), table.create(port, findsSockets));
  }

  private static String reason(String error) {
    String first = error.lines().findFirst().orElse("");
    int at = first.indexOf("Error: ");
    return ConfigRefusals.plain(at < 0 ? first : first.substring(at + "Error: ".length()));
  }

  private String rival(AgentConfig active, int port) {
    return node.natChains().stream()
        .filter(NatConflicts::comesFirst)
        .filter(
            chain -> {
              // One process for each chain takes long on a busy node.
              meanwhile.run();
              return NatConflicts.take(
                  node.run("nft", "list", "chain", chain.family(), chain.table(), chain.name())
                      .text(),
                  port,
                  active.ipv4().vips());
            })
        .findFirst()
        .map(chain -> ConfigRefusals.plain(NatConflicts.problem(chain)))
        .orElse("");
  }

  private void report(int port, String found) {
    if (!found.isEmpty() && !found.equals(problem)) {
      log.accept(
          "port %d of the virtual IPs does not lead to the load balancers: %s"
              .formatted(port, found));
    }
    problem = found;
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
    List<Vrrp> instances = snapshot.active().ipv4().vrrp();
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
    entries = "";
    var _ = node.nft("delete table ip " + table.name());
  }
}
