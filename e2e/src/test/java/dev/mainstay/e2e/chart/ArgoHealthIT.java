package dev.mainstay.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.mainstay.e2e.lab.Checks;
import dev.mainstay.e2e.lab.RequiresDocker;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Argo CD shows for the statuses that the operator's own tests produce. */
@RequiresDocker
class ArgoHealthIT {
  private static final Path STATUSES = Path.of("../operator/golden/status/endpoint");

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "ready, Healthy",
    "one-node-is-dead, Degraded",
    "no-answer, Degraded",
    "paused, Suspended",
    "refused, Degraded",
    "rolling, Progressing"
  })
  void healthFollowsFromConditions(String status, String health) throws IOException {
    // Given
    ObjectNode object = Chart.YAML.createObjectNode();
    object.putObject("metadata").put("generation", 1);
    object.set("status", Chart.YAML.readTree(STATUSES.resolve(status + ".yaml").toFile()));

    // Then
    assertThat(Checks.argoHealth(script(), object.toString())).isEqualTo(health);
  }

  @ParameterizedTest(name = "{0}, worked before: {1}: {2}")
  @CsvSource({
    "Paused, true, Degraded",
    "Reconciling, true, Degraded",
    "Reconciling, false, Progressing"
  })
  void deadAddressIsDegradedUnlessItIsNew(String condition, boolean worked, String health)
      throws IOException {
    // Given
    String object =
        """
        {"metadata": {"generation": 1}, "status": {"observedGeneration": 1, %s "conditions": [
          {"type": "Available", "status": "False"}, {"type": "%s", "status": "True"}]}}"""
            .formatted(worked ? "\"failover\": {\"total\": 0}," : "", condition);

    // Then
    assertThat(Checks.argoHealth(script(), object)).isEqualTo(health);
  }

  /** A corrupted member is in no other condition. */
  @Test
  void etcdWithAlarmIsDegraded() throws IOException {
    assertThat(Checks.argoHealth(script(), etcd("True"))).isEqualTo("Healthy");
    assertThat(Checks.argoHealth(script(), etcd("False"))).isEqualTo("Degraded");
  }

  @ParameterizedTest(name = "Ready {0}, {1} {2}: {3}")
  @CsvSource({
    "True, FaultTolerant, False, Healthy",
    "False, Reconciling, True, Progressing",
    "False, Stalled, True, Degraded",
    "False, Available, False, Degraded"
  })
  void poolNeedsNoBackupToBeHealthy(String ready, String type, String status, String health)
      throws IOException {
    // Given
    String object =
        """
        {"kind": "AddressPool", "metadata": {"generation": 1}, "status": {"observedGeneration": 1,
          "conditions": [{"type": "Ready", "status": "%s"}, {"type": "%s", "status": "%s"}]}}"""
            .formatted(ready, type, status);

    // Then
    assertThat(Checks.argoHealth(script(), object)).isEqualTo(health);
  }

  private static String etcd(String alarmsClear) {
    return """
    {"metadata": {"generation": 1}, "status": {"observedGeneration": 1, "conditions": [
      {"type": "Ready", "status": "True"}, {"type": "FaultTolerant", "status": "True"},
      {"type": "AlarmsClear", "status": "%s"}]}}"""
        .formatted(alarmsClear);
  }

  private static String script() throws IOException {
    Map<String, Map<String, String>> config =
        Serialization.unmarshal(
            Files.readString(Path.of("../gitops/argo-cd/health.yaml")), new TypeReference<>() {});
    Collection<String> scripts = config.getOrDefault("data", Map.of()).values();
    assertThat(scripts).hasSize(3);
    assertThat(Set.copyOf(scripts)).as("the same for all kinds").hasSize(1);
    return scripts.iterator().next();
  }

  @Test
  void failingProtectionIsDegradedAlsoDuringAPause() throws IOException {
    // Given
    String object =
        """
        {"metadata": {"generation": 1}, "status": {"observedGeneration": 1, "conditions": [
          {"type": "Ready", "status": "False", "reason": "BackupsFailing"},
          {"type": "Paused", "status": "True"}]}}""";

    // Then
    assertThat(Checks.argoHealth(script(), object)).isEqualTo("Degraded");
  }
}
