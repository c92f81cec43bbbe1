package dev.mainstay.e2e.bench.result;

import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.system.MeasuredSystem;
import java.util.List;
import java.util.Optional;

/**
 * Draws the median pause of a watch after the holder has lost its power as a bar chart in SVG.
 * Pure.
 */
final class ClientsChart {
  private static final int LEFT = 210;
  private static final int LONGEST = 420;
  private static final int LINE = 26;

  private ClientsChart() {}

  /** {@code median}: in seconds, such as "1.21" or "over 60". */
  private record Bar(MeasuredSystem system, String median) {
    long millis() {
      return Math.round(Double.parseDouble(median.replace("over ", "")) * 1000);
    }
  }

  /** Returns the chart; empty if this fault was not measured. All bars have the same scale. */
  static Optional<String> of(Table table) {
    List<Bar> bars = bars(table);
    return bars.stream()
        .map(bar -> Math.max(1, bar.millis()))
        .max(Long::compare)
        .map(most -> draw(bars, most));
  }

  private static List<Bar> bars(Table table) {
    // This fault comes first, and only its first row names it.
    List<String> fault = List.of(ClientsSection.fault(Scenario.NODE_KILL), "");
    return table.rows().stream()
        .skip(1)
        .takeWhile(row -> fault.contains(row.getFirst()))
        .filter(row -> row.get(1).equals(ClientKind.HOST_WATCH.text()))
        .flatMap(row -> MeasuredSystem.WITH_CLIENTS.stream().map(system -> bar(table, row, system)))
        .filter(bar -> !bar.median().isEmpty())
        .toList();
  }

  private static Bar bar(Table table, List<String> row, MeasuredSystem system) {
    String cell = row.get(table.rows().getFirst().indexOf(ClientsSection.name(system)));
    return new Bar(system, cell.replaceFirst("(,| \\().*", ""));
  }

  private static String draw(List<Bar> bars, long mostMillis) {
    var body = new StringBuilder();
    int y = 42;
    for (Bar bar : bars) {
      y += LINE;
      body.append(draw(bar, y, Math.max(1, bar.millis() * LONGEST / mostMillis)));
    }
    return """
    <svg xmlns="http://www.w3.org/2000/svg" width="720" height="%1$d" viewBox="0 0 720 %1$d" role="img" \
    font-family="sans-serif" font-size="14" fill="#1f2328">
    <title>%2$s</title>
    <rect width="720" height="%1$d" rx="6" fill="#ffffff"/>
    <text x="16" y="30" font-size="16" font-weight="bold">%2$s</text>
    %3$s</svg>
    """
        .formatted(
            y + 20, "Pause of a watch when the node with the virtual IP loses its power", body);
  }

  private static String draw(Bar bar, int y, long width) {
    return """
    <text x="%d" y="%d" text-anchor="end">%s</text>
    <rect x="%d" y="%d" width="%d" height="18" fill="%s"/>
    <text x="%d" y="%d">%s</text>
    """
        .formatted(
            LEFT - 8,
            y,
            ClientsSection.name(bar.system()),
            LEFT,
            y - 14,
            width,
            bar.system().mainstay() ? "#0969da" : "#8c959f",
            LEFT + width + 6,
            y,
            bar.median() + " s");
  }
}
