package dev.mainstay.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the chart as a dependency of another chart. */
class ChartDependencyTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"mainstay", "ha"})
  void parentGetsTheSameObjectsUnderAnyAlias(String alias) throws IOException {
    // When
    List<JsonNode> objects = Chart.render(ParentChart.write(folder, alias), Map.of());

    // Then
    List<JsonNode> alone = Chart.render(Map.of());
    assertThat(objects).hasSameSizeAs(alone);
    assertThat(Chart.podOf(objects)).isEqualTo(Chart.podOf(alone));
  }

  @Test
  void parentCanSwitchTheChartOff() throws IOException {
    assertThat(Chart.render(ParentChart.write(folder, "ha"), Map.of("ha.enabled", false)))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"mirror.example.com/k8s", "mirror.example.com/k8s/"})
  void globalValuesOfTheParentApply(String registry) throws IOException {
    // Given
    Map<String, Object> values =
        Map.of("global.imageRegistry", registry, "global.imagePullSecrets[0]", "mirror");

    // When
    JsonNode pod = Chart.podOf(Chart.render(ParentChart.write(folder, "ha"), values));

    // Then
    assertThat(pod.at("/containers/0/image").asText())
        .isEqualTo("mirror.example.com/k8s/mainstay:dev");
    assertThat(pod.path("imagePullSecrets").findValuesAsText("name")).containsExactly("mirror");
  }
}
