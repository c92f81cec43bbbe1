package dev.mainstay.e2e.bench.result;

import static dev.mainstay.e2e.bench.fault.Scenario.ETCD_STOP;
import static dev.mainstay.e2e.bench.fault.Scenario.NODE_KILL;
import static dev.mainstay.e2e.bench.fault.Scenario.OTHER_NODE_KILL;
import static dev.mainstay.e2e.bench.fault.Scenario.SWITCHOVER;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import dev.mainstay.e2e.clients.Gap;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One row of the table of real clients: a fault, a kind of client, and Mainstay's goal. Pure. */
record ClientRow(Scenario scenario, ClientKind kind, @Nullable Goal goal) {
  private static final Goal FAILOVER = new Goal(800, 1500);
  private static final Goal PLANNED = new Goal(500, 1000);
  private static final Goal OTHER_NODE = new Goal(2000, 3000);
  private static final Goal COMPONENT = new Goal(3000, 3000);

  static final List<ClientRow> ALL =
      List.of(
          new ClientRow(NODE_KILL, ClientKind.HOST_WATCH, FAILOVER),
          new ClientRow(NODE_KILL, ClientKind.POD_WATCH, FAILOVER),
          new ClientRow(NODE_KILL, ClientKind.QUIET_WATCH, FAILOVER),
          new ClientRow(NODE_KILL, ClientKind.SERVICE_WATCH, FAILOVER),
          new ClientRow(NODE_KILL, ClientKind.KUBE_PROXY, COMPONENT),
          new ClientRow(NODE_KILL, ClientKind.KUBELET, COMPONENT),
          new ClientRow(NODE_KILL, ClientKind.NEW_CONNECTIONS, null),
          new ClientRow(NODE_KILL, ClientKind.DIRECT_WRITER, null),
          new ClientRow(SWITCHOVER, ClientKind.HOST_WATCH, PLANNED),
          new ClientRow(SWITCHOVER, ClientKind.POD_WATCH, PLANNED),
          new ClientRow(SWITCHOVER, ClientKind.QUIET_WATCH, PLANNED),
          new ClientRow(OTHER_NODE_KILL, ClientKind.HOST_WATCH, OTHER_NODE),
          new ClientRow(OTHER_NODE_KILL, ClientKind.POD_WATCH, OTHER_NODE),
          new ClientRow(OTHER_NODE_KILL, ClientKind.QUIET_WATCH, OTHER_NODE),
          new ClientRow(OTHER_NODE_KILL, ClientKind.SERVICE_WATCH, OTHER_NODE),
          new ClientRow(OTHER_NODE_KILL, ClientKind.DIRECT_WRITER, null),
          new ClientRow(ETCD_STOP, ClientKind.WRITER, new Goal(15_000, 15_000)),
          new ClientRow(ETCD_STOP, ClientKind.HOST_WATCH, null),
          new ClientRow(ETCD_STOP, ClientKind.DIRECT_WRITER, null));

  /** Highest median and 99th percentile, in milliseconds. */
  record Goal(long median, long p99) {
    String text() {
      return median == p99 ? number(median) : number(median) + ", " + number(p99);
    }

    /** Says by how much the figures miss the goal; empty if they meet it. */
    List<String> misses(Figures figures) {
      List<String> misses = new ArrayList<>();
      miss(figures.median(), median).ifPresent(by -> misses.add("median " + by));
      miss(figures.p99(), p99).ifPresent(by -> misses.add("p99 " + by));
      return misses;
    }

    private static Optional<String> miss(Gap gap, long goal) {
      return gap.over() && gap.millis() <= goal
          ? Optional.empty()
          : Optional.of("by " + seconds(new Gap(Math.max(0, gap.millis() - goal), gap.over())));
    }
  }

  /** The gaps of at least one run. */
  record Figures(int runs, Gap median, Gap p99) {
    static Optional<Figures> of(List<Gap> gaps) {
      return gaps.isEmpty()
          ? Optional.empty()
          : Optional.of(
              new Figures(gaps.size(), Percentile.among(gaps, 50), Percentile.among(gaps, 99)));
    }

    String text() {
      return (runs == 1 ? number(median) : number(median) + ", " + number(p99))
          + " (%d)".formatted(runs);
    }
  }

  /** Returns the figures of one system; empty without a run. */
  Optional<Figures> figures(FaultTable table, MeasuredSystem system, boolean leaderDied) {
    return figures(table, system, leaderDied, run -> run.gap(kind));
  }

  /** Returns Mainstay's figures for the goal: without etcd's election, if its leader died. */
  Optional<Figures> judged(FaultTable table, boolean leaderDied) {
    return figures(
        table,
        MeasuredSystem.MAINSTAY_BALANCED,
        leaderDied,
        run -> {
          long election =
              leaderDied ? run.gap(ClientKind.DIRECT_WRITER).map(Gap::millis).orElse(0L) : 0;
          return run.gap(kind).map(gap -> new Gap(gap.millis() - election, gap.over()));
        });
  }

  private Optional<Figures> figures(
      FaultTable table,
      MeasuredSystem system,
      boolean leaderDied,
      Function<FaultRun, Optional<Gap>> gap) {
    return Figures.of(
        table.row(new RowKey(system, scenario)).stream()
            .flatMap(row -> row.samples().stream())
            .filter(run -> run.clients() != null && run.clients().leaderDied() == leaderDied)
            .flatMap(run -> gap.apply(run).stream())
            .toList());
  }

  static String seconds(Gap gap) {
    return number(gap) + " s";
  }

  private static String number(Gap gap) {
    return (gap.over() ? "" : "over ") + number(gap.millis());
  }

  /** Returns seconds without the unit. Rounds up, so that a missed goal never looks met. */
  private static String number(long millis) {
    return BigDecimal.valueOf(millis, 3)
        .setScale(millis < 10_000 ? 2 : 1, RoundingMode.CEILING)
        .stripTrailingZeros()
        .toPlainString();
  }
}
