package dev.mainstay.e2e.bench.result;

import static java.util.stream.Collectors.joining;

import dev.mainstay.e2e.bench.system.MeasuredSystem;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Writes the page's section about new connections. Pure. */
final class FailoverSection {
  static final String HEADING = "## Failover";

  private static final List<RowKey> ROWS =
      RowKey.all().stream().sorted(Comparator.comparing(RowKey::scenario)).toList();

  private final FaultTable table;
  private final FormerSection former;

  /** Rows without runs in the table are taken from the page's former text. */
  FailoverSection(String page, FaultTable table) {
    this.table = table;
    this.former = new FormerSection(page, HEADING, table.machines());
  }

  String text() {
    return """
    %s

    How long **new connections** fail after a fault, in milliseconds.
    Measured with `make bench-failover` on %s.

    | scenario | provider | profile | runs | min | median | slowest | disturbed median | disturbed slowest | failed | in flight | requests | reported median |
    |---|---|---|---|---|---|---|---|---|---|---|---|---|
    %s
    %s
    ### Method

    %s
    | provider | profile | configuration |
    |---|---|---|
    %s\
    """
        .formatted(
            HEADING,
            table.machines(),
            eachRow(this::figures),
            eachRow(this::reports) + eachRow(this::lateness),
            Method.TEXT,
            Stream.of(MeasuredSystem.values()).map(this::configuration).collect(joining()));
  }

  private static String eachRow(Function<RowKey, String> lines) {
    return ROWS.stream().map(lines).collect(joining());
  }

  private String figures(RowKey key) {
    String beginning = "| " + key.scenario().label() + " " + cells(key.system());
    return table
        .row(key)
        .map(
            row ->
                "%s %d | %d | %d | %d | %d | %d | %d | %d | %d | %s |\n"
                    .formatted(
                        beginning,
                        row.runs(),
                        row.minMs(),
                        row.medianMs(),
                        row.slowest(FaultRun::outageMs),
                        row.disturbedMedianMs(),
                        row.slowest(FaultRun::disturbedMs),
                        row.failedRequests(),
                        row.inHandRequests(),
                        row.requests(),
                        row.reportedMedianMs() == null ? "" : row.reportedMedianMs()))
        .orElseGet(() -> former.lines(beginning));
  }

  private String reports(RowKey key) {
    return table.row(key).isEmpty() && FaultTable.isReported(key)
        ? former.lines(name(key.system()) + ": ")
        : table.only(Set.of(key)).reports();
  }

  private String lateness(RowKey key) {
    String beginning = key.scenario().label() + " with " + name(key.system()) + ": ";
    return table
        .row(key)
        .map(row -> row.late() == 0 ? "" : beginning + table.only(Set.of(key)).lateness())
        .orElseGet(() -> former.lines(beginning));
  }

  private String configuration(MeasuredSystem system) {
    return table.rows().stream()
        .filter(row -> row.key().orElseThrow().system() == system)
        .map(row -> cells(system) + " " + row.configuration() + " |\n")
        .distinct()
        .reduce(String::concat)
        .orElseGet(() -> former.lines(cells(system)));
  }

  private static String cells(MeasuredSystem system) {
    return "| %s | %s |".formatted(system.provider(), system.profile());
  }

  private static String name(MeasuredSystem system) {
    return system.provider() + " " + system.profile();
  }
}
