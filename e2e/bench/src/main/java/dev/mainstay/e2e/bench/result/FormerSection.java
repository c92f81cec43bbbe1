package dev.mainstay.e2e.bench.result;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A section of {@code docs/benchmarks.md} before it is written again. A checkout has only the runs
 * that were measured in it, so the other rows can only come from the page. Pure.
 */
final class FormerSection {
  private final List<String> lines;

  /** Has no lines if the section names other machines, because their rows cannot be compared. */
  FormerSection(String page, String heading, String machines) {
    String text = BenchmarksPage.section(page, heading);
    lines = text.contains("` on " + machines + ".\n") ? text.lines().toList() : List.of();
  }

  /** Returns the lines that begin like this, each with its line break. */
  String lines(String beginning) {
    return lines.stream()
        .filter(line -> line.startsWith(beginning))
        .map(line -> line + "\n")
        .collect(Collectors.joining());
  }
}
