package dev.mainstay.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the DaemonSet of the operator. */
class ChartOperatorTest {
  @Test
  void mountsNothingFromHostWithoutEtcdCertificates() {
    // When
    JsonNode pod = Chart.podOf(Chart.render(Map.of("etcd.certificates.enabled", false)));

    // Then
    assertThat(pod.has("initContainers")).isFalse();
    assertThat(pod.path("volumes").valueStream()).noneMatch(v -> v.has("hostPath"));
  }

  @Test
  void hostFilesAndTokenAreMountedInDifferentContainers() {
    // When
    JsonNode pod = Chart.podOf(Chart.render(Map.of()));

    // Then
    JsonNode sidecar = pod.at("/initContainers/0");
    JsonNode operator = pod.at("/containers/0");
    assertThat(mounts(sidecar))
        .containsExactly("host-etcd ro", "host-k3s ro", "host-rke2 ro", "etcd rw");
    assertThat(mounts(operator))
        .containsExactly("api-access ro", "state rw", "tmp rw", "etcd ro", "recovery-report ro");
    assertThat(pod.path("automountServiceAccountToken").asBoolean(true)).isFalse();
    for (JsonNode container : List.of(sidecar, operator)) {
      JsonNode context = container.path("securityContext");
      assertThat(context.path("readOnlyRootFilesystem").asBoolean()).isTrue();
      assertThat(context.path("allowPrivilegeEscalation").asBoolean(true)).isFalse();
    }
    assertThat(capabilities(operator)).isEqualTo("{\"drop\":[\"ALL\"]}");
    assertThat(capabilities(sidecar)).isEqualTo("{\"drop\":[\"ALL\"],\"add\":[\"DAC_OVERRIDE\"]}");
    assertThat(operator.at("/securityContext/runAsUser").isMissingNode()).isTrue();
    assertThat(pod.at("/securityContext/runAsNonRoot").asBoolean()).isTrue();
  }

  @Test
  void hostWithStrictRulesCanDoWithoutTheExtras() {
    // Given
    Map<String, Object> values =
        Map.of(
            "etcd.certificates.anyOwner",
            false,
            "etcd.certificates.search",
            false,
            "etcd.recoveryFile",
            false);

    // When
    JsonNode pod = Chart.podOf(Chart.render(values));

    // Then
    assertThat(pod.path("initContainers")).hasSize(1);
    assertThat(capabilities(pod.at("/initContainers/0"))).isEqualTo("{\"drop\":[\"ALL\"]}");
    assertThat(hostPaths(pod)).containsExactly("/etc/kubernetes/pki/etcd");
  }

  @Test
  void seLinuxTypeIsForThisPodAndThoseThatTheOperatorMakes() {
    // When
    JsonNode pod =
        Chart.podOf(Chart.render(Map.of("seLinuxType", "spc_t", "backup.enabled", true)));

    // Then
    assertThat(pod.at("/securityContext/seLinuxOptions/type").asText()).isEqualTo("spc_t");
    var environment = Chart.environment(pod.at("/containers/0"));
    assertThat(environment).containsEntry("MAINSTAY_SELINUX_TYPE", "spc_t");
    assertThat(environment.get("MAINSTAY_BACKUP")).contains("\"seLinuxType\":\"spc_t\"");
    assertThat(Chart.podOf(Chart.render(Map.of("backup.enabled", true))).toString())
        .doesNotContain("seLinuxOptions", "SELINUX", "seLinuxType\\\"");
  }

  /** Talos can create folders only below these two. */
  @Test
  void foldersOfTheHostCanBeCreatedWithReadOnlyRoot() {
    // When
    JsonNode pod = Chart.podOf(Chart.render(Map.of()));

    // Then
    assertThat(hostPaths(pod))
        .hasSize(5)
        .allMatch(path -> path.matches("/(var/lib|etc/kubernetes)/.+|/usr"));
    assertThat(pod.findValues("hostPath")).map(JsonNode::toString).contains("{\"path\":\"/usr\"}");
  }

  @Test
  void namedFolderIsTheOnlyOneAndFilesMayHaveTheNodesName() {
    // Given
    Map<String, Object> values =
        Map.of(
            "etcd.certificates.hostPath", "/etc/ssl/etcd/ssl",
            "etcd.certificates.key", "node-$(NODE_NAME)-key.pem");

    // When
    JsonNode sidecar = Chart.podOf(Chart.render(values)).at("/initContainers/0");

    // Then: the kubelet replaces only variables that come earlier
    assertThat(sidecar.at("/env/0/name").asText()).isEqualTo("NODE_NAME");
    assertThat(Chart.environment(sidecar))
        .containsEntry("FROM", "/host/etc/ssl/etcd/ssl")
        .containsEntry("KEY", "node-$(NODE_NAME)-key.pem")
        .doesNotContainKey("ALSO");
    assertThat(sidecar.findValuesAsText("mountPath"))
        .containsExactly("/host/etc/ssl/etcd/ssl", "/run/mainstay/etcd");
  }

  @Test
  void emptyValuesMeanTheirDefaults() {
    // Given
    Map<String, Object> values =
        Map.of(
            "etcd.certificates.anyOwner",
            "null",
            "etcd.certificates.search",
            "null",
            "etcd.recoveryFile",
            "null");

    // When
    JsonNode pod = Chart.podOf(Chart.render(values));

    // Then
    assertThat(pod).isEqualTo(Chart.podOf(Chart.render(Map.of())));
  }

