package dev.mainstay.operator.runtime;

import static dev.mainstay.operator.runtime.OperatorLoop.TOPOLOGIES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.operator.training.Refusal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the operator writes for an EtcdTopology with three members. */
@Execution(CONCURRENT)
class EtcdLoopTest {
  private static final String HEALTHY = "Normal EtcdTopology Healthy";

  private OperatorLoop loop;

  @BeforeEach
  void makeCluster(@TempDir Path folder) throws Exception {
    loop = new OperatorLoop(folder);
  }

  @AfterEach
  void stop() throws Exception {
    loop.close();
  }

  @ParameterizedTest(name = "after {0}")
  @ValueSource(ints = {409, 500})
  void refusedStatusIsWrittenLater(int error) {
    // Given
    Refusal refusal = loop.refuse(Integer.MAX_VALUE, "PATCH", "etcdtopologies", error);
    loop.start();
    loop.eventually(() -> assertThat(refusal.refused()).isPositive());

    // When
    refusal.close();

    // Then
    loop.awaitCondition(TOPOLOGIES, "FaultTolerant", "True ToleranceSufficient");
    assertThat(loop.conditions(TOPOLOGIES)).containsEntry("Ready", "True Healthy");
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "2, 1"})
  void repeatedFailureShowsOnTheResourceUntilAReconcileSucceeds(int failures, int reports) {
    // Given
    var _ = loop.refuse(failures, "PATCH", "etcdtopologies", 403);

    // When
    loop.start();

    // Then
    loop.awaitCondition(TOPOLOGIES, "Ready", "True Healthy");
    assertThat(loop.versions(TOPOLOGIES, "main"))
        .filteredOn(version -> version.toString().contains(Refusal.MESSAGE))
        .hasSize(reports)
        .allSatisfy(
            v ->
                assertThat(OperatorLoop.conditions(v))
                    .containsEntry("Ready", "False ReconcileFailed"));
    assertThat(loop.conditions(TOPOLOGIES).toString()).doesNotContain("ReconcileFailed");
  }

  @Test
  void reportOfTheRecoverySidecarReachesTheResource(@TempDir Path sidecar) throws Exception {
    // Given
    Path report = Files.writeString(sidecar.resolve("problem"), "Permission denied\n");

    // When
    loop.start(Map.of("MAINSTAY_RECOVERY_REPORT", report.toString()));

    // Then
    loop.eventually(
        () -> assertThat(loop.events()).contains("Warning EtcdTopology RecoveryFileNotWritten"));
    assertThat(loop.versions(TOPOLOGIES, "main").toString()).contains("reports: Permission denied");
  }

  @Test
  void mistypedAnnotationIsAnEventOnBothResources() {
    // Given
    String mistake = "{\"metadata\": {\"annotations\": {\"mainstay.dev/back-up\": \"1\"}}}";
    loop.objects().patch(TOPOLOGIES, "main", mistake);
    loop.objects().patch(OperatorLoop.ENDPOINTS, "main", mistake);

    // When
    loop.start();

    // Then
    loop.eventually(
        () ->
            assertThat(loop.events())
                .contains(
                    "Warning EtcdTopology UnknownAnnotation",
                    "Warning ControlPlaneEndpoint UnknownAnnotation"));
  }

  @Test
  void newStateIsAnEvent() {
    // When
    loop.start();

    // Then
    loop.eventually(() -> assertThat(loop.events()).contains(HEALTHY));
  }

  @Test
  void secondResourceIsStalledUntilTheOtherIsRemoved() {
    // Given
    JsonNode spec = loop.objects().get(TOPOLOGIES, "main").orElseThrow().path("spec");
    loop.objects()
        .put(
            TOPOLOGIES,
            """
      {"apiVersion": "mainstay.dev/v1alpha1", "kind": "EtcdTopology", "metadata": {"name": "second"},
       "spec": %s, "status": {"observedGeneration": -1}}"""
                .formatted(spec));
    loop.start();
    loop.eventually(
        () -> assertThat(second()).containsEntry("Stalled", "True AnotherTopologyActive"));

    // When
    loop.objects().delete(TOPOLOGIES, "main");

    // Then
    loop.eventually(
        () ->
            assertThat(second())
                .containsEntry("Stalled", "False NotStalled")
                .containsEntry("Ready", "True Healthy"));
  }

  private Map<String, String> second() {
    return OperatorLoop.conditions(loop.objects().get(TOPOLOGIES, "second").orElseThrow());
  }

  /** The Event would follow the status, so the test waits for another resource's Event. */
  @Test
  void pausedTopologyHasNoEvents() {
    // Given
    loop.objects().patch(TOPOLOGIES, "main", "{\"spec\": {\"paused\": true}}");

    // When
    loop.start();

    // Then
    loop.awaitCondition(TOPOLOGIES, "FaultTolerant", "True ToleranceSufficient");
    loop.eventually(
        () ->
            assertThat(loop.events()).anyMatch(event -> event.contains(" ControlPlaneEndpoint ")));
    assertThat(loop.events()).doesNotContain(HEALTHY);
  }
}
