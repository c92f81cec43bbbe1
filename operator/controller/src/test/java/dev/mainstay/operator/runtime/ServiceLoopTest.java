package dev.mainstay.operator.runtime;

import static dev.mainstay.operator.runtime.OperatorLoop.CONFIG_MAPS;
import static dev.mainstay.operator.runtime.OperatorLoop.ENDPOINTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.operator.training.Refusal;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/**
 * What the operator writes for {@code spec.kubernetesService}. The endpoint has port 8443. The
 * tests write what an API server's endpoint reconciler would; {@code KubernetesServiceE2E} has a
 * real one.
 */
@Execution(CONCURRENT)
class ServiceLoopTest {
  private static final String SLICES =
      "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices";
  private static final String OLD_ENDPOINTS = "/api/v1/namespaces/default/endpoints";
  private static final String CONDITION = "ServiceUsesEndpoint";
  private static final String VIRTUAL_IP = "127.0.0.9 8443";

  private OperatorLoop loop;
  private int apiPort;

  @BeforeEach
  void makeCluster(@TempDir Path folder) throws Exception {
    loop = new OperatorLoop(folder);
    apiPort = slice().at("/ports/0/port").asInt();
    loop.objects()
        .put(
            "/api/v1/namespaces/default/services",
            """
            {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "kubernetes"},
             "spec": {"ports": [{"name": "https", "port": 443, "targetPort": %d}]}}"""
                .formatted(apiPort));
  }

  @AfterEach
  void stop() throws Exception {
    loop.close();
  }

  @Test
  void withoutTheFieldAnEmptySliceIsNeitherWrittenNorAnError() {
    // Given
    lastApiServerStops();
    JsonNode before = slice();

    // When
    loop.start();

    // Then
    loop.awaitCondition(ENDPOINTS, "Ready", "True RolledOut");
    assertThat(loop.conditions(ENDPOINTS)).containsEntry(CONDITION, "False NotRequested");
    assertThat(loop.objects().list(SLICES)).containsExactly(before.deepCopy());
    assertThat(loop.names(CONFIG_MAPS)).doesNotContain("mainstay-kubernetes-service");
  }

  @Test
  void foreignSliceWithTheLabelOfTheServiceIsIgnored() {
    // Given
    lastApiServerStops();
    loop.objects()
        .put(
            SLICES,
            """
            {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice",
             "metadata": {"name": "a", "labels": {"kubernetes.io/service-name": "kubernetes"}},
             "addressType": "IPv4", "endpoints": [], "ports": [{"name": "https", "port": 6444}]}""");

    // When
    loop.start();

    // Then
    loop.eventually(this::assertBackendsHaveApiPort);
  }

  @Test
  void apiServerThatWritesIsReportedAndVirtualIpIsThereBeforeItStops() {
    // Given
    apiServerWrites(apiPort);
    change("\"kubernetesService\": \"VirtualIP\"");
    loop.start();
    loop.eventually(() -> assertThat(slice().at("/metadata/labels")).hasSize(2));
    apiServerWrites(apiPort);
    loop.awaitCondition(ENDPOINTS, "Stalled", "True APIServerWritesService");
    List<String> whileItWrites = destinations("kubernetes");
    List<String> bridge = destinations("kubernetes-mainstay");

    // When
    lastApiServerStops();

    // Then
    new User(loop).skipQuietTime();
    assertThat(whileItWrites).doesNotContain(VIRTUAL_IP);
    assertThat(bridge).containsExactly(VIRTUAL_IP);
    assertThat(loop.names(SLICES)).containsExactly("kubernetes");
    assertThat(destination(slice())).isEqualTo(VIRTUAL_IP);
    assertThat(loop.objects().get(OLD_ENDPOINTS, "kubernetes").orElseThrow().toString())
        .contains("\"ip\":\"127.0.0.9\"", "\"port\":8443", "skip-mirror");
    assertBackendsHaveApiPort();
  }

