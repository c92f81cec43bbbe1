package dev.mainstay.operator.agent.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.rules.Vip;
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
  private static final Vip VIP = new Vip("192.0.2.100/32", "eth0");

  @TempDir private Path vip;
  private ConfigFolder folder;

  @BeforeEach
  void setUp() {
    folder = new ConfigFolder(vip, "cp-1");
  }

  @ParameterizedTest(name = "text of {0}, ''{1}'': {2}")
  @CsvSource({"cp-2, '', true", "cp-1, '', false", "cp-2, # mainstay await port=2112, false"})
  void addressIsServedElsewhereIfAnotherNodeWasToldToManageIt(
      String node, String line, boolean elsewhere) throws IOException {
    // Given
    Files.writeString(
        vip.resolve(node + ".conf"),
        "# mainstay endpoint=main node=%s generation=1\n%s\n".formatted(node, line)
            + "# mainstay instance address=192.0.2.100/32 interface=eth0\n");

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
