package dev.mainstay.operator.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The metrics of the last release, which the alerts and dashboards of users depend on. */
public final class ReleasedMetrics {
  private static final Pattern TYPE = Pattern.compile("(?m)^# TYPE (.+)");
  private static final Pattern SAMPLE = Pattern.compile("(?m)^(\\w+)(\\{.*})");
  private static final Pattern LABEL = Pattern.compile("[{,](\\w+)=\"");

  private ReleasedMetrics() {}

  /** Asserts that the page has each released metric of this program, with its type and labels. */
  public static void assertKept(String program, String page) throws IOException {
    Path file = Path.of("../golden/released", program + "-metrics.txt");
    List<String> current = lines(page);
    if (Boolean.getBoolean("released.update")) {
      Files.write(file, current);
    }
    assertThat(Files.readAllLines(file))
        .isNotEmpty()
        .filteredOn(line -> !current.contains(line))
        .as("released metrics that the %s lacks. See \"Compatibility\" in CONTRIBUTING.md", program)
        .isEmpty();
  }

  /** One line for each metric with its type, and one for each of its labels. */
  static List<String> lines(String page) {
    return Stream.concat(
            TYPE.matcher(page).results().map(type -> type.group(1)),
            SAMPLE.matcher(page).results().flatMap(s -> labels(s.group(1), s.group(2))))
        .distinct()
        .sorted()
        .toList();
  }

  private static Stream<String> labels(String metric, String braces) {
    return LABEL.matcher(braces).results().map(label -> metric + " label " + label.group(1));
  }
}