  @Test
  void operatorThatStartsWithEmptySliceWritesApiServersUntilVirtualIpAnswers() {
    // Given
    lastApiServerStops();
    change("\"kubernetesService\": \"VirtualIP\"");

    // When
    loop.start();

    // Then
    loop.eventually(
        () -> assertThat(destinations("kubernetes")).endsWith(apiServers(), VIRTUAL_IP));
    assertBackendsHaveApiPort();
  }

  @Test
  void failedReadDoesNotCallTheServiceBroken() {
    // Given
    startServing("Orphan");

    // When
    loop.refuse(Integer.MAX_VALUE, "GET", "endpoints", 422);
    change("\"paused\": true");

    // Then
    loop.awaitCondition(ENDPOINTS, CONDITION, "Unknown NotObserved");
    assertThat(destination(slice())).isEqualTo(VIRTUAL_IP);
  }

  @Test
  void switchingOffHandsBackAndCorrectsThePortThatAnApiServerKeeps() {
    // Given
    startServing("Orphan");

    // When
    change("\"kubernetesService\": null");

    // Then
    loop.awaitCondition(ENDPOINTS, CONDITION, "False ServiceHandedBack");
    assertThat(destination(slice())).isEqualTo(apiServers());

    // When
    apiServerWrites(8443);
    change("\"kubernetesService\": \"APIServers\"");

    // Then
    loop.eventually(() -> assertThat(destination(slice())).endsWith(" " + apiPort));
    assertBackendsHaveApiPort();
  }

  @Test
  void removalWaitsUntilTheApiServersAreWrittenBack() {
    // Given
    startServing("Delete");
    JsonNode vrrp = loop.objects().get(CONFIG_MAPS, "mainstay-main-vip").orElseThrow();
    Refusal noRights = loop.refuse(Integer.MAX_VALUE, "PATCH", "endpointslices", 403);
    loop.objects().delete(ENDPOINTS, "main");
    loop.eventually(() -> assertThat(noRights.refused()).isGreaterThan(7));
    JsonNode vrrpMeanwhile = loop.objects().get(CONFIG_MAPS, "mainstay-main-vip").orElseThrow();

    // When
    noRights.close();

    // Then
    loop.eventually(() -> assertThat(loop.names(ENDPOINTS)).isEmpty());
    assertThat(vrrpMeanwhile).isEqualTo(vrrp);
    assertThat(destination(slice())).isEqualTo(apiServers());
    assertThat(loop.names(CONFIG_MAPS)).isEmpty();
  }

  @Test
  void rollOutWaitsWhilePodsAreSentToAnAddressThatLeftTheSpec() {
    // Given
    earlierOperatorWrote("127.0.0.8");
    change("\"kubernetesService\": \"VirtualIP\"");
    Refusal error = loop.refuse(Integer.MAX_VALUE, "PATCH", "endpointslices", 422);
    loop.start();
    loop.eventually(() -> assertThat(error.refused()).isGreaterThan(2));
    List<String> meanwhile = loop.names(OperatorLoop.DAEMON_SETS);

    // When
    error.close();

    // Then
    loop.eventually(() -> assertThat(loop.names(OperatorLoop.DAEMON_SETS)).isNotEmpty());
    assertThat(meanwhile).isEmpty();
    assertThat(destinations("kubernetes")).containsSequence("127.0.0.8 8443", apiServers());
  }

  @Test
  void orphanLeavesTheServiceAlsoWhenAnotherResourceComes() {
    // Given
    startServing("Orphan");
    JsonNode before = slice();

    // When
    loop.objects().delete(ENDPOINTS, "main");
    createSecond("APIServers");

    // Then
    awaitSecond("False NotRequested");
    assertThat(slice()).isEqualTo(before);
  }

  @Test
  void onlyTheOldestResourceIsServed() {
    // Given
    startServing("Orphan");

    // When
    createSecond("VirtualIP");

    // Then
    awaitSecond("False ServiceTaken");
    assertThat(destination(slice())).isEqualTo(VIRTUAL_IP);
  }

