package dev.mainstay.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.lab.Checks;
import dev.mainstay.e2e.lab.RequiresDocker;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The workflows for GitHub. They never ran, so at least their text is checked. */
@RequiresDocker
class WorkflowIT {
  @ParameterizedTest
  @ValueSource(strings = {"release.yaml", "test.yaml", "weekly.yaml"})
  void workflowHasNoMistake(String file) throws IOException {
    assertThat(Checks.actionlint(workflow(file))).isEmpty();
  }

  @Test
  void mistakeIsFound() throws IOException {
    String wrong = workflow("release.yaml").replace("matrix.runner", "matrix.machine");

    assertThat(Checks.actionlint(wrong)).contains("machine");
  }

  private static String workflow(String file) throws IOException {
    return Files.readString(Checkout.root().resolve(".github/workflows").resolve(file));
  }
}
