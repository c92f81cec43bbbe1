package dev.mainstay.e2e.bench.result;

import static java.util.stream.Collectors.joining;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.result.ClientRow.Figures;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import dev.mainstay.e2e.clients.Ending;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Writes the page's section about real clients. Pure. */
public final class ClientsSection {
  static final String HEADING = "## Real clients";

  /** Every third run also ends etcd's leader, so seven runs leave five in which it lives. */
  public static final int RUNS = 7;

  static final Comparison COMPARISON =
      new Comparison(
          HEADING,
          MeasuredSystem.WITH_CLIENTS,
          ClientRow.ALL.stream().map(ClientRow::scenario).toList(),
          _ -> RUNS);

  private static final String METHOD =
      """
      The clients run on a worker. Each system gets a new cluster. A node that loses its power first loses its network, so
      it closes no connection. Nodes, clients and probe share the machine's cores. They can use up two cores, and then a
      client's time to reconnect depends on the machine's speed.

      - A **watch** has a connection of client-go (`kubectl proxy`) to the virtual IP, from the worker's host or from a
        masqueraded pod. Its ConfigMap changes ten times a second, and its time is the longest time without an event.
        When it ends, it watches again from the last version, without an informer's backoff.
      - The ConfigMap of a **quiet watch** begins to change when the fault is in place. In a switchover, that is when the
        old holder has lost the address.
      - A run has three or four watches of each kind, and counts the slowest. At least one is connected to the API server
        of the faulty node, unless the system sends all clients to the holder.
      - **Requests** are four writes a second on such a connection. The stopped etcd member is the holder's. Mainstay has an
        `EtcdTopology`, so it [does not wait for the health check](failover.md#an-etcd-member-that-stops).
      - The pod and the Service are created right after the fault. Their times include the usual work of the **kubelet**
        and of **kube-proxy**, which both use the virtual IP. If etcd's leader dies, creating the Service can take 7 s or more:
        the API server holds the lock of its address allocator until the write to the dead leader times out.
      - All changes go directly to an API server that the fault leaves alone. **etcd accepts writes** is the time until
        the first of them succeeds, or a longer pause after it.
      - A run ends when all clients work again, or after %d s.
      """
          .formatted(ClientTimes.LIMIT_SECONDS);

  private ClientsSection() {}

  static String of(FaultTable table) {
    return HEADING
        + "\n\nHow long clients with an open connection do not work after a fault.\n"
        + "Measured with `make bench-clients` on "
        + table.machines()
        + ".\n\n"
        + (ClientsChart.of(table).isPresent()
            ? "![The holder loses its power: a watch and new connections](%s)\n\n"
                .formatted(ClientsChart.FILE)
            : "")
        + tables(table)
        + "\n### Method\n\n"
        + METHOD
        + "\n"
        + systems(table);
  }

  /** Returns the figures, also for the console. */
  public static String tables(FaultTable table) {
    String withLeader = rows(table, true);
    List<FaultRun> runs = table.rows().stream().flatMap(row -> row.samples().stream()).toList();
    return "Each cell has the median and the slowest run in seconds, and in brackets the number of runs.\n\n"
        + head()
        + rows(table, false)
        + (withLeader.isEmpty()
            ? ""
            : "\nIn every third run, the fault also ends etcd's leader.\n\n" + head() + withLeader)
        + "\nIn %d of %d runs the probe was late by more than %d ms.\n"
            .formatted(
                runs.stream().filter(FaultRun::late).count(), runs.size(), FaultRun.LATE_MILLIS);
  }

  private static String head() {
    return "| fault | client | %s |\n|---|---|%s\n"
        .formatted(
            MeasuredSystem.WITH_CLIENTS.stream().map(ClientsSection::name).collect(joining(" | ")),
            "---|".repeat(MeasuredSystem.WITH_CLIENTS.size()));
  }

  private static String rows(FaultTable table, boolean leaderDied) {
    var text = new StringBuilder();
    Set<Scenario> named = EnumSet.noneOf(Scenario.class);
    for (ClientRow row : ClientRow.ALL) {
      List<Optional<Figures>> cells =
          MeasuredSystem.WITH_CLIENTS.stream().map(s -> row.figures(table, s, leaderDied)).toList();
      boolean matters = leaderDied || row.kind() != ClientKind.DIRECT_WRITER;
      if (matters && cells.stream().anyMatch(Optional::isPresent)) {
        text.append(
            "| %s | %s | %s |\n"
                .formatted(
                    named.add(row.scenario()) ? fault(row.scenario()) : "",
                    row.kind().text(),
                    cells.stream()
                        .map(c -> c.map(Figures::text).orElse(""))
                        .collect(joining(" | "))));
      }
    }
    return text.toString();
  }

  private static String systems(FaultTable table) {
    var text =
        new StringBuilder(
            """
            | system | configuration | watches reset | ended by their own ping | closed | not ended |
            |---|---|---|---|---|---|
            """);
    for (MeasuredSystem system : MeasuredSystem.WITH_CLIENTS) {
      List<FaultTableRow> rows =
          table.rows().stream().filter(r -> r.key().orElseThrow().system() == system).toList();
      if (!rows.isEmpty()) {
        text.append(
            "| %s | %s | %d | %d | %d | %d |\n"
                .formatted(
                    name(system),
                    rows.getFirst().configuration(),
                    watches(rows, Ending.RESET),
                    watches(rows, Ending.PING),
                    watches(rows, Ending.CLOSED),
                    watches(rows, Ending.NONE)));
      }
    }
    return text.toString();
  }

  static int watches(List<FaultTableRow> rows, Ending ending) {
    return rows.stream()
        .flatMap(row -> row.samples().stream())
        .map(FaultRun::clients)
        .filter(Objects::nonNull)
        .mapToInt(times -> times.endings().getOrDefault(ending, 0))
        .sum();
  }

  static String name(MeasuredSystem system) {
    return switch (system) {
      case MAINSTAY_BALANCED -> "Mainstay";
      case MAINSTAY_PREFER_LOCAL -> "Mainstay with `PreferLocal`";
      case KUBE_VIP_DEFAULT -> "kube-vip's manifest";
      case KUBEADM_DOCUMENT -> "kubeadm's documented files";
      default -> system.label();
    };
  }

  static String fault(Scenario scenario) {
    return switch (scenario) {
      case NODE_KILL -> "holder loses its power";
      case SWITCHOVER -> "planned switchover";
      case OTHER_NODE_KILL -> "another control-plane node loses its power";
      case ETCD_STOP -> "an etcd member stops";
      default -> scenario.label();
    };
  }
}
