package dev.mainstay.e2e.chaos;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that no process grows. Pure. It compares the lowest values in the three thirds of a
 * process's samples, so that garbage and short-lived connections do not count. A single rise may be
 * larger than a repeated one, because a replica that becomes the leader needs more from then on.
 *
 * @param samples in the order in which they were taken, each time from a healthy cluster
 */
record Growth(List<ProcessSample> samples) {
  static final int FEWEST_SAMPLES = 6;

  private record Limit(
      String unit, ToLongFunction<ProcessSample> value, long repeated, long total) {}

  private static final List<Limit> LIMITS =
      List.of(
          new Limit("KiB of memory", ProcessSample::memoryKiB, 8 * 1024, 64 * 1024),
          new Limit("threads", ProcessSample::threads, 3, 32),
          new Limit("descriptors", ProcessSample::descriptors, 8, 96));

  Findings check() {
    if (checked().isEmpty()) {
      return new Findings(List.of("no process lived long enough to be checked for growth"));
    }
    return new Findings(
        histories()
            .flatMap(history -> LIMITS.stream().flatMap(limit -> excess(history, limit).stream()))
            .toList());
  }

  /** Counts by program the processes that have lived long enough for the check. */
  Map<String, Long> checked() {
    return histories()
        .collect(
            Collectors.groupingBy(
                history -> history.getFirst().program(), TreeMap::new, Collectors.counting()));
  }

  private Stream<List<ProcessSample>> histories() {
    return samples.stream().collect(Collectors.groupingBy(ProcessSample::id)).values().stream()
        .filter(history -> history.size() >= FEWEST_SAMPLES);
  }

  private static Optional<String> excess(List<ProcessSample> history, Limit limit) {
    List<Long> values = history.stream().map(limit.value()::applyAsLong).toList();
    int count = values.size();
    long first = Collections.min(values.subList(0, count / 3));
    long middle = Collections.min(values.subList(count / 3, count - count / 3));
    long last = Collections.min(values.subList(count - count / 3, count));
    if (Math.min(middle - first, last - middle) <= limit.repeated()
        && last - first <= limit.total()) {
      return Optional.empty();
    }
    ProcessSample process = history.getFirst();
    return Optional.of(
        "%s (%s) grows: %s %s".formatted(process.program(), process.id(), values, limit.unit()));
  }
}
