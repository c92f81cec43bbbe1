package dev.mainstay.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The docs must explain every reason that a resource can have. */
class ConditionsDocTest {
  private static final Path DOC = Path.of("../../docs/conditions.md");

  @Test
  void docsExplainEveryReason() throws IOException {
    // When
    String text = Files.readString(DOC);

    // Then
    for (EndpointReason reason : EndpointReason.values()) {
      assertThat(text).as("docs/conditions.md").contains("`" + reason.text() + "`");
    }
  }

  @Test
  void docsExplainEveryReasonOfPoolsAndServices() throws IOException {
    // When
    String text = Files.readString(DOC.resolveSibling("services.md"));

    // Then
    for (PoolReason reason : PoolReason.values()) {
      assertThat(text).as("docs/services.md").contains("`" + reason.text() + "`");
    }
  }
}
