package dev.mainstay.e2e.bench.result;

import dev.mainstay.e2e.lab.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Puts the committed results into the page about benchmarks, and leaves its prose alone. */
public record BenchmarksPage(Path checkout) {
  static final String PAGE = "docs/benchmarks.md";
  static final String CHART = "docs/failover.svg";
  public static final String RESULTS = "e2e/bench/results";

  static final Pattern PLACE =
      Pattern.compile("(?s)<!-- table ([a-z0-9-]+) -->\n.*?<!-- end \\1 -->");

  public void write() {
    try {
      Files.writeString(checkout.resolve(PAGE), text());
      Files.writeString(checkout.resolve(CHART), chart());
    } catch (IOException e) {
      throw new LabException("cannot write " + PAGE + " and " + CHART, e);
    }
  }

  String text() {
    return PLACE
        .matcher(read(PAGE))
        .replaceAll(place -> Matcher.quoteReplacement(filled(place.group(1))));
  }

  /** Whether the page has a place for this table. The others are only for contributors. */
  public boolean shows(Table table) {
    return places().contains(table.name());
  }

  List<String> places() {
    return PLACE.matcher(read(PAGE)).results().map(place -> place.group(1)).toList();
  }

  String chart() {
    return ClientsChart.of(table(ClientsSection.NAME))
        .orElseThrow(
            () -> new LabException("the results of real clients have no power loss to draw"));
  }

  Table table(String name) {
    return Table.read(name, read(RESULTS + "/" + name + Table.SUFFIX));
  }

  private String filled(String name) {
    return "<!-- table %1$s -->\n\n%2$s\n<!-- end %1$s -->".formatted(name, table(name).markdown());
  }

  private String read(String file) {
    try {
      return Files.readString(checkout.resolve(file));
    } catch (IOException e) {
      throw new LabException("cannot read " + file, e);
    }
  }
}