  @Test
  void missingRightsAreReportedWithTheChartValueAndTheDataPlaneRuns() {
    // Given
    loop.refuse(Integer.MAX_VALUE, "GET", "endpoints", 403);
    change("\"kubernetesService\": \"VirtualIP\"");

    // When
    loop.start();

    // Then
    loop.awaitCondition(ENDPOINTS, "Stalled", "True ServiceWriteForbidden");
    assertThat(loop.conditions(ENDPOINTS)).containsEntry("HolderUnique", "True OneHolder");
    assertThat(loop.names(OperatorLoop.DAEMON_SETS)).hasSize(3);
    assertThat(loop.objects().get(ENDPOINTS, "main").orElseThrow().toString())
        .contains("--set kubernetesService.enabled=true");
  }

  @Test
  void pausedResourceDoesNotWriteTheService() {
    // Given
    lastApiServerStops();
    change("\"kubernetesService\": \"VirtualIP\", \"paused\": true");

    // When
    loop.start();

    // Then
    loop.awaitCondition(ENDPOINTS, CONDITION, "False PausedByUser");
    assertThat(slice().path("endpoints")).isEmpty();
  }

  /** The operator starts with a slice that an earlier one wrote, and without the stored port. */
  private void startServing(String deletionPolicy) {
    earlierOperatorWrote("127.0.0.9");
    change("\"kubernetesService\": \"VirtualIP\", \"deletionPolicy\": \"" + deletionPolicy + "\"");
    loop.start();
    loop.awaitCondition(ENDPOINTS, "Ready", "True RolledOut");
  }

  private void earlierOperatorWrote(String virtualIp) {
    loop.objects()
        .patch(
            SLICES,
            "kubernetes",
            """
            {"metadata": {"labels": {"mainstay.dev/endpoint": "main"},
                          "annotations": {"mainstay.dev/addresses": "%1$s"}},
             "endpoints": [{"addresses": ["%1$s"]}], "ports": [{"port": 8443}]}"""
                .formatted(virtualIp));
  }

  private void createSecond(String kubernetesService) {
    loop.objects()
        .put(
            ENDPOINTS,
            """
            {"apiVersion": "mainstay.dev/v1alpha1", "kind": "ControlPlaneEndpoint", "metadata": {"name": "second"},
             "spec": {"virtualIPs": [{"address": "127.0.0.10"}], "port": 8444, "kubernetesService": "%s"}}"""
                .formatted(kubernetesService));
  }

  private void awaitSecond(String wanted) {
    loop.eventually(
        () ->
            assertThat(
                    OperatorLoop.conditions(loop.objects().get(ENDPOINTS, "second").orElseThrow()))
                .containsEntry(CONDITION, wanted));
  }

  private void assertBackendsHaveApiPort() {
    assertThat(loop.objects().list(CONFIG_MAPS).toString())
        .contains("server cp-1 127.0.0.1 " + apiPort)
        .doesNotContain("127.0.0.1 8443");
  }

  private void change(String fields) {
    loop.objects().patch(ENDPOINTS, "main", "{\"spec\": {" + fields + "}}");
  }

  private void apiServerWrites(int port) {
    putSlice("[{\"addresses\": [\"127.0.0.1\"]}]", "[{\"port\": " + port + "}]");
  }

  private void lastApiServerStops() {
    putSlice("null", "null");
  }

  private void putSlice(String endpoints, String ports) {
    loop.objects()
        .put(
            SLICES,
            """
            {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice", "addressType": "IPv4",
             "metadata": {"name": "kubernetes", "labels": {"kubernetes.io/service-name": "kubernetes"}},
             "endpoints": %s, "ports": %s}"""
                .formatted(endpoints, ports));
  }

  private String apiServers() {
    return "127.0.0.1 127.0.0.2 127.0.0.3 " + apiPort;
  }

  private JsonNode slice() {
    return loop.objects().get(SLICES, "kubernetes").orElseThrow();
  }

  private List<String> destinations(String slice) {
    return loop.versions(SLICES, slice).stream().map(ServiceLoopTest::destination).toList();
  }

  private static String destination(JsonNode slice) {
    return slice
        .path("endpoints")
        .valueStream()
        .map(endpoint -> endpoint.at("/addresses/0").asText())
        .collect(Collectors.joining(" ", "", " " + slice.at("/ports/0/port").asText()));
  }
}
