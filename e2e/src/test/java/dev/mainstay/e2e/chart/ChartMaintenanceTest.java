package dev.mainstay.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the value {@code maintenance.enabled} renders. */
class ChartMaintenanceTest {
  @Test
  void operatorIsToldAndOwnerOfBudgetsIsRemovedWithChart() {
    // When
    List<JsonNode> objects = Chart.render(Map.of());

    // Then
    assertThat(Chart.environment(Chart.podOf(objects).at("/containers/0")))
        .containsEntry("MAINSTAY_MAINTENANCE", "true");
    JsonNode owner = Chart.one(objects, "ConfigMap").path("metadata");
    assertThat(owner.path("name").asText()).isEqualTo("mainstay-maintenance");
    assertThat(owner.path("annotations").has("helm.sh/resource-policy")).isFalse();
  }

  @Test
  void optOutLeavesNothingAndAnEmptySectionIsRefused() {
    assertThat(Chart.render(Map.of("maintenance.enabled", false)).toString())
        .doesNotContain("MAINSTAY_MAINTENANCE", "mainstay-maintenance");
    assertThatThrownBy(() -> Chart.render(Map.of("maintenance", "null")))
        .hasMessageContaining("missing property 'maintenance'");
  }
}
