package dev.mainstay.e2e.bench.result;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.mainstay.e2e.clients.Gap;
import dev.mainstay.e2e.clients.Writes;
import dev.mainstay.e2e.lab.OutageReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One fault and what the probe observed. The JSON file has the same fields.
 *
 * @param at time of the fault, ISO 8601
 * @param outageMs longest time without service; 0 if nothing failed
 * @param disturbedMs time from the first failed attempt to the first good one after the last
 *     failure; longer than {@code outageMs} if good and failed attempts alternate
 * @param inHand failed requests that were already sent to the old holder when the address moved
 * @param reportedMs outage that the resource reports; null if it reports none
 * @param latenessMs longest delay between the planned and the real start of an attempt
 * @param over false if the service was still unavailable at the end of the run
 * @param attempts how often the run was measured; only the last measurement counts
 * @param elapsedSeconds length of the whole run, including the repair
 * @param clients what real clients noticed; null if the run had none
 * @param drains null if no node was drained
 * @param writes null unless the duration of writes is the result
 * @param nodeChanges null unless nodes were replaced
 * @param gapsMs sum of all times without service; null unless good and failed requests may
 *     alternate
 */
@JsonPropertyOrder({
  "at",
  "outageMs",
  "disturbedMs",
  "requests",
  "failed",
  "inHand",
  "reportedMs",
  "latenessMs",
  "over",
  "attempts",
  "elapsedSeconds",
  "clients",
  "drains",
  "writes",
  "nodeChanges",
  "gapsMs"
})
public record FaultRun(
    String at,
    long outageMs,
    long disturbedMs,
    int requests,
    int failed,
    int inHand,
    @Nullable Long reportedMs,
    long latenessMs,
    boolean over,
    int attempts,
    long elapsedSeconds,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ClientTimes clients,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Drains drains,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable WriteTimes writes,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable NodeChanges nodeChanges,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long gapsMs) {

  /**
   * More than two intervals of the probe. If an attempt starts later, the machine was overloaded.
   */
  public static final long LATE_MILLIS = 50;

  /** How often a run is measured at most, including the first time. */
  static final int MOST_ATTEMPTS = 3;

  public static FaultRun of(
      Instant struck,
      OutageReport seen,
      List<Instant> moves,
      @Nullable Long reportedMillis,
      Duration elapsed) {
    return new FaultRun(
        struck.toString(),
        seen.longestOutageMillis(),
        seen.disturbedMillis(),
        seen.requests(),
        seen.failed(),
        seen.failed() - seen.notInHandAt(moves).size(),
        reportedMillis,
        seen.maxLatenessMillis(),
        seen.outages().stream().allMatch(OutageReport.Outage::over),
        1,
        elapsed.toSeconds(),
        null,
        null,
        null,
        null,
        null);
  }

  /**
   * A run in which good and failed requests may alternate, so that one success ends nothing. Its
   * outage lasts from the fault to the end of the last failed request.
   */
  public static FaultRun untilSteady(
      Instant struck, OutageReport seen, boolean steady, Duration elapsed) {
    long millis =
        seen.failures().stream()
            .mapToLong(
                failed -> Duration.between(struck, failed.start()).plus(failed.took()).toMillis())
            .reduce(0, Math::max);
    return new FaultRun(
        struck.toString(),
        millis,
        millis,
        seen.requests(),
        seen.failed(),
        0,
        null,
        seen.maxLatenessMillis(),
        steady,
        1,
        elapsed.toSeconds(),
        null,
        null,
        null,
        null,
        seen.outages().stream().mapToLong(OutageReport.Outage::millis).sum());
  }

  /** A run that is measured with writes over open connections, in place of the probe. */
  public static FaultRun ofWrites(
      Instant struck, Writes writes, boolean over, @Nullable Drains drains, Duration elapsed) {
    return new FaultRun(
        struck.toString(),
        writes.longestHang().toMillis(),
        writes.failingFor().toMillis(),
        writes.count(),
        writes.failed().size(),
        0,
        null,
        0,
        over,
        1,
        elapsed.toSeconds(),
        null,
        drains,
        null,
        null,
        null);
  }

  /** A run that has no outage as its result, but the duration of writes. */
  public static FaultRun ofTimes(Instant struck, WriteTimes times, Duration elapsed) {
    return new FaultRun(
        struck.toString(),
        0,
        0,
        0,
        0,
        0,
        null,
        0,
        true,
        1,
        elapsed.toSeconds(),
        null,
        null,
        times,
        null,
        null);
  }

  /** A run that has no outage as its result, but what a change of the nodes costs. */
  public static FaultRun ofNodeChanges(Instant began, NodeChanges changes, Duration elapsed) {
    return new FaultRun(
        began.toString(),
        0,
        0,
        0,
        0,
        0,
        null,
        0,
        true,
        1,
        elapsed.toSeconds(),
        null,
        null,
        null,
        changes,
        null);
  }

  /** Returns whether the probe was late. The figures are then doubtful. */
  public boolean late() {
    return latenessMs > LATE_MILLIS;
  }

  /** Returns whether the resource reported the probe's outage to within 20 % or 50 ms. */
  boolean reportedWell() {
    return reportedMs != null
        && Math.abs(reportedMs - outageMs) <= OutageReport.allowedErrorMillis(outageMs);
  }

  /** Repeats the run while the probe is late, and returns the last run. */
  public static FaultRun punctual(Supplier<FaultRun> measure) {
    FaultRun run = measure.get();
    int attempts = 1;
    while (run.late() && attempts < MOST_ATTEMPTS) {
      run = measure.get();
      attempts++;
    }
    return run.with(attempts, run.clients);
  }

  /** Returns the run with the times of its real clients. */
  public FaultRun with(ClientTimes times) {
    return with(attempts, times);
  }

  /** Returns how long this kind of client did not work; empty if the run had none. */
  Optional<Gap> gap(ClientKind kind) {
    return kind == ClientKind.NEW_CONNECTIONS
        ? Optional.of(new Gap(outageMs, over))
        : Optional.ofNullable(clients).map(times -> times.gaps().get(kind));
  }

  private FaultRun with(int count, @Nullable ClientTimes times) {
    return new FaultRun(
        at,
        outageMs,
        disturbedMs,
        requests,
        failed,
        inHand,
        reportedMs,
        latenessMs,
        over,
        count,
        elapsedSeconds,
        times,
        drains,
        writes,
        nodeChanges,
        gapsMs);
  }

  /** Returns one line for the console. */
  public String text() {
    if (nodeChanges != null) {
      return nodeChanges.toString();
    }
    if (writes != null) {
      return "ms on new and on open connections, before and with the fault: " + writes.cells();
    }
    return "outage %5d ms, the last failure after %5d ms, %4d of %5d failed, %d in flight%s, probe late by %3d ms%s, %d s"
            .formatted(
                outageMs,
                disturbedMs,
                failed,
                requests,
                inHand,
                reportedMs == null ? "" : ", reported " + reportedMs + " ms",
                latenessMs,
                (late() ? " (starved)" : "")
                    + (attempts > 1 ? ", attempt " + attempts : "")
                    + (over ? "" : ", NOT OVER"),
                elapsedSeconds)
        + (gapsMs == null ? "" : "; sum of the gaps " + gapsMs + " ms")
        + (clients == null ? "" : "; " + clients.text())
        + (drains == null ? "" : "; " + drains);
  }
}
