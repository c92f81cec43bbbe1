package dev.mainstay.e2e.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The Prometheus operator with the manifests of its module, and its Prometheus on the worker. */
record PrometheusOperator(KubeadmCluster cluster, LabNode worker) {
  /** Built by {@code bash e2e/lab/setup.sh prometheus-operator}. */
  static final String IMAGE = "mainstay/lab-prometheus-operator:dev";

  private static final String INSTALL =
      """
      ctr -n k8s.io images mount docker.io/IMAGE /mnt
      cp -r /mnt/usr/manifests /etc/lab/prometheus
      ctr -n k8s.io images unmount /mnt
      sed -i -e 's#quay.io/prometheus-operator/prometheus-[a-z-]*:v.*#IMAGE#' \\
        -e 's#^        image: IMAGE#&\\n        command: [operator]#' /etc/lab/prometheus/bundle.yaml
      kubectl apply --server-side -f /etc/lab/prometheus
      kubectl wait deployment/prometheus-operator --for=condition=Available --timeout=3m
      """
          .replace("IMAGE", IMAGE);

  void install() {
    cluster
        .exec(worker, Duration.ofMinutes(4), "sh", "-ec", INSTALL)
        .orThrow("installation of the Prometheus operator");
    cluster.apply(Checkout.read("e2e/src/test/resources/prometheus.yaml"));
  }

  /** Health, URL and last error of each target. */
  List<String> targets() {
    return get("targets?state=active")
        .path("activeTargets")
        .valueStream()
        .map(target -> line(target, "/health", "/scrapeUrl", "/lastError"))
        .toList();
  }

  /** Health, name and last error of each rule. */
  List<String> rules() {
    return get("rules")
        .path("groups")
        .valueStream()
        .flatMap(group -> group.path("rules").valueStream())
        .map(rule -> line(rule, "/health", "/name", "/lastError"))
        .toList();
  }

  /** State and name of each alert that is pending or firing. */
  List<String> alerts() {
    return get("alerts")
        .path("alerts")
        .valueStream()
        .map(alert -> line(alert, "/state", "/labels/alertname"))
        .toList();
  }

  List<String> values(String query) {
    return get("query?query=" + URLEncoder.encode(query, UTF_8))
        .path("result")
        .valueStream()
        .map(series -> line(series, "/value/1"))
        .toList();
  }

  private static String line(JsonNode object, String... fields) {
    return String.join(" ", Stream.of(fields).map(field -> object.at(field).asText()).toList());
  }

  private JsonNode get(String path) {
    return cluster
        .read("/api/v1/namespaces/default/pods/prometheus-lab-0:9090/proxy/api/v1/" + path)
        .json("Prometheus' " + path)
        .path("data");
  }
}
