package dev.mainstay.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.Prometheus;
import dev.mainstay.e2e.lab.RequiresDocker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Each alert fires when it should, and not when it should not. Prometheus' own promtool evaluates
 * the rules of the rendered chart.
 *
 * <p>{@code src/test/resources/alerts.txt} has two cases for each alert. A case begins with {@code
 * ALERT fires} or {@code ALERT silent}; the following lines are series with a value for each
 * minute, in promtool's notation.
 */
@RequiresDocker
class AlertCasesIT {
  private static final String CASES = "src/test/resources/alerts.txt";

  /** Longer than every alert waits, except for the one about paused resources. */
  private static final String LATER = "60m";

  private static final String MUCH_LATER = "900m";

  @Test
  void eachAlertFiresOnlyWhenItShould() throws IOException {
    // Given
    JsonNode rules =
        Chart.one(Chart.render(Map.of("alerts.enabled", true)), "PrometheusRule").path("spec");
    Map<String, String> files = new HashMap<>();
    List<String> command = new ArrayList<>(List.of("test", "rules"));
    for (String alert : new TreeSet<>(rules.findValuesAsText("alert"))) {
      files.put(alert + ".rules", Chart.YAML.writeValueAsString(only(alert, rules)));
      files.put(alert + ".tests", Chart.YAML.writeValueAsString(tests(alert)));
      command.add(alert + ".tests");
    }

    // When
    ExecResult result = Prometheus.promtool(files, command.toArray(String[]::new));

    // Then
    assertThat(result.exitCode()).as(result.stdout() + result.stderr()).isZero();
  }

  @Test
  void eachAlertHasBothCases() throws IOException {
    // Given
    Set<String> alerts =
        Chart.one(Chart.render(Map.of("alerts.enabled", true)), "PrometheusRule")
            .at("/spec/groups")
            .valueStream()
            .flatMap(group -> group.path("rules").valueStream())
            .map(rule -> rule.path("alert").asText())
            .flatMap(alert -> List.of(alert + " fires", alert + " silent").stream())
            .collect(Collectors.toCollection(TreeSet::new));

    // Then
    assertThat(heads()).containsExactlyInAnyOrderElementsOf(alerts);
  }

  private static List<String> heads() throws IOException {
    return Files.readAllLines(Path.of(CASES)).stream()
        .filter(line -> line.startsWith("Mainstay"))
        .toList();
  }

  /** promtool evaluates every rule of a file for every case, which takes over a minute. */
  private static JsonNode only(String alert, JsonNode rules) {
    JsonNode copy = rules.deepCopy();
    for (JsonNode group : copy.path("groups")) {
      group.withArrayProperty("rules").removeIf(rule -> !rule.path("alert").asText().equals(alert));
    }
    return copy;
  }

  private static JsonNode tests(String alert) throws IOException {
    ObjectNode root = Chart.YAML.createObjectNode();
    root.putArray("rule_files").add(alert + ".rules");
    root.put("evaluation_interval", "15s");
    ArrayNode tests = root.putArray("tests");
    ObjectNode test = Chart.YAML.createObjectNode();
    for (String line : Files.readAllLines(Path.of(CASES))) {
      if (line.startsWith("Mainstay")) {
        test = test(line.split(" ", 2)[0], line.endsWith(" fires"));
        if (line.startsWith(alert + " ")) {
          tests.add(test);
        }
      } else if (!line.isBlank() && !line.startsWith("#")) {
        int gap = line.indexOf("  ");
        ((ArrayNode) test.path("input_series"))
            .addObject()
            .put("series", line.substring(0, gap))
            .put("values", line.substring(gap).strip());
      }
    }
    return root;
  }

  private static ObjectNode test(String alert, boolean fires) {
    ObjectNode test = Chart.YAML.createObjectNode();
    test.put("name", alert + (fires ? " fires" : " is silent"));
    test.put("interval", "1m");
    test.putArray("input_series");
    ObjectNode expected = test.putArray("promql_expr_test").addObject();
    expected.put("expr", "count(ALERTS{alertname=\"%s\",alertstate=\"firing\"})".formatted(alert));
    expected.put("eval_time", alert.equals("MainstayResourcePaused") ? MUCH_LATER : LATER);
    ArrayNode samples = expected.putArray("exp_samples");
    if (fires) {
      samples.addObject().put("labels", "{}").put("value", 1);
    }
    return test;
  }
}