  @Test
  void externalEtcdSecretsAreMountedAsOptional() {
    // When
    JsonNode pod = Chart.podOf(Chart.render(Map.of("etcd.secrets[0]", "etcd-client")));

    // Then
    assertThat(mounts(pod.at("/containers/0"))).contains("etcd-secret-0 ro");
    assertThat(mounts(pod.at("/initContainers/0"))).doesNotContain("etcd-secret-0 ro");
    assertThat(pod.at("/containers/0/volumeMounts").toString())
        .contains("/run/mainstay/etcd-secrets/etcd-client");
    assertThat(pod.path("volumes").valueStream().map(v -> v.path("secret")))
        .anySatisfy(
            secret -> {
              assertThat(secret.path("secretName").asText()).isEqualTo("etcd-client");
              assertThat(secret.path("optional").asBoolean()).isTrue();
            });
  }

  /**
   * The pod of a dead node stays "terminating" and counts as unavailable. If only one pod could be
   * unavailable, the roll-out would stop there.
   */
  @Test
  void operatorCanBeUpgradedWhileANodeIsDown() {
    // When
    JsonNode daemonSet = Chart.one(Chart.render(Map.of()), "DaemonSet");

    // Then
    assertThat(daemonSet.at("/spec/updateStrategy").toString())
        .isEqualTo("{\"type\":\"RollingUpdate\",\"rollingUpdate\":{\"maxUnavailable\":2}}");
    assertThat(daemonSet.at("/spec/template/metadata/labels"))
        .isEqualTo(daemonSet.at("/spec/selector/matchLabels"));
  }

  /** The value of the label is empty with kubeadm, and "true" with k3s and RKE2. */
  @Test
  void operatorRunsOnAllNodesWithControlPlaneLabel() {
    // When
    JsonNode pod = Chart.podOf(Chart.render(Map.of()));

    // Then
    assertThat(
            pod.at(
                    "/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution"
                        + "/nodeSelectorTerms")
                .toString())
        .isEqualTo(
            """
            [{"matchExpressions":[{"key":"node-role.kubernetes.io/control-plane","operator":"Exists"}]}]\
            """);
    assertThat(pod.has("nodeSelector")).isFalse();
  }

  @Test
  void nodeSelectorReplacesControlPlaneLabel() {
    // When
    JsonNode pod = Chart.podOf(Chart.render(Map.of("operator.nodeSelector.role", "cp")));

    // Then
    assertThat(pod.path("nodeSelector").toString()).isEqualTo("{\"role\":\"cp\"}");
    assertThat(pod.has("affinity")).isFalse();
  }

  @Test
  void affinityReplacesTheDefault() {
    // Given
    String term = "operator.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0]";

    // When
    JsonNode affinity =
        Chart.podOf(Chart.render(Map.of(term + ".topologyKey", "rack"))).path("affinity");

    // Then
    assertThat(affinity.findValuesAsText("topologyKey")).containsExactly("rack");
    assertThat(affinity.has("nodeAffinity")).isFalse();
  }

  @Test
  void operatorIsToldThePortOfTheApiServers() {
    // When
    List<JsonNode> objects = Chart.render(Map.of("operator.apiServerPort", 7443));

    // Then
    assertThat(Chart.environment(Chart.podOf(objects).at("/containers/0")))
        .containsEntry("MAINSTAY_API_PORT", "7443");
  }

  @Test
  void configuredPortIsUsedEverywhere() {
    // Given
    Map<String, Object> values = Map.of("operator.port", 9600, "alerts.enabled", true);

    // When
    List<JsonNode> objects = Chart.render(values);

    // Then
    JsonNode operator = Chart.podOf(objects).at("/containers/0");
    assertThat(operator.path("ports").toString())
        .isEqualTo("[{\"name\":\"http\",\"containerPort\":9600}]");
    assertThat(Chart.environment(operator)).containsEntry("MAINSTAY_HTTP_PORT", "9600");
    for (String probe : List.of("livenessProbe", "readinessProbe", "startupProbe")) {
      assertThat(operator.path(probe).at("/httpGet/port").asText()).isEqualTo("http");
      assertThat(operator.path(probe).at("/httpGet/host").asText()).isEqualTo("127.0.0.1");
    }
    assertThat(Chart.one(objects, "PrometheusRule").toString())
        .contains("127.0.0.1:9600", "port 9600")
        .doesNotContain("9430");
  }

  @Test
  void operatorGetsAllowedRepositories() {
    // When
    JsonNode pod =
        Chart.podOf(
            Chart.render(
                Map.of("dataplane.image.allowedRepositories[0]", "registry.example.com/dp")));

    // Then
    assertThat(Chart.environment(pod.at("/containers/0")))
        .containsEntry("MAINSTAY_DATAPLANE_REPOSITORIES", "registry.example.com/dp");
  }

  private static String capabilities(JsonNode container) {
    return container.at("/securityContext/capabilities").toString();
  }

  private static List<String> hostPaths(JsonNode pod) {
    return pod.findValues("hostPath").stream().map(host -> host.path("path").asText()).toList();
  }

  private static List<String> mounts(JsonNode container) {
    return container
        .path("volumeMounts")
        .valueStream()
        .map(m -> m.path("name").asText() + (m.path("readOnly").asBoolean() ? " ro" : " rw"))
        .toList();
  }
}
