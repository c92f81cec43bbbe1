package dev.mainstay.e2e.bench.result;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summingDouble;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** What every provider used while nothing happened, sorted by provider. Mainstay comes first. */
public record IdleTable(List<IdleRow> rows) {
  public static final IdleTable EMPTY = new IdleTable(List.of());

  public IdleTable {
    rows = rows.stream().sorted(Comparator.comparing(IdleRow::provider)).toList();
  }

  /** Returns the table with these rows instead of the former ones of their provider. */
  public IdleTable with(String provider, List<IdleRow> measured) {
    return new IdleTable(
        Stream.concat(
                rows.stream().filter(row -> !row.provider().equals(provider)), measured.stream())
            .toList());
  }

  /** Returns only the rows of this provider. */
  IdleTable only(String provider) {
    return new IdleTable(rows.stream().filter(row -> row.provider().equals(provider)).toList());
  }

  List<String> providers() {
    return rows.stream().map(IdleRow::provider).distinct().toList();
  }

  /**
   * Adds up the CPU usage of the selected containers for each node with this role, and returns the
   * average of these nodes in all runs.
   */
  double cpu(String role, Predicate<IdleRow> selected) {
    return mean(role, selected, IdleRow::cpuPercent);
  }

  /** Does the same for the working sets of the provider's containers. */
  long memoryMiB(String role) {
    return Math.round(mean(role, IdleRow::own, IdleRow::workingSetMiB));
  }

  /** Returns the highest CPU usage of the provider's containers on one node in one run. */
  double highestCpu() {
    return rows.stream()
        .filter(IdleRow::own)
        .collect(groupingBy(IdleTable::sample, summingDouble(IdleRow::cpuPercent)))
        .values()
        .stream()
        .reduce(0.0, Math::max);
  }

  long runs() {
    return samples(IdleRow.HOLDER);
  }

  private double mean(String role, Predicate<IdleRow> selected, ToDoubleFunction<IdleRow> value) {
    return withRole(role).filter(selected).mapToDouble(value).sum() / samples(role);
  }

  private long samples(String role) {
    return withRole(role).map(IdleTable::sample).distinct().count();
  }

  /** Identifies one node in one run. */
  private static Map.Entry<Integer, String> sample(IdleRow row) {
    return Map.entry(row.run(), row.node());
  }

  private Stream<IdleRow> withRole(String role) {
    return rows.stream().filter(row -> row.role().equals(role));
  }
}
