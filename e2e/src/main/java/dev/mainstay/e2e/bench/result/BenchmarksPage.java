package dev.mainstay.e2e.bench.result;

import dev.mainstay.e2e.bench.fault.Scenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Writes the text of {@code docs/benchmarks.md} from the measured figures. Pure. */
public final class BenchmarksPage {
  private static final String HEAD =
      """
      # Benchmarks

      Written by `make bench-failover`, `make bench-throughput` and `make bench-idle` from what they measured, which
      is in `e2e/target/bench/failover.json`, `throughput.json` and `idle.json`. Change the program, not this page.

      """;

  private static final String FAILOVER = "## Failover";

  private BenchmarksPage() {}

  /**
   * Returns the new text of the page.
   *
   * @param before its former text; a section without figures is taken from there
   */
  public static String of(
      String before, FaultTable table, Optional<Throughput> throughput, IdleTable idle) {
    List<String> sections =
        Stream.of(
                table.rows().isEmpty() ? section(before, FAILOVER) : failover(table),
                throughput
                    .map(ThroughputSection::of)
                    .orElseGet(() -> section(before, ThroughputSection.HEADING)),
                idle.rows().isEmpty() ? section(before, IdleSection.HEADING) : IdleSection.of(idle))
            .filter(section -> !section.isEmpty())
            .toList();
    return HEAD
        + (sections.isEmpty() ? "Nothing was measured yet.\n" : String.join("\n", sections));
  }

  /** Returns the section with this heading, or an empty text. */
  private static String section(String page, String heading) {
    int start = page.indexOf("\n" + heading + "\n") + 1;
    int next = page.indexOf("\n## ", start);
    return start == 0 ? "" : page.substring(start, next < 0 ? page.length() : next);
  }

  private static String failover(FaultTable table) {
    return FAILOVER
        + "\n\n"
        + Method.TEXT
        + "\n"
        + systems(table)
        + "\n"
        + machines(table)
        + "\n"
        + figures(table)
        + ratios(table);
  }

  private static String systems(FaultTable table) {
    var text =
        new StringBuilder(
            """
            One after the other is installed in the cluster, measured, and removed before the next: two at a time would measure each other.

            | provider | profile | what it was |
            |---|---|---|
            """);
    Set<String> lines = new LinkedHashSet<>();
    for (FaultTableRow row : table.rows()) {
      lines.add("| %s | %s | %s |\n".formatted(row.provider(), row.profile(), row.configuration()));
    }
    lines.forEach(text::append);
    return text.toString();
  }

  private static String machines(FaultTable table) {
    var text = new StringBuilder();
    Map<Machine, List<String>> days = new LinkedHashMap<>();
    for (FaultTableRow row : table.rows()) {
      List<String> at = days.computeIfAbsent(row.testbed().machine(), m -> new ArrayList<>());
      row.samples().forEach(run -> at.add(run.at()));
    }
    days.forEach(
        (machine, at) ->
            text.append(
                "Machine: %s; runs from %s to %s.\n"
                    .formatted(
                        machine.text(),
                        at.stream().min(String::compareTo).orElseThrow(),
                        at.stream().max(String::compareTo).orElseThrow())));
    Map<String, Map<String, List<FaultTableRow>>> images = new TreeMap<>();
    for (FaultTableRow row : table.rows()) {
      row.testbed()
          .images()
          .forEach(
              (name, id) ->
                  images
                      .computeIfAbsent(name, n -> new LinkedHashMap<>())
                      .computeIfAbsent(id, i -> new ArrayList<>())
                      .add(row));
    }
    images.forEach(
        (name, ids) ->
            text.append("Image %s: %s.\n".formatted(name, String.join(", ", imageIds(ids)))));
    return text.toString();
  }

  /** Lists the image IDs. An ID that is not the most frequent one is followed by its rows. */
  private static List<String> imageIds(Map<String, List<FaultTableRow>> ids) {
    String usual =
        ids.entrySet().stream()
            .max(Comparator.comparingInt(id -> id.getValue().size()))
            .orElseThrow()
            .getKey();
    return ids.entrySet().stream()
        .map(
            id ->
                id.getKey().equals(usual)
                    ? shortened(usual)
                    : "%s (%s)"
                        .formatted(shortened(id.getKey()), String.join(", ", names(id.getValue()))))
        .toList();
  }

  private static List<String> names(List<FaultTableRow> rows) {
    return rows.stream().map(row -> row.scenario() + " " + row.profile()).toList();
  }

  private static String shortened(String id) {
    String hex = id.startsWith("sha256:") ? id.substring("sha256:".length()) : id;
    return "`" + hex.substring(0, Math.min(12, hex.length())) + "`";
  }

  private static String figures(FaultTable table) {
    var text =
        new StringBuilder(
            """
            | scenario | provider | profile | runs | min | median | p99 | disturbed median | disturbed p99 | failed | in hand | requests | reported median |
            |---|---|---|---|---|---|---|---|---|---|---|---|---|
            """);
    for (Scenario scenario : Scenario.values()) {
      for (FaultTableRow row : rows(table, scenario)) {
        text.append(
            "| %s | %s | %s | %d | %d ms | %d ms | %d ms | %d ms | %d ms | %d | %d | %d | %s |\n"
                .formatted(
                    row.scenario(),
                    row.provider(),
                    row.profile(),
                    row.runs(),
                    row.minMs(),
                    row.medianMs(),
                    row.p99Ms(),
                    row.disturbedMedianMs(),
                    row.disturbedP99Ms(),
                    row.failedRequests(),
                    row.inHandRequests(),
                    row.requests(),
                    row.reportedMedianMs() == null ? "" : row.reportedMedianMs() + " ms"));
      }
    }
    text.append(
        "\nPercentiles are nearest-rank: with fewer than 100 runs the p99 is the maximum.\n");
    return text.append(table.reports()).append(table.lateness()).toString();
  }

  private static List<FaultTableRow> rows(FaultTable table, Scenario scenario) {
    return table.rows().stream().filter(row -> row.scenario().equals(scenario.label())).toList();
  }

  /** Divides each competitor's median by Mainstay's median of the same scenario. */
  private static String ratios(FaultTable table) {
    var lines = new StringBuilder();
    for (Scenario scenario : Scenario.values()) {
      for (FaultTableRow own : rows(table, scenario)) {
        for (FaultTableRow competitor : rows(table, scenario)) {
          if (mainstay(own) && !mainstay(competitor) && own.medianMs() > 0) {
            lines.append(
                "| %s | %s %s | %d ms | %d ms | %s |\n"
                    .formatted(
                        scenario.label(),
                        competitor.provider(),
                        competitor.profile(),
                        competitor.medianMs(),
                        own.medianMs(),
                        String.format(
                                Locale.ROOT,
                                "%.1f x ",
                                (double) competitor.medianMs() / own.medianMs())
                            + own.profile()));
          }
        }
      }
    }
    return lines.isEmpty()
        ? ""
        : """

        Medians side by side, where Mainstay's is above zero:

        | scenario | competitor | competitor's median | Mainstay's median | as long as Mainstay |
        |---|---|---|---|---|
        """
            + lines;
  }

  private static boolean mainstay(FaultTableRow row) {
    return row.key().filter(key -> key.system().mainstay()).isPresent();
  }
}
