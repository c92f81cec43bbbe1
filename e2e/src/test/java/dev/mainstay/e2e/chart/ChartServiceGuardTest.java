package dev.mainstay.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What {@code serviceGuard.enabled} renders. {@code ServiceGuardE2E} runs the policy's CEL. */
class ChartServiceGuardTest {
  @Test
  void guardIsOffByDefaultAndWithTheValuesOfAnOlderRelease() {
    assertThat(guard(Map.of())).isEmpty();
    assertThat(guard(Map.of("serviceGuard", "null"))).isEmpty();
  }

  @Test
  void policyKnowsThePortsOfTheChartAndBlocksNothingWithoutAnEndpoint() {
    // When
    List<JsonNode> objects =
        guard(
            Map.of(
                "serviceGuard.enabled",
                true,
                "operator.apiServerPort",
                7443,
                "operator.port",
                9000));

    // Then
    JsonNode policy = Chart.one(objects, "ValidatingAdmissionPolicy").path("spec");
    JsonNode binding = Chart.one(objects, "ValidatingAdmissionPolicyBinding").path("spec");
    assertThat(policy.path("variables").toString()).contains("7443, 9000]");
    assertThat(policy.path("failurePolicy").asText()).isEqualTo("Ignore");
    assertThat(binding.at("/paramRef/parameterNotFoundAction").asText()).isEqualTo("Allow");
  }

  private static List<JsonNode> guard(Map<String, Object> values) {
    return Chart.render(values).stream()
        .filter(o -> o.at("/metadata/name").asText().equals("mainstay-service-guard"))
        .toList();
  }
}
