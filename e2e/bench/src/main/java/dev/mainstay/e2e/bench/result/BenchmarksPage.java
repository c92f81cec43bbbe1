package dev.mainstay.e2e.bench.result;

import dev.mainstay.e2e.lab.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Puts the committed results into the pages about benchmarks, and leaves their prose alone. */
public record BenchmarksPage(Path checkout) {
  static final List<String> PAGES = List.of("docs/benchmarks.md", "docs/dev/benchmark-methods.md");
  static final String CHART = "docs/failover.svg";
  public static final String RESULTS = "e2e/bench/results";

  static final Pattern PLACE =
      Pattern.compile("(?s)<!-- table ([a-z0-9-]+) -->\n.*?<!-- end \\1 -->");

  public void write() {
    try {
      for (String page : PAGES) {
        Files.writeString(checkout.resolve(page), text(page));
      }
      Files.writeString(checkout.resolve(CHART), chart());
    } catch (IOException e) {
      throw new LabException("cannot write " + String.join(", ", PAGES) + " and " + CHART, e);
    }
  }

  String text(String page) {
    return PLACE
        .matcher(read(page))
        .replaceAll(place -> Matcher.quoteReplacement(filled(place.group(1))));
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
