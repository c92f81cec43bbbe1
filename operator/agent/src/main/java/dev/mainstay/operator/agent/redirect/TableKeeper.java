package dev.mainstay.operator.agent.redirect;

import dev.mainstay.operator.agent.config.ConfigRefusals;
import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.HostSystem;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.util.List;
import java.util.function.Consumer;

/** Keeps the table of one family in the kernel, and finds out why it does not work. */
final class TableKeeper {
  private static final int SEARCH_MILLIS = 30_000;

  /** Every second round. The table is gone after "systemctl restart nftables". */
  private static final int CHECK_MILLIS = 1100;

  private final HostSystem node;
  private final Consumer<String> log;
  private final RedirectTable table;
  private final Runnable meanwhile;
  private String problem = "";

  /** The line that last wrote the entries; empty text if they are not known. */
  private String entries = "";

  /** The port for which this process has written the rules; 0 for none. */
  private int rulesPort;

  /** Whether those rules drop direct connections to the load balancers' port. */
  private boolean rulesClosed;

  /** The table's stamp after this process has written the rules. */
  private String written = "";

  private long checked;
  private long searched = -SEARCH_MILLIS;

  /** Whether the kernel is known not to have the table. */
  private boolean absent;

  TableKeeper(EndpointAgentContext machine, Family family, Runnable meanwhile) {
    this.meanwhile = meanwhile;
    this.node = machine.node();
    this.log = machine.log();
    this.table = new RedirectTable(machine.slot(), family);
  }

  String problem() {
    return problem;
  }

  void forgetProblem() {
    problem = "";
  }

  boolean isClosed() {
    return rulesPort > 0 && rulesClosed;
  }

  /**
   * Redirects the port of these virtual IPs, and of no others.
   *
   * @param closed whether to drop direct connections to the load balancers' port
   */
  void fill(List<Vip> vips, int port, boolean closed, long millis) {
    absent = false;
    String wanted = table.fill(vips, port);
    String error =
        closed == rulesClosed && isWritten(wanted, millis) ? "" : write(wanted, port, closed);
    entries = error.isEmpty() ? wanted : "";
    if (!error.isEmpty()) {
      searched = millis - SEARCH_MILLIS;
      report(port, (table.family() == Family.IPV4 ? "nft: " : "nft, for IPv6: ") + reason(error));
    } else if (vips.isEmpty()) {
      searched = millis - SEARCH_MILLIS;
      forgetProblem();
    } else if (millis - searched >= SEARCH_MILLIS) {
      searched = millis;
      report(port, rival(vips, port));
    }
  }

  void flush() {
    absent = false;
    if (rulesPort > 0 && !written.equals(stamp())) {
      entries = "";
      rulesPort = 0;
    }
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
    return written.equals(stamp()) && node.nft(table.check()).isEmpty();
  }

  private String stamp() {
    return node.nftStamp(table.family(), table.shortName().text());
  }

  /** Returns the error of nft, or empty text. */
  private String write(String wanted, int port, boolean closed) {
    if (port == rulesPort
        && closed == rulesClosed
        && written.equals(stamp())
        && node.nft(wanted).isEmpty()) {
      return "";
    }
    boolean findsSockets = create(port, true, closed).ok();
    if (!findsSockets) {
      HostSystem.Output created = create(port, false, closed);
      if (!created.ok()) {
        return created.text();
      }
      log.accept("the kernel lacks the module nft_socket: the redirect needs a running agent");
    }
    rulesPort = port;
    rulesClosed = closed;
    written = stamp();
    String error = node.nft(wanted);
    if (error.isEmpty()) {
      log.accept(
          wanted.equals(table.flush())
              ? "direct connections to the load balancers are %s (nftables table %s)"
                  .formatted(closed ? "dropped" : "allowed", table.name())
              : "port %d of the virtual IPs is redirected to the load balancers (nftables table %s)"
                  .formatted(port, table.name()));
    }
    return error;
  }

  private HostSystem.Output create(int port, boolean findsSockets, boolean closed) {
    return node.run(List.of("nft", "-f", "-"), table.create(port, findsSockets, closed));
  }

  private static String reason(String error) {
    String first = error.lines().findFirst().orElse("");
    int at = first.indexOf("Error: ");
    return ConfigRefusals.plain(at < 0 ? first : first.substring(at + "Error: ".length()));
  }

  private String rival(List<Vip> vips, int port) {
    return node.natChains().stream()
        .filter(chain -> NatConflicts.comesFirst(chain, table.family()))
        .filter(
            chain -> {
              // One process for each chain takes long on a busy node.
              meanwhile.run();
              return NatConflicts.take(
                  node.run("nft", "list", "chain", chain.family(), chain.table(), chain.name())
                      .text(),
                  port,
                  table.family(),
                  vips);
            })
        .findFirst()
        .map(chain -> ConfigRefusals.plain(NatConflicts.problem(chain)))
        .orElse("");
  }

  private void report(int port, String found) {
    if (!found.isEmpty() && !found.equals(problem)) {
      log.accept(
          "port %d of the virtual IPs is not redirected to the load balancers: %s"
              .formatted(port, found));
    }
    problem = found;
  }

  /** For a family without virtual IPs. An earlier agent may have left its table behind. */
  void removeIfThere() {
    if (!absent && (rulesPort > 0 || node.natChains().stream().anyMatch(table::has))) {
      remove();
    }
    absent = true;
    problem = "";
  }

  void remove() {
    if (!absent) {
      var _ = node.nft(table.delete());
    }
    entries = "";
    rulesPort = 0;
  }
}
