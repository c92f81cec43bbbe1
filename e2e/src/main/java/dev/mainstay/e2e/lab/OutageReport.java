package dev.mainstay.e2e.lab;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The results of a probe. Immutable and pure.
 *
 * @param requests number of recorded attempts
 * @param failures failed attempts, sorted by start time
 * @param outages times without service, sorted by start time
 * @param maxLatenessMillis longest delay between the planned and the real start of an attempt. A
 *     large number means that the probe's machine was busy. The outages are then uncertain by this
 *     time.
 * @param medianMillis median length of the good attempts; 0 if there are none. A large number means
 *     that the servers' machine was busy, because a fault is too short to change the median.
 */
public record OutageReport(
    int requests,
    List<Attempt> failures,
    List<Outage> outages,
    long maxLatenessMillis,
    long medianMillis) {
  /** Twice the longest lead that was seen, and less than an outage with the profile Balanced. */
  private static final long MOST_UNCERTAIN_MILLIS = 300;

  /**
   * Returns the failures that no move of the address explains. When clients start to send to
   * another node, open connections break, because the new node does not know them. All other
   * attempts must succeed.
   *
   * @param moves times at which clients changed to another node, from {@link NeighbourWatch}
   */
  public List<Attempt> notInHandAt(List<Instant> moves) {
    Duration late = NeighbourWatch.LATE.plusMillis(maxLatenessMillis);
    return failures.stream()
        .filter(
            a ->
                moves.stream()
                    .noneMatch(
                        m ->
                            a.start().isBefore(m.plus(late))
                                && a.start().plus(a.took()).isAfter(m.minus(late))))
        .toList();
  }

  /** How an attempt failed. */
  public enum Failure {
    REFUSED,
    TIMEOUT,
    RESET,
    UNREACHABLE,
    TLS,
    HTTP_STATUS
  }

  /**
   * One new connection with one request.
   *
   * @param start time just before the connection was opened
   * @param took time until the answer or the failure
   * @param failure null if the attempt succeeded
   * @param connected whether the server accepted the first SYN
   */
  public record Attempt(
      Instant start, Duration took, @Nullable Failure failure, boolean connected) {
    /**
     * Counts an answer after the limit as a time-out. The kernel repeats a lost SYN after a second.
     * If the thread that ends the attempt is late then, a success would split an outage in two.
     */
    Attempt within(Duration limit) {
      return failure == null && took.compareTo(limit) >= 0
          ? new Attempt(start, took, Failure.TIMEOUT, connected)
          : this;
    }
  }

  /**
   * The time from the start of the first failed attempt to the start of the next good one. The
   * operator measures outages in the same way.
   *
   * @param end start of the next good attempt, or of the last failed one if {@code over} is false
   * @param failed number of failed attempts
   * @param over false if no good attempt followed
   */
  public record Outage(Instant start, Instant end, int failed, boolean over) {
    /** Returns the length in milliseconds. */
    public long millis() {
      return Duration.between(start, end).toMillis();
    }
  }

  public OutageReport {
    failures = List.copyOf(failures);
    outages = List.copyOf(outages);
  }

  /** Computes the report from attempts in any order. */
  public static OutageReport of(List<Attempt> attempts, long maxLatenessMillis) {
    List<Attempt> sorted = attempts.stream().sorted(Comparator.comparing(Attempt::start)).toList();
    List<Attempt> failures = new ArrayList<>();
    List<Outage> outages = new ArrayList<>();
    @Nullable Instant since = null;
    int failed = 0;
    for (Attempt attempt : sorted) {
      if (attempt.failure() != null) {
        failures.add(attempt);
        since = since == null ? attempt.start() : since;
        failed++;
      } else if (since != null) {
        outages.add(new Outage(since, attempt.start(), failed, true));
        since = null;
        failed = 0;
      }
    }
    if (since != null) {
      outages.add(new Outage(since, failures.getLast().start(), failed, false));
    }
    return new OutageReport(sorted.size(), failures, outages, maxLatenessMillis, median(sorted));
  }

  private static long median(List<Attempt> attempts) {
    long[] served =
        attempts.stream()
            .filter(a -> a.failure() == null)
            .mapToLong(a -> a.took().toMillis())
            .sorted()
            .toArray();
    return served.length == 0 ? 0 : served[served.length / 2];
  }

  /** Returns by how much a resource may differ from an outage of the probe: 20 % or 50 ms. */
  public static long allowedErrorMillis(long outageMillis) {
    return Math.max(50, outageMillis / 5);
  }

  /**
   * Whether a resource's figure matches the longest outage within {@link #allowedErrorMillis}. The
   * probe's outage may start early by {@link #leadMillis}, and is uncertain by the time that the
   * probe was late. These two count only up to a limit, or a busy machine would confirm any figure.
   */
  public boolean confirms(long reportedMillis) {
    long longest = longestOutageMillis();
    long uncertain = maxLatenessMillis + (reportedMillis < longest ? leadMillis() : 0);
    return Math.abs(longest - reportedMillis)
        <= allowedErrorMillis(longest) + Math.min(uncertain, MOST_UNCERTAIN_MILLIS);
  }

  /** Returns the number of failed attempts. */
  public int failed() {
    return failures.size();
  }

  /** Returns the length of the longest outage in milliseconds, 0 if there was none. */
  public long longestOutageMillis() {
    return outages.stream().mapToLong(Outage::millis).max().orElse(0);
  }

  /**
   * Returns for how many milliseconds the longest outage had lasted when the first connection was
   * not accepted; 0 if all were. A server that dies also loses the requests that it has not
   * answered yet, so their outage starts before the fault.
   */
  public long leadMillis() {
    return outages.stream()
        .max(Comparator.comparingLong(Outage::millis))
        .map(this::leadMillis)
        .orElse(0L);
  }

  private long leadMillis(Outage outage) {
    return failures.stream()
        .filter(attempt -> !attempt.connected())
        .map(Attempt::start)
        .filter(start -> !start.isBefore(outage.start()) && !start.isAfter(outage.end()))
        .mapToLong(start -> Duration.between(outage.start(), start).toMillis())
        .findFirst()
        .orElse(0);
  }

  /**
   * Returns the time from the first failed attempt to the first good one after the last failure, in
   * milliseconds; 0 if nothing failed.
   */
  public long disturbedMillis() {
    return outages.isEmpty()
        ? 0
        : Duration.between(outages.getFirst().start(), outages.getLast().end()).toMillis();
  }

  /** Returns the number of failures of each kind. */
  public Map<Failure, Integer> failuresByKind() {
    Map<Failure, Integer> counts = new EnumMap<>(Failure.class);
    for (Attempt attempt : failures) {
      if (attempt.failure() != null) {
        counts.merge(attempt.failure(), 1, Integer::sum);
      }
    }
    return counts;
  }

  /** Returns one line with all results. */
  public String summary() {
    return ("%d requests, %d failed %s, %d outage%s, longest %d ms (probe late by at most %d ms,"
            + " answered in %d ms)")
        .formatted(
            requests,
            failed(),
            failuresByKind(),
            outages.size(),
            outages.size() == 1 ? "" : "s",
            longestOutageMillis(),
            maxLatenessMillis,
            medianMillis);
  }
}
