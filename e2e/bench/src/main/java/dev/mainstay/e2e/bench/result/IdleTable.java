package dev.mainstay.e2e.bench.result;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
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
   * average of these nodes.
   */
  double cpu(String role, Predicate<IdleRow> selected) {
    List<IdleRow> there = rows.stream().filter(row -> row.role().equals(role)).toList();
    long nodes = there.stream().map(IdleRow::node).distinct().count();
    return there.stream().filter(selected).mapToDouble(IdleRow::cpuPercent).sum() / nodes;
  }
}
