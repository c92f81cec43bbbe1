package dev.mainstay.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code DashboardsE2E} runs the queries. */
class ChartDashboardsTest {
  /** Over a range, Grafana would show the last known value, also if it is hours old. */
  @ParameterizedTest
  @ValueSource(strings = {"mainstay-endpoint.json", "mainstay-etcd.json"})
  void singleValuesAreThoseOfThePresent(String file) throws IOException {
    // When
    List<JsonNode> panels =
        Chart.YAML
            .readTree(Chart.FOLDER.resolve("files/dashboards").resolve(file).toFile())
            .path("panels")
            .valueStream()
            .filter(panel -> panel.path("type").asText().equals("stat"))
            .toList();

    // Then
    assertThat(panels)
        .isNotEmpty()
        .allMatch(p -> p.path("targets").valueStream().allMatch(t -> t.path("instant").asBoolean()))
        .allMatch(p -> p.at("/options/reduceOptions/calcs/0").asText().equals("last"));
  }
}
