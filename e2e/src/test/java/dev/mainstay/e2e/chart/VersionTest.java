package dev.mainstay.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Checkout;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The newest section of the changelog names the version, and all other places agree. */
class VersionTest {
  @ParameterizedTest
  @CsvSource({
    "pom.xml, '^  <version>'",
    "helm/mainstay/Chart.yaml, 'ersion: \"?'",
    "README.md, TAG=|tag=",
    "docs/install.md, TAG=|tag=|mainstay:"
  })
  void fileNamesTheNewestVersion(String file, String prefix) {
    assertThat(versions(file, prefix)).containsOnly(versions("CHANGELOG.md", "^## ").getFirst());
  }

  @Test
  void everyEarlierVersionHasACommit() {
    // When
    List<String> all = versions("CHANGELOG.md", "^## ").reversed();

    // Then
    assertThat(versions("e2e/versions.txt", "^")).containsSequence(all.subList(0, all.size() - 1));
  }

  private static List<String> versions(String file, String prefix) {
    return Pattern.compile("(?m)(?:" + prefix + ")(\\d+\\.\\d+\\.\\d+)")
        .matcher(Checkout.read(file))
        .results()
        .map(match -> match.group(1))
        .toList();
  }
}
