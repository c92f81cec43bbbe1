package dev.mainstay.e2e.reports;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.chart.Chart;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Prometheus;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real Prometheus reads the metrics as the chart's PodMonitors say. */
@RequiresDocker
@Tag("whole")
class DashboardsE2E {
  private static final Map<String, Object> ON =
      Map.of("monitors.enabled", true, "monitors.interval", "5s", "dashboards.enabled", true);

  /** Named ports of the pods. Prometheus' own discovery needs access to the cluster. */
  private static final Map<String, Integer> PORTS = Map.of("http", 9430, "status", 9444);

  /** Later tests expect a cluster without backups. */
  @AfterEach
  void removeCluster() {
    SharedCluster.remove();
  }

  @Test
  void everyQueryOfTheDashboardsReturnsData() throws IOException {
    // Given
    Mainstay mainstay = SharedCluster.settled();
    KubeadmCluster cluster = mainstay.cluster();
    new BackupGuide(mainstay).awaitIdle();
    List<JsonNode> objects = Chart.render(ON);
    try (Prometheus prometheus =
        cluster.prometheus(cluster.virtualIp(6), configuration(cluster, objects))) {
      LabNode holder = mainstay.holder();

      // When
      cluster.faults().killNode(holder);
      Waiting.sleep(Duration.ofSeconds(20));
      cluster.faults().startNode(holder);
      cluster.awaitReady(holder);
      mainstay.awaitSettled(3, 1, LONG);

      // Then
      Waiting.until(
          "Prometheus can read all pages",
          Duration.ofMinutes(1),
          Duration.ofSeconds(2),
          () -> prometheus.scrapeErrors().stream().peek(System.out::println).findAny().isEmpty());
      List<String> queries = queries(objects);
      assertThat(queries).hasSizeGreaterThan(20);
      for (String query : queries) {
        Waiting.until(
            "there is data for " + query,
            Duration.ofMinutes(2),
            Duration.ofSeconds(2),
            () -> prometheus.hasData(query));
      }
    }
  }

  private static List<String> queries(List<JsonNode> objects) throws IOException {
    List<String> queries = new ArrayList<>();
    for (JsonNode map : Chart.ofKind(objects, "ConfigMap")) {
      if (!map.at("/metadata/labels").has("grafana_dashboard")) {
        continue;
      }
      for (JsonNode text : map.path("data")) {
        new ObjectMapper()
            .readTree(text.asText())
            .path("panels")
            .valueStream()
            .flatMap(panel -> panel.path("targets").valueStream())
            .map(target -> target.path("expr").asText())
            .map(query -> query.replace("$endpoint", "main").replace("$topology", "main"))
            .forEach(queries::add);
      }
    }
    return queries;
  }

  /**
   * What the Prometheus operator makes of the PodMonitors, for fixed targets. It sets the labels
   * job and endpoint before the relabelings.
   */
  private static String configuration(KubeadmCluster cluster, List<JsonNode> objects) {
    String token =
        cluster
            .kubectl(
                "get",
                "secret",
                "mainstay-status-token",
                "-n",
                Mainstay.NAMESPACE,
                "-o",
                "go-template={{.data.token | base64decode}}")
            .orThrow("reading the status token");
    List<Map<String, Object>> jobs = new ArrayList<>();
    for (JsonNode monitor : Chart.ofKind(objects, "PodMonitor")) {
      String name = monitor.at("/metadata/name").asText();
      for (JsonNode page : monitor.at("/spec/podMetricsEndpoints")) {
        String port = page.path("port").asText();
        List<Map<String, Object>> targets = new ArrayList<>();
        for (LabNode node : cluster.controlPlaneNodes()) {
          Map<String, Object> labels = new TreeMap<>();
          labels.put("job", Mainstay.NAMESPACE + "/" + name);
          labels.put("endpoint", port);
          labels.put("__meta_kubernetes_pod_node_name", node.name());
          monitor
              .at("/spec/podTargetLabels")
              .forEach(label -> labels.put(label.asText().replaceAll("[^a-z]", "_"), "main"));
          targets.add(
              Map.of("targets", List.of(node.address() + ":" + PORTS.get(port)), "labels", labels));
        }
        jobs.add(
            Map.of(
                "job_name",
                "job-" + jobs.size(),
                "metrics_path",
                page.path("path").asText(),
                "scrape_interval",
                page.path("interval").asText(),
                "authorization",
                Map.of("type", page.at("/authorization/type").asText(), "credentials", token),
                "static_configs",
                targets,
                "relabel_configs",
                page.path("relabelings").valueStream().map(DashboardsE2E::relabeling).toList()));
      }
    }
    return Serialization.asYaml(Map.of("scrape_configs", jobs));
  }

  /** A PodMonitor writes the names of the fields in another way than Prometheus. */
  private static Map<String, Object> relabeling(JsonNode rule) {
    Map<String, Object> fields = new TreeMap<>();
    rule.properties()
        .forEach(
            field ->
                fields.put(
                    field.getKey().replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT),
                    field.getValue()));
    return fields;
  }
}
