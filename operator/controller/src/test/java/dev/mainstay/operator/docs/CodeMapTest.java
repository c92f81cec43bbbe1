package dev.mainstay.operator.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CodeMapTest {
  private static final Pattern FOLDER_OR_CLASS =
      Pattern.compile("`([a-z]+(?:/[a-z]+)+|(?:[A-Z][a-z0-9]+)+)`");

  @Test
  void mapNamesOnlyWhatExists() throws IOException {
    // Given
    String map = Links.read(Path.of("../../docs/dev/code-map.md"));
    List<String> named = FOLDER_OR_CLASS.matcher(map).results().map(m -> m.group(1)).toList();

    // When
    List<Path> existing;
    try (Stream<Path> files =
        Files.find(
            Path.of("../../operator"), 12, (file, _) -> !file.toString().contains("/target/"))) {
      existing = files.toList();
    }

    // Then
    assertThat(named).contains("vrrp/plan", "NoSpaceRecoveryRunner");
    assertThat(
            named.stream()
                .filter(
                    name ->
                        existing.stream()
                            .noneMatch(
                                file -> file.endsWith(name) || file.endsWith(name + ".java"))))
        .as("names that are no folder and no class below operator/")
        .isEmpty();
  }
}
