package dev.mainstay.e2e.bench.result;

import dev.mainstay.e2e.bench.result.Throughput.Cost;
import dev.mainstay.e2e.bench.result.Throughput.LoadedRollOut;
import dev.mainstay.e2e.bench.result.Throughput.Watches;
import java.util.Locale;

/** Writes the page's section about HAProxy. Pure. */
public final class ThroughputSection {
  static final String HEADING = "## HAProxy in the path";

  private ThroughputSection() {}

  public static String of(Throughput seen) {
    var text = new StringBuilder(HEADING + "\n\n");
    text.append("Measured with `make bench-throughput` on ");
    text.append(seen.testbed().machine().text()).append(", profile Balanced.\n\n");
    text.append(costs(seen));
    text.append('\n').append(rollOut(seen.rollOut())).append('\n').append(watches(seen.watches()));
    return text.toString();
  }

  private static String costs(Throughput seen) {
    var text = new StringBuilder();
    text.append(
        """
        The same load, `GET /version`, goes alternately to the holder's API server and through HAProxy to all three. Times
        are in milliseconds, and include the TLS handshake of a new connection. CPU is that of the holder's two HAProxy
        processes: while idle, and what the load adds.

        | load | per second | direct median | p99 | failed | through HAProxy median | p99 | failed | added median | added p99 | idle cores | CPU seconds for 10 000 |
        |---|---|---|---|---|---|---|---|---|---|---|---|
        """);
    for (Cost cost : seen.costs()) {
      text.append(
          "| %s | %d | %s | %s | %d of %d | %s | %s | %d of %d | %s | %s | %s | %s |\n"
              .formatted(
                  cost.load(),
                  cost.perSecond(),
                  millis(cost.direct().medianMicros() / 1000.0),
                  millis(cost.direct().p99Micros() / 1000.0),
                  cost.direct().failed(),
                  cost.direct().requests(),
                  millis(cost.throughHAProxy().medianMicros() / 1000.0),
                  millis(cost.throughHAProxy().p99Micros() / 1000.0),
                  cost.throughHAProxy().failed(),
                  cost.throughHAProxy().requests(),
                  millis(cost.addedMedianMs()),
                  millis(cost.addedP99Ms()),
                  number("%.3f", cost.haproxyCoresAtRest()),
                  number("%.2f", cost.haproxyCpuSecondsPer10k())));
    }
    return text.toString();
  }

  private static String rollOut(LoadedRollOut seen) {
    String rate =
        seen.perSecond() == seen.wantedPerSecond()
            ? ""
            : """
            This is the highest rate tried at which half of the answers took at most %d ms, so
            that the machine had room for a roll-out.
            """
                .formatted(LoadedRollOut.MOST_MEDIAN_MILLIS);
    return """
    **Roll-out under load.** The operator replaced the six pods of HAProxy under %d new
    connections per second: %d of %d failed, longest outage %d ms; the probe was late by at most %d ms.
    """
            .formatted(
                seen.perSecond(),
                seen.failed(),
                seen.requests(),
                seen.longestOutageMs(),
                seen.latenessMs())
        + rate;
  }

  private static String watches(Watches seen) {
    return """
    **Held watches.** %d of %d watch connections opened and held through the virtual IP; %d lost in a
    minute while idle, %d in a [roll-out](operations.md#roll-out). %d of %d new connections failed meanwhile.
    Both HAProxy processes of the holder: %s MiB before, %s MiB with all of them, %s KiB for each.
    """
        .formatted(
            seen.opened(),
            seen.wanted(),
            seen.lostAtRest(),
            seen.lostInRollOut(),
            seen.refusedMeanwhile(),
            seen.newMeanwhile(),
            number("%.0f", seen.haproxyMiBBefore()),
            number("%.0f", seen.haproxyMiBHeld()),
            number("%.1f", seen.kibPerConnection()));
  }

  private static String millis(double value) {
    return number("%.2f", value);
  }

  private static String number(String format, double value) {
    return String.format(Locale.ROOT, format, value);
  }
}
