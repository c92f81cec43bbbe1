package dev.mainstay.operator.protocol.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class RestoreScriptTest {
  @Test
  void scriptIsAllSourcesInTheOrderOfTheirNames() throws IOException {
    var joined = new StringBuilder();
    try (var parts =
        Files.list(Path.of("src/main/resources/dev/mainstay/operator/protocol/restore"))) {
      for (Path part : parts.sorted().toList()) {
        joined.append(Files.readString(part));
      }
    }

    assertThat(RestoreScript.text()).isEqualTo(joined.toString());
  }
}
