package dev.mainstay.operator.runtime;

import static dev.mainstay.operator.runtime.OperatorLoop.CONFIG_MAPS;
import static dev.mainstay.operator.runtime.OperatorLoop.DAEMON_SETS;
import static dev.mainstay.operator.runtime.OperatorLoop.ENDPOINTS;
import static dev.mainstay.operator.runtime.OperatorLoop.PODS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.operator.training.Refusal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the operator writes for a ControlPlaneEndpoint, from the first object to the last. */
@Execution(CONCURRENT)
@Order(2) // the change of provider takes long
class EndpointLoopTest {
  private OperatorLoop loop;

  @BeforeEach
  void makeCluster(@TempDir Path folder) throws Exception {
    loop = new OperatorLoop(folder);
  }

  @AfterEach
  void stop() throws Exception {
    loop.close();
  }

  @Test
  void exactlyThePodsWithHostFoldersGetTheSeLinuxType() {
    // When
    loop.start(Map.of("MAINSTAY_SELINUX_TYPE", "spc_t"));

    // Then
    loop.eventually(() -> assertThat(loop.names(DAEMON_SETS)).hasSize(3));
    for (JsonNode daemonSet : loop.objects().list(DAEMON_SETS)) {
      assertThat(daemonSet.at("/spec/template/spec/securityContext/seLinuxOptions/type").asText())
          .isEqualTo(daemonSet.findValues("hostPath").isEmpty() ? "" : "spc_t");
    }
  }

  @Test
  void firstRollOutEndsReady() {
    // When
    loop.start();

    // Then
    loop.awaitCondition(ENDPOINTS, "Ready", "True RolledOut");
    assertThat(loop.conditions(ENDPOINTS))
        .containsEntry("Stalled", "False NotStalled")
        .containsEntry("Reconciling", "False NothingToDo")
        .containsEntry("HolderUnique", "True OneHolder");
    assertThat(loop.names(DAEMON_SETS))
        .containsExactly("mainstay-main-lb-a", "mainstay-main-lb-b", "mainstay-main-vip");
    assertThat(vrrpNodes()).containsExactly("", "cp-1", "cp-1 cp-2", "cp-1 cp-2 cp-3");
    assertThat(endpoint().at("/status/holder").asText()).isEqualTo("cp-1");
    assertThat(endpoint().at("/metadata/finalizers")).isEmpty();
    assertThat(loop.events()).contains("Normal ControlPlaneEndpoint RolledOut");
  }

  @Test
  void failoverHistoryIsKnownAfterRestartWithoutApiServer() {
    // Given
    loop.objects()
        .patch(
            ENDPOINTS,
            "main",
            """
            {"status": {"failover": {"total": 1, "history": [{
              "address": "192.0.2.100", "from": "cp-2", "to": "cp-1", "at": "2026-01-01T10:00:00Z",
              "outageMillis": 260, "outage": "260ms", "kind": "Failover", "cause": "NodeLost"}]}}}
            """);

    // When
    loop.start();

    // Then
    loop.eventually(
        () ->
            assertThat(loop.keptTargets().history("main"))
                .extracting(Failover::outageMillis)
                .containsExactly(260));
  }

  @ParameterizedTest(name = "of {0}")
  @ValueSource(strings = {"configmaps", "controlplaneendpoints"})
  void conflictIsNoFailure(String resources) {
    // Given
    Refusal conflict = loop.refuse(2, "PATCH", resources, 409);

    // When
    loop.start();

    // Then
    loop.eventually(() -> assertThat(conflict.refused()).isEqualTo(2));
    awaitWrites();
    assertThat(loop.versions(ENDPOINTS, "main"))
        .noneMatch(version -> version.toString().contains(Refusal.MESSAGE));
  }

  @Test
  void errorOfTheApiServerIsReportedAndTriedAgain() {
    // Given
    Refusal error = loop.refuse(Integer.MAX_VALUE, "PATCH", "daemonsets", 500);
    loop.start();
    loop.awaitCondition(ENDPOINTS, "Ready", "False ReconcileFailed");

    // When
    error.close();

    // Then
    awaitWrites();
  }

  @Test
  void deletionWithPolicyDeleteRemovesEverythingAndTheHolderLast() {
    // Given
    loop.objects().patch(ENDPOINTS, "main", "{\"spec\": {\"deletionPolicy\": \"Delete\"}}");
    loop.start();
    loop.awaitCondition(ENDPOINTS, "Ready", "True RolledOut");

    // When
    loop.objects().delete(ENDPOINTS, "main");

    // Then
    loop.eventually(() -> assertThat(loop.names(ENDPOINTS)).isEmpty());
    assertThat(loop.names(DAEMON_SETS)).isEmpty();
    assertThat(loop.names(CONFIG_MAPS)).isEmpty();
    assertThat(loop.names(PODS)).allMatch(name -> name.startsWith("mainstay-operator-"));
    assertThat(vrrpNodes()).endsWith("cp-1 cp-2 cp-3", "cp-1", "");
    assertThat(loop.events()).contains("Normal ControlPlaneEndpoint Removed");
  }

  @Test
  void deletionWithPolicyOrphanLeavesTheDataPlaneToTheNextResource() {
    // Given
    String manifest = endpoint().toString();
    loop.start();
    loop.awaitCondition(ENDPOINTS, "Ready", "True RolledOut");
    List<JsonNode> before = loop.dataPlane();

    // When
    loop.objects().delete(ENDPOINTS, "main");
    assertThat(loop.names(ENDPOINTS)).isEmpty();
    loop.objects().put(ENDPOINTS, manifest);

    // Then
    loop.awaitCondition(ENDPOINTS, "Ready", "True RolledOut");
    assertThat(loop.dataPlane()).isEqualTo(before);
  }

