package dev.mainstay.e2e.bench.result;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import java.util.List;

/**
 * A section of the page that has a column for each system, and can only be written whole. Pure.
 *
 * @param scenarios those that the section shows
 */
record Comparison(String heading, List<MeasuredSystem> systems, List<Scenario> scenarios) {
  /** Whether the section can be written from these runs without erasing a figure of the page. */
  boolean replaces(String page, FaultTable table) {
    return BenchmarksPage.section(page, heading).isEmpty()
        ? !table.rows().isEmpty()
        : rows().stream().allMatch(key -> table.row(key).isPresent());
  }

  List<RowKey> rows() {
    return RowKey.all().stream()
        .filter(key -> systems.contains(key.system()) && scenarios.contains(key.scenario()))
        .toList();
  }
}
