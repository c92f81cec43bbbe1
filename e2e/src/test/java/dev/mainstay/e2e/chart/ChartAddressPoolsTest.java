package dev.mainstay.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the values {@code addressPools} render. Only an API server can run the policy's CEL. */
class ChartAddressPoolsTest {
  @ParameterizedTest
  @CsvSource({"false, false,", "false, true,", "true, false, class", "true, true, all"})
  void operatorIsToldWhichServicesToServe(boolean enabled, boolean withoutClass, String expected) {
    // When
    List<JsonNode> objects =
        Chart.render(
            Map.of(
                "addressPools.enabled",
                enabled,
                "addressPools.servicesWithoutClass",
                withoutClass));

    // Then
    assertThat(
            Chart.environment(Chart.podOf(objects).at("/containers/0"))
                .get("MAINSTAY_ADDRESS_POOLS"))
        .isEqualTo(expected);
  }

  @Test
  void noPolicyLooksAtServicesByDefault() {
    assertThat(reservedPorts(Map.of())).isEmpty();
  }

  @Test
  void policyDeniesWithoutParametersAndOutlivesTheChart() {
    // When
    List<JsonNode> objects = reservedPorts(Map.of("addressPools.enabled", true));

    // Then
    JsonNode policy = Chart.one(objects, "ValidatingAdmissionPolicy").path("spec");
    assertThat(policy.path("failurePolicy").asText()).isEqualTo("Fail");
    assertThat(policy.has("paramKind")).isFalse();
    assertThat(Chart.texts(policy.at("/matchConstraints/resourceRules/0/resources")))
        .containsExactly("services", "services/status");
    JsonNode binding = Chart.one(objects, "ValidatingAdmissionPolicyBinding").path("spec");
    assertThat(binding.path("policyName").asText()).isEqualTo("mainstay-reserved-ports");
    assertThat(Chart.texts(binding.path("validationActions"))).containsExactly("Deny");
    assertThat(objects)
        .extracting(o -> o.at("/metadata/annotations/helm.sh~1resource-policy").asText())
        .containsOnly("keep");
  }

  private static List<JsonNode> reservedPorts(Map<String, Object> values) {
    return Chart.render(values).stream()
        .filter(o -> o.at("/metadata/name").asText().equals("mainstay-reserved-ports"))
        .toList();
  }
}
