package dev.mainstay.operator.agent.partial;

import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.HostSystem;
import dev.mainstay.operator.agent.node.ProblemLog;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Keeps the {@link FaultTables} in the kernel. It does nothing while all is well. For one thread.
 */
final class FaultRules {
  private static final int RENEW_MILLIS = 3000;

  private final EndpointAgentContext machine;
  private final FaultTables tables;
  private final ProblemLog problems;
  private final Map<Family, Written> heard = new EnumMap<>(Family.class);
  private final Map<Family, Written> muted = new EnumMap<>(Family.class);

  private record Written(String text, long millis) {}

  /** The first calls remove the tables that an earlier agent has left. */
  FaultRules(EndpointAgentContext machine) {
    this.machine = machine;
    tables = new FaultTables(machine.slot());
    problems = new ProblemLog(machine.log());
    for (Family family : Family.values()) {
      if (machine.node().nftRules(tables.heardTable().text()) > 0) {
        heard.put(family, new Written("", 0));
      }
      if (machine.node().nftRules(tables.mutedTable().text()) > 0) {
        muted.put(family, new Written("", 0));
      }
    }
  }

  /** Listens for these peers from now on. Returns those that were heard. */
  Set<IpAddress> listen(Set<IpAddress> peers) {
    Set<IpAddress> found = new HashSet<>();
    for (Family family : Family.values()) {
      List<IpAddress> some = peers.stream().filter(ip -> ip.family() == family).sorted().toList();
      // A firewall that starts may have flushed the table.
      boolean listens =
          !some.isEmpty()
              && machine.node().hasNftRules(family, tables.heardTable().text(), "input");
      some.stream()
          .filter(ip -> listens && machine.node().nft(tables.wasHeard(ip)).isEmpty())
          .forEach(found::add);
      write(heard, family, !some.isEmpty(), !listens, () -> tables.heard(family, some));
    }
    return found;
  }

  /** See {@link FaultTables#muted}. Must be repeated. */
  void mute(Map<IpAddress, IpAddress> addresses, Set<IpAddress> yielded) {
    for (Family family : Family.values()) {
      Map<IpAddress, IpAddress> some = new TreeMap<>(addresses);
      some.keySet().removeIf(ip -> ip.family() != family);
      write(muted, family, !some.isEmpty(), true, () -> tables.muted(family, some, yielded));
    }
  }

  private void write(
      Map<Family, Written> written,
      Family family,
      boolean needed,
      boolean renew,
      Supplier<String> table) {
    Written last = written.get(family);
    if (last == null && !needed) {
      return;
    }
    var next = new Written(table.get(), machine.time().millis());
    if (last == null
        || !last.text().equals(next.text())
        || (renew && next.millis() - last.millis() >= RENEW_MILLIS)) {
      HostSystem.Output output = machine.node().run(List.of("nft", "-f", "-"), next.text());
      problems.report(
          output.ok()
              ? ""
              : "nftables refuses the rules for a partial failure: " + output.text().strip());
      written.compute(family, (_, _) -> needed ? next : null);
    }
  }
}
