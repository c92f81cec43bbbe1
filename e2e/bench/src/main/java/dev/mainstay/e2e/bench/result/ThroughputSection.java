package dev.mainstay.e2e.bench.result;

import dev.mainstay.e2e.bench.result.Throughput.Cost;
import dev.mainstay.e2e.bench.result.Throughput.LoadedRollOut;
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
            "load | per second | direct median | p99 | failed | through HAProxy median | p99"
                + " | failed | added median | added p99 | idle cores | CPU seconds for 10 000");
    for (Cost cost : seen.costs()) {
      table =
          table.withRow(
              cost.load(),
              cost.perSecond(),
              millis(cost.direct().medianMicros() / 1000.0),
              millis(cost.direct().p99Micros() / 1000.0),
              cost.direct().failed() + " of " + cost.direct().requests(),
              millis(cost.throughHAProxy().medianMicros() / 1000.0),
              millis(cost.throughHAProxy().p99Micros() / 1000.0),
              cost.throughHAProxy().failed() + " of " + cost.throughHAProxy().requests(),
              millis(cost.addedMedianMs()),
              millis(cost.addedP99Ms()),
              number("%.3f", cost.haproxyCoresAtRest()),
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

  private static String millis(double value) {
    return number("%.2f", value);
  }

  private static String number(String format, double value) {
    return String.format(Locale.ROOT, format, value);
  }
}
