package dev.mainstay.e2e.bench.result;

import dev.mainstay.e2e.bench.result.Throughput.Cost;
import dev.mainstay.e2e.bench.result.Throughput.LoadedRollOut;
import dev.mainstay.e2e.bench.result.Throughput.Side;
import dev.mainstay.e2e.bench.result.Throughput.Watches;
import java.util.List;
import java.util.Locale;

/** Makes the tables about HAProxy. Pure. */
public final class ThroughputSection {
  private ThroughputSection() {}

  public static List<Table> tables(Throughput seen) {
    return List.of(costs(seen), rollOut(seen.rollOut()), watches(seen.watches()));
  }

  private static Table costs(Throughput seen) {
    Table table =
        Table.of(
            "throughput",
            "load | per second | direct | through HAProxy | failed | CPU seconds for 10 000");
    for (Cost cost : seen.costs()) {
      table =
          table.withRow(
              cost.load(),
              cost.perSecond(),
              latency(cost.direct()),
              latency(cost.throughHAProxy()),
              "%d of %d"
                  .formatted(cost.throughHAProxy().failed(), cost.throughHAProxy().requests()),
              number("%.2f", cost.haproxyCpuSecondsPer10k()));
    }
    return table.measuredWith("bench-throughput", seen.testbed().machine().text());
  }

  private static Table rollOut(LoadedRollOut seen) {
    return Table.of(
            "throughput-roll-out",
            "new connections per second | failed | longest outage | the probe was late by at most")
        .withRow(
            seen.perSecond(),
            seen.failed() + " of " + seen.requests(),
            seen.longestOutageMs() + " ms",
            seen.latenessMs() + " ms");
  }

  private static Table watches(Watches seen) {
    return Table.of(
            "throughput-watches",
            "opened and held | lost in an idle minute | lost in a rollout"
                + " | new connections that failed meanwhile | memory before | with all watches"
                + " | for each")
        .withRow(
            seen.opened() + " of " + seen.wanted(),
            seen.lostAtRest(),
            seen.lostInRollOut(),
            seen.refusedMeanwhile() + " of " + seen.newMeanwhile(),
            number("%.0f MiB", seen.haproxyMiBBefore()),
            number("%.0f MiB", seen.haproxyMiBHeld()),
            number("%.1f KiB", seen.kibPerConnection()));
  }

  private static String latency(Side side) {
    return number("%.2f", side.medianMicros() / 1000.0)
        + ", "
        + number("%.2f", side.p99Micros() / 1000.0);
  }

  private static String number(String format, double value) {
    return String.format(Locale.ROOT, format, value);
  }
}
