package dev.mainstay.operator.agent.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files of the host that the agent passes on. */
class HostFilesTest {
  @TempDir private Path folder;

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "'    server: https://192.0.2.11:6443', https://192.0.2.11:6443",
    "'    server: https://[2001:db8::1]:6443', https://[2001:db8::1]:6443",
    "'    server: https://a\"b<c', https://abc",
    "client-key: secret, ''"
  })
  void onlyServerOfTheKubeletIsRead(String line, String server) throws IOException {
    // Given
    Path file = Files.writeString(folder.resolve("kubelet.conf"), "users:\n" + line + "\n");

    // Then
    assertThat(new HostFiles(folder, file).kubeletServer()).isEqualTo(server);
  }

  /** The container runtime creates a folder if the node has no such file. */
  @Test
  void missingFilesAreNoProblem() {
    // Given
    var files = new HostFiles(folder.resolve("missing"), folder);

    // Then
    assertThat(files.kubeletServer()).isEmpty();
    assertThat(files.acceptedTokens()).isEmpty();
  }

  @Test
  void readsDigestsOfAllAcceptedTokens() throws IOException {
    // Given
    Path file = Files.writeString(folder.resolve("accepted"), "abc def\n");

    // Then
    assertThat(new HostFiles(file, folder).acceptedTokens()).containsExactly("abc", "def");
  }
}
