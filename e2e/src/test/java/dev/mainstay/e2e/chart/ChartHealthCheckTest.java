package dev.mainstay.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The account of the health checks. {@link ChartRbacTest} shows that no role is bound to it. */
class ChartHealthCheckTest {
  private static final String NAME = "mainstay-health-check";

  private final List<JsonNode> objects =
      Chart.render(Map.of()).stream()
          .filter(object -> object.at("/metadata/name").asText().equals(NAME))
          .toList();

  @Test
  void accountAndSecretOutliveTheChart() {
    assertThat(objects)
        .extracting(object -> object.at("/metadata/annotations/helm.sh~1resource-policy").asText())
        .containsExactly("keep", "keep");
  }

  /** With {@code data}, an upgrade would replace the token. */
  @Test
  void kubernetesFillsInTheToken() {
    JsonNode secret = Chart.ofKind(objects, "Secret").getFirst();

    assertThat(secret.path("type").asText()).isEqualTo("kubernetes.io/service-account-token");
    assertThat(secret.at("/metadata/annotations/kubernetes.io~1service-account.name").asText())
        .isEqualTo(NAME);
    assertThat(secret.has("data")).isFalse();
  }

  /** Kubernetes deletes an unused token only if its account lists the Secret. */
  @Test
  void cleanerOfLegacyTokensLeavesTheTokenAlone() {
    assertThat(Chart.ofKind(objects, "ServiceAccount").getFirst().has("secrets")).isFalse();
  }
}
