package dev.mainstay.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values that users add are merged with the chart's own. */
class ChartMergeTest {
  private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

  @Test
  void operatorToleratesEveryTaintLikeItsDataPlane() {
    assertThat(Chart.podOf(Chart.render(Map.of())).path("tolerations"))
        .hasToString("[{\"operator\":\"Exists\"}]");
  }

  @Test
  void tolerationsAreAdded() {
    // When
    JsonNode pod = Chart.podOf(Chart.render(Map.of("operator.tolerations[0].key", "gpu")));

    // Then
    assertThat(pod.path("tolerations"))
        .hasToString("[{\"key\":\"gpu\"},{\"operator\":\"Exists\"}]");
  }

  @Test
  void taintsOfControlPlaneNodesAreAlwaysTolerated() {
    // Given
    Map<String, Object> values =
        Map.of("operator.tolerateAllTaints", false, "operator.tolerations[0].key", "gpu");

    // When
    JsonNode tolerations = Chart.podOf(Chart.render(values)).path("tolerations");

    // Then
    assertThat(tolerations.valueStream().map(t -> t.path("key").asText()))
        .containsExactly(
            "gpu",
            "node-role.kubernetes.io/control-plane",
            "node-role.kubernetes.io/etcd",
            "CriticalAddonsOnly",
            "node.kubernetes.io/not-ready");
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          VALUE,                                                               CONTROL PLANE ONLY
          nodeSelector.kubernetes\\.io/os,                                     true
          nodeSelector.kubernetes\\.io/arch,                                   true
          nodeSelector.role,                                                   false
          affinity.podAntiAffinity.%s[0].topologyKey,                          true
          affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].weight, true
          affinity.nodeAffinity.%s.nodeSelectorTerms[0].matchExpressions[0].key, false
          """)
  void operatorStaysOnControlPlaneUnlessValuesChooseItsNodes(String value, boolean stays) {
    // When
    JsonNode pod =
        Chart.podOf(Chart.render(Map.of("operator." + value.formatted(REQUIRED), "users-own")));

    // Then
    assertThat(pod.toString()).contains("users-own");
    assertThat(pod.path("affinity").toString().contains("node-role.kubernetes.io/control-plane"))
        .isEqualTo(stays);
  }

  /** The chart's own entry wins only where something depends on it. */
  @ParameterizedTest(name = "{0} {1} on {2}")
  @CsvSource(
      textBlock =
          """
          commonLabels,            app.kubernetes.io/instance, DaemonSet,      /metadata/labels, mine
          commonLabels,            app.kubernetes.io/name,     DaemonSet,      /metadata/labels, mainstay
          commonLabels,            mainstay.dev/component,     DaemonSet,      /metadata/labels, operator
          commonLabels,            grafana_dashboard,          ConfigMap,      /metadata/labels, 1
          commonAnnotations,       helm.sh/resource-policy,    FlowSchema,     /metadata/annotations, keep
          alerts.labels,           app.kubernetes.io/instance, PrometheusRule, /metadata/labels, mine
          monitors.labels,         app.kubernetes.io/instance, PodMonitor,     /metadata/labels, mine
          operator.podLabels,      app.kubernetes.io/name,     DaemonSet,      /spec/template/metadata/labels, mainstay
          operator.podAnnotations, kubectl.kubernetes.io/default-container, DaemonSet, /spec/template/metadata/annotations, mine
          """)
  void keyThatTheChartHasTooOccursOnce(
      String value, String key, String kind, String place, String expected) {
    // Given
    Map<String, Object> values = new HashMap<>();
    List.of("alerts", "monitors", "dashboards").forEach(v -> values.put(v + ".enabled", true));
    values.put("maintenance.enabled", false); // its ConfigMap is no dashboard
    values.put(value + "." + key.replace(".", "\\."), "mine");

    // When
    List<JsonNode> objects = Chart.ofKind(Chart.render(values), kind);

    // Then
    assertThat(objects).extracting(o -> o.at(place).path(key).textValue()).containsOnly(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "operator.nodeSelector",
        "operator.affinity",
        "operator.tolerations",
        "operator.podLabels",
        "operator.podAnnotations",
        "imagePullSecrets",
        "commonLabels",
        "commonAnnotations"
      })
  void nullIsTheSameAsEmpty(String value) {
    assertThat(Chart.render(Map.of(value, "null"))).isEqualTo(Chart.render(Map.of()));
  }
}
