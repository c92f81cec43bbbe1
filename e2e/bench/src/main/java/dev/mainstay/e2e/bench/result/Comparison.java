package dev.mainstay.e2e.bench.result;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * A section of the page that has a column for each system, and can only be written whole. Pure.
 *
 * @param scenarios those that the section shows
 * @param runs how many a row needs, so that a first look does not replace the page's figures
 */
record Comparison(
    String heading,
    List<MeasuredSystem> systems,
    List<Scenario> scenarios,
    ToIntFunction<RowKey> runs) {
  /** Whether the section can be written from these runs without erasing a figure of the page. */
  boolean replaces(String page, FaultTable table) {
    return BenchmarksPage.section(page, heading).isEmpty()
        ? !table.rows().isEmpty()
        : rows().stream().allMatch(key -> measured(key, table));
  }

  private boolean measured(RowKey key, FaultTable table) {
    return table.row(key).filter(row -> row.runs() >= runs.applyAsInt(key)).isPresent();
  }

  List<RowKey> rows() {
    return RowKey.all().stream()
        .filter(key -> systems.contains(key.system()) && scenarios.contains(key.scenario()))
        .toList();
  }
}
