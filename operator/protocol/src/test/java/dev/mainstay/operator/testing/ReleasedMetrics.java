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
  private static final Pattern UPGRADE_STEPS =
      Pattern.compile(
          "(?ms)^## Unreleased$(?:(?!^## |^### Before you upgrade$).)*+^### Before you upgrade$(.*?)(?=^##|\\z)");

  private ReleasedMetrics() {}

  /** Asserts that the page has each released metric of this program, with its type and labels. */
  public static void assertKept(String program, String page) throws IOException {
    Path file = Path.of("../golden/released", program + "-metrics.txt");
    List<String> current = lines(page);
    if (Boolean.getBoolean("released.update")) {
      Files.write(file, current);
    }
    List<String> released = Files.readAllLines(file);
    assertThat(released).isNotEmpty();
    assertThat(unlisted(released, current, Files.readString(Path.of("../../CHANGELOG.md"))))
        .as("released metrics that the %s lacks. See \"Compatibility\" in CONTRIBUTING.md", program)
        .isEmpty();
  }

  /** The lost lines whose metric has no upgrade step for the next release. */
  static List<String> unlisted(List<String> released, List<String> current, String changelog) {
    String steps =
        UPGRADE_STEPS.matcher(changelog).results().map(s -> s.group(1)).findFirst().orElse("");
    return released.stream()
        .filter(line -> !current.contains(line))
        .filter(line -> !steps.contains("`" + line.substring(0, line.indexOf(' ')) + "`"))
        .toList();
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
