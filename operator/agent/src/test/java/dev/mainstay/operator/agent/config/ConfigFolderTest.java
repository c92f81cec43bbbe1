package dev.mainstay.operator.agent.config;

import static dev.mainstay.operator.agent.node.ConfigBuilder.VIP;
import static dev.mainstay.operator.agent.node.ConfigBuilder.keepalived;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.node.ConfigBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the agent concludes from the configurations of all nodes. */
class ConfigFolderTest {
  @TempDir private Path vip;
  private ConfigFolder folder;

  @BeforeEach
  void setUp() {
    folder = new ConfigFolder(vip, "cp-1");
  }

  @ParameterizedTest(name = "text of {0}, waiting {1}: {2}")
  @CsvSource({"cp-2, false, true", "cp-1, false, false", "cp-2, true, false"})
  void addressIsServedElsewhereIfAnotherNodeWasToldToManageIt(
      String node, boolean waits, boolean elsewhere) throws IOException {
    // Given
    ConfigBuilder config = keepalived().of(node, 1);
    Files.writeString(vip.resolve(node + ".conf"), (waits ? config.awaiting(2112) : config).text());

    // Then
    assertThat(folder.servedElsewhere(VIP)).isEqualTo(elsewhere);
  }

  @ParameterizedTest(name = "files {0}: left out {1}")
  @CsvSource({
    "'', false", // somebody may have deleted the ConfigMap
    "cp-1.conf, false",
    "cp-1.conf cp-2.conf, false",
    "cp-2.conf, true",
    "removed, true"
  })
  void nodeIsLeftOutIfOnlyItsTextIsMissing(String files, boolean leftOut) throws IOException {
    // Given
    for (String file : files.split(" ", -1)) {
      if (!file.isEmpty()) {
        Files.writeString(vip.resolve(file), "true\n");
      }
    }

    // Then
    assertThat(folder.leftOut()).isEqualTo(leftOut);
  }

  @Test
  void missingFolderSaysNothing() {
    // Given
    var missing = new ConfigFolder(vip.resolve("missing"), "cp-1");

    // Then
    assertThat(missing.text()).isNull();
    assertThat(missing.leftOut()).isFalse();
    assertThat(missing.removed()).isEmpty();
  }
}