  @Test
  void providerCanBeChangedWhileTheAddressIsInUse() {
    // Given
    loop.start();
    loop.awaitCondition(ENDPOINTS, "Ready", "True RolledOut");

    // When
    changeProvider("KubeVip");

    // Then
    loop.eventually(() -> assertThat(containers()).containsExactly("agent"));
    loop.awaitCondition(ENDPOINTS, "Ready", "True RolledOut");
    assertThat(loop.names(DAEMON_SETS)).contains("mainstay-main-vip-0-eth0");
    assertThat(texts())
        .as("cp-1 has the address, and keeps it until kube-vip has it")
        .containsSubsequence("vvv", "vKv", "vKK", "kKK", "KKK");

    // When
    changeProvider("HAProxyKeepalived");

    // Then
    loop.eventually(() -> assertThat(texts()).endsWith("vvv"));
    loop.awaitCondition(ENDPOINTS, "Ready", "True RolledOut");
    assertThat(loop.names(DAEMON_SETS)).doesNotContain("mainstay-main-vip-0-eth0");
    assertThat(containers()).containsExactly("keepalived", "agent");
    assertThat(texts()).as("all wait before kube-vip ends").containsSubsequence("Kww", "www");
  }

  private void changeProvider(String provider) {
    loop.objects()
        .patch(ENDPOINTS, "main", "{\"spec\": {\"provider\": \"%s\"}}".formatted(provider));
  }

  /** Containers of the agent's pod. */
  private List<String> containers() {
    return loop.objects()
        .get(DAEMON_SETS, "mainstay-main-vip")
        .orElseThrow()
        .at("/spec/template/spec/containers")
        .valueStream()
        .map(container -> container.path("name").asText())
        .toList();
  }

  @Test
  void pausedResourceGetsAStatusAndNothingElse() {
    // Given
    loop.objects().patch(ENDPOINTS, "main", "{\"spec\": {\"paused\": true}}");
    List<JsonNode> before = loop.dataPlane();
    loop.start();
    loop.awaitCondition(ENDPOINTS, "Ready", "False PausedByUser");

    // When
    loop.objects().patch(ENDPOINTS, "main", "{\"spec\": {\"failover\": {\"preempt\": true}}}");

    // Then
    awaitObserved();
    assertThat(loop.conditions(ENDPOINTS)).containsEntry("Paused", "True PausedByUser");
    assertThat(loop.dataPlane()).isEqualTo(before);
  }

  @Test
  void refusedSpecStallsAndChangesNothing() {
    // Given
    loop.start();
    loop.awaitCondition(ENDPOINTS, "Ready", "True RolledOut");
    List<JsonNode> before = loop.dataPlane();

    // When
    loop.objects()
        .patch(ENDPOINTS, "main", "{\"spec\": {\"healthCheck\": {\"path\": \"/no/check\"}}}");

    // Then
    loop.awaitCondition(ENDPOINTS, "Stalled", "True MalformedField");
    assertThat(loop.conditions(ENDPOINTS)).containsEntry("Ready", "False MalformedField");
    assertThat(loop.dataPlane()).isEqualTo(before);
    assertThat(loop.events()).contains("Warning ControlPlaneEndpoint MalformedField");
  }

  private JsonNode endpoint() {
    return loop.objects().get(ENDPOINTS, "main").orElseThrow();
  }

  /** The first step of the roll-out is done, and the status does not speak of an error. */
  private void awaitWrites() {
    loop.eventually(
        () -> {
          assertThat(loop.names(DAEMON_SETS)).isNotEmpty();
          assertThat(loop.conditions(ENDPOINTS))
              .isNotEmpty()
              .doesNotContainValue("False ReconcileFailed");
        });
  }

  /** The status speaks of the newest spec. */
  private void awaitObserved() {
    loop.eventually(
        () ->
            assertThat(endpoint().at("/status/observedGeneration").asLong())
                .isEqualTo(endpoint().at("/metadata/generation").asLong()));
  }

  /**
   * After each change, the kind of each node's configuration: v for keepalived, w for one that
   * waits, K for kube-vip, k for a node that keeps the address until then.
   */
  private List<String> texts() {
    return loop.versions(CONFIG_MAPS, "mainstay-main-vip").stream()
        .map(
            map ->
                map.path("data")
                    .propertyStream()
                    .filter(entry -> entry.getKey().endsWith(".conf"))
                    .sorted(Map.Entry.comparingByKey())
                    .map(entry -> kind(entry.getValue().asText()))
                    .collect(Collectors.joining()))
        .toList();
  }

  private static String kind(String text) {
    if (text.contains("\nvrrp_instance ")) {
      return text.contains("\n# mainstay await") ? "w" : "v";
    }
    return text.contains("\n# mainstay keep") ? "k" : "K";
  }

  /** The nodes that have a configuration of keepalived, after each change. */
  private List<String> vrrpNodes() {
    List<String> all = new ArrayList<>();
    for (JsonNode map : loop.versions(CONFIG_MAPS, "mainstay-main-vip")) {
      String nodes =
          map.path("data").properties().stream()
              .map(Map.Entry::getKey)
              .filter(key -> key.endsWith(".conf"))
              .map(key -> key.replace(".conf", ""))
              .sorted()
              .collect(Collectors.joining(" "));
      if (all.isEmpty() || !all.getLast().equals(nodes)) {
        all.add(nodes);
      }
    }
    return all;
  }
}
