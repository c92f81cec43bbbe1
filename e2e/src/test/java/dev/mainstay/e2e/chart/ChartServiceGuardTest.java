package dev.mainstay.e2e.chart;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code serviceGuard.enabled} renders. {@code ServiceGuardE2E} runs the policy's CEL. */
class ChartServiceGuardTest {
  @Test
  void bothGuardsAreOnByDefault() {
    assertThat(guard(Map.of())).hasSize(4);
    assertThat(guard(Map.of("serviceGuard.enabled", false))).isEmpty();
  }

  @Test
  void policyKnowsThePortsOfTheChartAndBlocksNothingWithoutAnEndpoint() {
    // When
    List<JsonNode> objects =
        guard(
            Map.of(
                "serviceGuard.nodeAddresses",
                false,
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

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          ENABLED, NODE_ADDRESSES, GUARDED
          true,    false,          ControlPlaneEndpoint
          true,    true,           ControlPlaneEndpoint Node
          false,   true,           ''
          """)
  void nodesAreGuardedOnlyWithBothValues(boolean enabled, boolean nodes, String guarded) {
    // When
    List<JsonNode> objects =
        guard(Map.of("serviceGuard.enabled", enabled, "serviceGuard.nodeAddresses", nodes));

    // Then
    assertThat(
            Chart.ofKind(objects, "ValidatingAdmissionPolicy").stream()
                .map(policy -> policy.at("/spec/paramKind/kind").asText())
                .sorted()
                .collect(joining(" ")))
        .isEqualTo(guarded);
  }

  private static List<JsonNode> guard(Map<String, Object> values) {
    return Chart.render(values).stream()
        .filter(o -> o.at("/metadata/name").asText().startsWith("mainstay-service-guard"))
        .toList();
  }
}
