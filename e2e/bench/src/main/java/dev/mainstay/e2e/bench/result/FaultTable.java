package dev.mainstay.e2e.bench.result;

import dev.mainstay.e2e.bench.fault.Scenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** All measured rows, in the order of measuring. Immutable. */
public record FaultTable(List<FaultTableRow> rows) {
  static final FaultTable EMPTY = new FaultTable(List.of());

  public FaultTable {
    rows =
        rows.stream()
            .filter(row -> row.key().isPresent())
            .sorted(Comparator.comparing(row -> row.key().orElseThrow()))
            .toList();
  }

  public Optional<FaultTableRow> row(RowKey key) {
    return rows.stream().filter(row -> row.key().equals(Optional.of(key))).findFirst();
  }

  /** Returns the table with this run added. The first run creates the row. */
  public FaultTable with(RowKey key, String configuration, Testbed testbed, FaultRun run) {
    FaultTableRow row =
        row(key)
            .map(known -> known.with(key, run))
            .orElseGet(() -> FaultTableRow.of(key, configuration, testbed, List.of(run)));
    List<FaultTableRow> more = new ArrayList<>(without(key).rows);
    more.add(row);
    return new FaultTable(more);
  }

  public FaultTable without(RowKey key) {
    return new FaultTable(
        rows.stream().filter(row -> !row.key().equals(Optional.of(key))).toList());
  }

  /** Returns a table with these rows only. */
  public FaultTable only(Set<RowKey> keys) {
    return new FaultTable(
        rows.stream().filter(row -> row.key().filter(keys::contains).isPresent()).toList());
  }

  /** Returns the rows of the systems with IPv6, or those of the others. */
  public FaultTable withIpv6(boolean wanted) {
    return new FaultTable(
        rows.stream()
            .filter(row -> row.key().orElseThrow().system().withIpv6() == wanted)
            .toList());
  }

  /** Describes the machines on which the rows were measured. */
  String machines() {
    return rows.stream()
        .map(row -> row.testbed().machine().text())
        .distinct()
        .collect(Collectors.joining(", and on "));
  }

  /** Returns the table as text, with explanations. */
  public String text() {
    StringBuilder text = new StringBuilder();
    text.append(
        line(
            "provider",
            "profile",
            "scenario",
            "runs",
            "requests",
            "failed",
            "in flight",
            "min",
            "median",
            "slowest",
            "disturbed max",
            "reported median"));
    for (FaultTableRow row : rows) {
      text.append(
          line(
              row.provider(),
              row.profile(),
              row.scenario(),
              row.runs(),
              row.requests(),
              row.failedRequests(),
              row.inHandRequests(),
              row.minMs() + " ms",
              row.medianMs() + " ms",
              row.slowest(FaultRun::outageMs) + " ms",
              row.slowest(FaultRun::disturbedMs) + " ms",
              row.reportedMedianMs() == null ? "-" : row.reportedMedianMs() + " ms"));
    }
    text.append(
        "Disturbed: from the first failed attempt to the first good one after the last failure.\n");
    return text.append(reports()).append(lateness()).toString();
  }

  /** Says for Mainstay's node kills how well the resource reported each outage. */
  String reports() {
    return rows.stream()
        .filter(row -> row.key().filter(FaultTable::isReported).isPresent())
        .map(FaultTable::reports)
        .collect(Collectors.joining());
  }

  private static String reports(FaultTableRow row) {
    List<String> misses =
        row.samples().stream()
            .filter(run -> !run.reportedWell())
            .map(
                run ->
                    run.reportedMs() == null
                        ? "%d ms was not reported".formatted(run.outageMs())
                        : "%d ms was reported as %d".formatted(run.outageMs(), run.reportedMs()))
            .toList();
    return "%s %s: %d of %d node kills were reported within 20 %% or 50 ms of the probe%s.\n"
        .formatted(
            row.provider(),
            row.profile(),
            row.runs() - misses.size(),
            row.runs(),
            misses.isEmpty() ? "" : "; " + String.join(", ", misses));
  }

  private static boolean isReported(RowKey key) {
    return key.system().reportsOutages() && key.scenario() == Scenario.NODE_KILL;
  }

  /** Says in how many runs the probe was late, and which late runs were repeated. */
  private String lateness() {
    long late = rows.stream().mapToLong(FaultTableRow::late).sum();
    if (late == 0) {
      return "In no run that counts was the probe late by more than %d ms.\n"
          .formatted(FaultRun.LATE_MILLIS);
    }
    return ("In %d run%s the probe was late by more than %d ms. Where a move is timed, such a run is"
            + " kept only after %d attempts.\n")
        .formatted(late, late == 1 ? "" : "s", FaultRun.LATE_MILLIS, FaultRun.MOST_ATTEMPTS);
  }

  private static String line(Object... cells) {
    return "%-17s %-13s %-16s %5s %9s %7s %9s %9s %9s %9s %13s  %s%n".formatted(cells);
  }
}
