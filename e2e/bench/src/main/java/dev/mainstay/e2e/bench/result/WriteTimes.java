package dev.mainstay.e2e.bench.result;

import java.util.List;
import java.util.stream.Stream;

/** How long writes took before a fault, and while it lasted. */
public record WriteTimes(Sample usual, Sample during) {
  /** Milliseconds of each write, on new connections and on those from before the fault. */
  public record Sample(List<Long> onNew, List<Long> onOpen) {}

  /** Returns the cells of a row, each with the median and the slowest write. */
  List<String> cells() {
    return Stream.of(usual.onNew, during.onNew, usual.onOpen, during.onOpen)
        .map(times -> "%d (%d)".formatted(Percentile.of(times, 50), Percentile.of(times, 100)))
        .toList();
  }
}
