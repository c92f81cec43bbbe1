package dev.mainstay.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What {@code deletionGuard.enabled} renders. {@code ProtectionE2E} runs the policy's CEL. */
class ChartDeletionGuardTest {
  private static final Map<String, Object> ON = Map.of();

  /** Helm cannot roll back to a kept object that the present revision lacks. */
  @Test
  void guardThatIsOffMatchesNothingAndIsNotKept() {
    // When
    List<JsonNode> off = guard("vip", Map.of("deletionGuard.enabled", false));

    // Then
    assertThat(off).hasSize(2).noneMatch(o -> o.path("metadata").has("annotations"));
    assertThat(off.getFirst().at("/spec/matchConditions/0/expression").asText()).isEqualTo("false");
  }

  @Test
  void policyMatchesOnlyDeletionsOfAndInItsNamespace() {
    // When
    JsonNode policy = Chart.one(guard("vip", ON), "ValidatingAdmissionPolicy").path("spec");

    // Then
    assertThat(policy.path("failurePolicy").asText()).isEqualTo("Ignore");
    assertThat(policy.has("paramKind")).isFalse();
    assertThat(policy.at("/matchConstraints/resourceRules")).hasSize(1);
    JsonNode rule = policy.at("/matchConstraints/resourceRules/0");
    assertThat(Chart.texts(rule.path("operations"))).containsExactly("DELETE");
    assertThat(Chart.texts(rule.path("resources")))
        .containsExactly("namespaces", "serviceaccounts");
    assertThat(policy.at("/matchConstraints/namespaceSelector/matchLabels").toString())
        .isEqualTo("{\"kubernetes.io/metadata.name\":\"vip\"}");
  }

  @Test
  void objectsAreKeptUnderANameThatNoOtherReleaseNeeds() {
    assertThat(guard("vip", ON))
        .hasSize(2)
        .allSatisfy(
            o -> {
              assertThat(o.at("/metadata/name").asText()).endsWith(".vip.mainstay");
              assertThat(o.at("/metadata/annotations/helm.sh~1resource-policy").asText())
                  .isEqualTo("keep");
            });
  }

  private static List<JsonNode> guard(String namespace, Map<String, Object> values) {
    return Chart.render(namespace, values).stream()
        .filter(o -> o.at("/metadata/name").asText().startsWith("mainstay-deletion-guard"))
        .toList();
  }
}
