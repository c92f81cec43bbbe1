package dev.mainstay.e2e.bench.result;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One row of the fault table, with the runs from which it was computed. The JSON file has the same
 * fields. Requests are counted over all runs. {@code minMs}, {@code medianMs} and {@code p99Ms}
 * summarise the longest outage of each run, as seen by the probe.
 *
 * @param inHandRequests sum of {@link FaultRun#inHand}; these are part of {@code failedRequests}
 * @param disturbedMedianMs median of {@link FaultRun#disturbedMs}
 * @param disturbedP99Ms 99th percentile of {@link FaultRun#disturbedMs}
 * @param reportedMedianMs median of the outages on the resource; null if it reported none
 * @param configuration describes the configuration of the measured system
 * @param testbed machine and images; runs on another testbed are never added to this row
 * @param samples at least one run, in the order of measuring
 */
@JsonPropertyOrder({
  "scenario",
  "provider",
  "profile",
  "runs",
  "requests",
  "failedRequests",
  "inHandRequests",
  "minMs",
  "medianMs",
  "p99Ms",
  "disturbedMedianMs",
  "disturbedP99Ms",
  "reportedMedianMs",
  "configuration",
  "taken",
  "samples"
})
public record FaultTableRow(
    String scenario,
    String provider,
    String profile,
    int runs,
    long requests,
    long failedRequests,
    long inHandRequests,
    long minMs,
    long medianMs,
    long p99Ms,
    long disturbedMedianMs,
    long disturbedP99Ms,
    @Nullable Long reportedMedianMs,
    String configuration,
    @JsonProperty("taken") Testbed testbed,
    List<FaultRun> samples) {

  public FaultTableRow {
    samples = List.copyOf(samples);
  }

  /** Computes the row from at least one run. */
  public static FaultTableRow of(
      RowKey key, String configuration, Testbed testbed, List<FaultRun> samples) {
    Spread outages = Spread.of(samples.stream().map(FaultRun::outageMs).toList());
    Spread disturbed = Spread.of(samples.stream().map(FaultRun::disturbedMs).toList());
    List<Long> reported =
        samples.stream()
            .map(FaultRun::reportedMs)
            .filter(Objects::nonNull)
            .map(Long::valueOf)
            .toList();
    return new FaultTableRow(
        key.scenario().label(),
        key.system().provider(),
        key.system().profile(),
        samples.size(),
        samples.stream().mapToLong(FaultRun::requests).sum(),
        samples.stream().mapToLong(FaultRun::failed).sum(),
        samples.stream().mapToLong(FaultRun::inHand).sum(),
        outages.min(),
        outages.median(),
        outages.p99(),
        disturbed.median(),
        disturbed.p99(),
        reported.isEmpty() ? null : Percentile.of(reported, 50),
        configuration,
        testbed,
        samples);
  }

  /** Returns the row with this run added. */
  public FaultTableRow with(RowKey key, FaultRun run) {
    List<FaultRun> more = new ArrayList<>(samples);
    more.add(run);
    return of(key, configuration, testbed, more);
  }

  /** Returns the key of this row; empty if another version of this program wrote the row. */
  public Optional<RowKey> key() {
    return RowKey.find(scenario, provider, profile);
  }

  /** Returns in how many runs the probe was late. */
  public long late() {
    return samples.stream().filter(FaultRun::late).count();
  }

  long slowest(Function<FaultRun, Long> millis) {
    return Spread.of(samples.stream().map(millis).toList()).slowest();
  }
}
