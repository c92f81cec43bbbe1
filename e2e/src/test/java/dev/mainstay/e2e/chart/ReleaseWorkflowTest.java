package dev.mainstay.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.Checkout;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Who may publish a release, and how users check it. {@code WorkflowIT} checks the syntax. */
class ReleaseWorkflowTest {
  private final JsonNode workflow =
      Chart.documents(Checkout.read(".github/workflows/release.yaml")).getFirst();

  /** The build runs Maven's plugins and Debian's scripts. */
  @Test
  void onlyTheLastJobMayWriteOrSign() {
    assertThat(workflow.path("permissions")).hasToString("{\"contents\":\"read\"}");
    assertThat(workflow.path("jobs").properties())
        .filteredOn(job -> job.getValue().has("permissions"))
        .extracting(Map.Entry::getKey)
        .containsExactly("publish");
  }

  /** Without Helm, a release would lack the plain manifests. */
  @Test
  void buildHasHelm() {
    assertThat(workflow.at("/jobs/build").toString())
        .containsSubsequence("azure/setup-helm@", "make release");
  }

  @Test
  void manualVerifiesTheFileThatIsSigned() {
    String arguments = "--bundle SHA256SUMS.bundle SHA256SUMS";

    assertThat(workflow.at("/jobs/publish").toString()).contains("sign-blob --yes " + arguments);
    assertThat(Checkout.read("docs/install.md")).contains(arguments, "workflows/release.yaml@");
  }
}
