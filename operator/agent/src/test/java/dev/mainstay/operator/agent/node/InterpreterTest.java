package dev.mainstay.operator.agent.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InterpreterTest {
  /** A process that remembers its lines would grow for ever. */
  @Test
  void newProcessBeginsAfterManyLinesAndNoLineIsLost(@TempDir Path folder) throws IOException {
    // Given
    Path file = folder.resolve("lines");
    int count = 2 * Interpreter.LINES + 1;

    // When
    try (var shell = new Interpreter("sh")) {
      for (int i = 0; i < count; i++) {
        shell.send("echo $$ >>" + file);
      }

      // Then
      await().until(() -> Files.exists(file) && Files.readAllLines(file).size() == count);
    }
    List<String> processes = Files.readAllLines(file).stream().distinct().toList();
    assertThat(processes).hasSize(3);
  }
}
