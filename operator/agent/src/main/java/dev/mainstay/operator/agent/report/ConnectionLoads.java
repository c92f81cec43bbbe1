package dev.mainstay.operator.agent.report;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.ConnectionLoad;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Compares the node's client connections with the limits of its load balancers. Pure.
 *
 * @param load null while one of them has enough room
 * @param bothAnswered when both last answered, in monotonic milliseconds
 */
public record ConnectionLoads(@Nullable ConnectionLoad load, long bothAnswered) {
  public static final ConnectionLoads NONE = new ConnectionLoads(null, 0);

  private static final Pattern COUNTS =
      Pattern.compile("\"connections\":(\\d{1,6}),\"limit\":(\\d{1,6})");

  private static final Pattern BUSIEST =
      Pattern.compile("\"busiest\":\"([0-9a-f.:]{2,45}) (\\d{1,6})\"");

  /** A smaller share does not explain why a node is full. */
  private static final int NAMED_PERCENT = 20;

  /** Shares of a limit. Each state ends lower than it begins, so that it does not come and go. */
  private static final double WARN_FROM = 0.8;

  private static final double WARN_UNTIL = 0.7;
  private static final double FULL_UNTIL = 0.95;

  /** {@code statuses}: the page {@code /status} of each load balancer that answers. */
  public ConnectionLoads next(List<String> statuses, long millis) {
    boolean alone = statuses.size() < 2;
    boolean uncounted = alone && millis - bothAnswered < ConnectionLoad.STOP_SECONDS * 1000;
    return new ConnectionLoads(load(load, statuses, uncounted), alone ? bothAnswered : millis);
  }

  /** {@code uncounted}: whether a HAProxy that no longer answers may still have clients. */
  private static @Nullable ConnectionLoad load(
      @Nullable ConnectionLoad before, List<String> statuses, boolean uncounted) {
    List<Matcher> counts = statuses.stream().map(COUNTS::matcher).filter(Matcher::find).toList();
    int connections = counts.stream().mapToInt(count -> Integer.parseInt(count.group(1))).sum();
    IntSummaryStatistics limits =
        counts.stream().mapToInt(count -> Integer.parseInt(count.group(2))).summaryStatistics();
    double warn = before == null ? WARN_FROM : uncounted ? 0 : WARN_UNTIL;
    if (counts.isEmpty() || connections < limits.getMin() * warn) {
      return null;
    }
    double full = before != null && before.full() ? FULL_UNTIL : 1;
    return new ConnectionLoad(
        limits.getMin(),
        counts.size() == statuses.size() && connections >= limits.getSum() * full,
        busiest(statuses, connections));
  }

  private static ConnectionLoad.@Nullable Share busiest(List<String> statuses, int connections) {
    Map<IpAddress, Integer> counts = new TreeMap<>();
    for (String status : statuses) {
      Matcher one = BUSIEST.matcher(status);
      if (one.find()) {
        IpAddress.parse(one.group(1))
            .ifPresent(
                address -> counts.merge(address, Integer.valueOf(one.group(2)), Integer::sum));
      }
    }
    return counts.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(most -> new ConnectionLoad.Share(most.getKey(), percent(most.getValue(), connections)))
        .filter(share -> share.percent() >= NAMED_PERCENT)
        .orElse(null);
  }

  private static int percent(int part, int all) {
    return 10 * Math.clamp(Math.round(10.0 * part / Math.max(1, all)), 0, 10);
  }
}
