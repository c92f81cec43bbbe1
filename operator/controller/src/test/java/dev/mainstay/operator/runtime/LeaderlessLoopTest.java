package dev.mainstay.operator.runtime;

import static dev.mainstay.operator.runtime.OperatorLoop.ENDPOINTS;
import static dev.mainstay.operator.runtime.OperatorLoop.TOPOLOGIES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** The whole operator while its Lease cannot be written. BadDayE2E has writes that are slow. */
@Execution(CONCURRENT)
class LeaderlessLoopTest {
  private static final String POOLS = "/apis/mainstay.dev/v1alpha1/addresspools";
  private static final String REASON = "NoOperatorLeads";
  private static final List<String> KINDS = List.of(ENDPOINTS, TOPOLOGIES, POOLS);

  @Test
  void statusOfEachKindIsUnknownUntilAReplicaLeadsAgain(@TempDir Path folder) throws Exception {
    try (var loop = new OperatorLoop(folder)) {
      // Given
      var user = new User(loop);
      user.put(
          POOLS,
          """
          {'apiVersion': 'mainstay.dev/v1alpha1', 'kind': 'AddressPool', 'metadata': {'name': 'main'},
           'spec': {'addresses': ['192.0.2.200/30'], 'nodeSelector': {'matchLabels': {'lb': 'yes'}}}}""");
      loop.start(Map.of("MAINSTAY_ADDRESS_POOLS", "class"));
      user.awaitServed();
      loop.eventually(
          () -> assertThat(loop.conditions(TOPOLOGIES).get("Ready")).startsWith("True"));
      loop.eventually(() -> assertThat(loop.conditions(POOLS)).containsKey("Ready"));

      // When
      try (var _ = loop.refuse(Integer.MAX_VALUE, "PATCH", "leases", 403)) {
        loop.skipLease();
        loop.skip(
            Duration.ofSeconds(10),
            () ->
                assertThat(loop.events())
                    .contains(
                        "Warning ControlPlaneEndpoint " + REASON,
                        "Warning EtcdTopology " + REASON,
                        "Warning AddressPool " + REASON));

        // Then
        KINDS.forEach(
            kind ->
                assertThat(loop.versions(kind, "main"))
                    .anySatisfy(
                        version -> {
                          assertThat(OperatorLoop.conditions(version))
                              .containsEntry("Ready", "Unknown " + REASON);
                          assertThat(version.path("status").toString())
                              .contains("webhooks", "curl")
                              .doesNotContain("3/3", "may fail");
                        }));
      }

      // When the Lease can be written, then
      user.awaitServed();
      KINDS.forEach(
          kind ->
              loop.eventually(
                  () -> assertThat(status(loop, kind).toString()).doesNotContain(REASON)));
    }
  }

  private static JsonNode status(OperatorLoop loop, String kind) {
    return loop.objects().get(kind, "main").orElseThrow().path("status");
  }
}
