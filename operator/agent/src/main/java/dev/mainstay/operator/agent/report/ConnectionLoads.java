package dev.mainstay.operator.agent.report;

import dev.mainstay.operator.protocol.report.ConnectionLoad;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Compares the node's client connections with the limits of its load balancers. Pure. */
public final class ConnectionLoads {
  private static final Pattern COUNTS =
      Pattern.compile("\"connections\":(\\d{1,6}),\"limit\":(\\d{1,6})");

  /** Shares of a limit. Each state ends lower than it begins, so that it does not come and go. */
  private static final double WARN_FROM = 0.8;

  private static final double WARN_UNTIL = 0.7;
  private static final double FULL_UNTIL = 0.95;

  /** A HAProxy that stops keeps its clients for up to this time, and no longer counts them. */
  private static final int STOP_MILLIS = 60_000;

  private ConnectionLoads() {}

  /**
   * The load after another look.
   *
   * @param statuses the page {@code /status} of each load balancer that answers
   * @param aloneMillis since both have answered
   */
  public static @Nullable ConnectionLoad next(
      @Nullable ConnectionLoad before, List<String> statuses, long aloneMillis) {
    List<Matcher> counts = statuses.stream().map(COUNTS::matcher).filter(Matcher::find).toList();
    int connections = counts.stream().mapToInt(count -> Integer.parseInt(count.group(1))).sum();
    IntSummaryStatistics limits =
        counts.stream().mapToInt(count -> Integer.parseInt(count.group(2))).summaryStatistics();
    boolean uncounted = statuses.size() < 2 && aloneMillis < STOP_MILLIS;
    double warn = before == null ? WARN_FROM : uncounted ? 0 : WARN_UNTIL;
    if (counts.isEmpty() || connections < limits.getMin() * warn) {
      return null;
    }
    double full = before != null && before.full() ? FULL_UNTIL : 1;
    return new ConnectionLoad(
        limits.getMin(), counts.size() == statuses.size() && connections >= limits.getSum() * full);
  }
}
