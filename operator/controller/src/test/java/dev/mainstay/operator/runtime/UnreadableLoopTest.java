package dev.mainstay.operator.runtime;

import static dev.mainstay.operator.runtime.OperatorLoop.ENDPOINTS;
import static dev.mainstay.operator.runtime.OperatorLoop.TOPOLOGIES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.operator.etcd.backup.BackupSamples;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** Resources with values of a later release, in the whole operator. PoolLoopTest has a pool. */
@Execution(CONCURRENT)
class UnreadableLoopTest {
  private static final String STALLED = "True SpecUnreadable";

  @Test
  void eachStallsAloneAtTheStartAndDuringAWatch(@TempDir Path folder) throws Exception {
    try (var loop = new OperatorLoop(folder)) {
      // Given
      var user = new User(loop);
      JsonNode backups =
          new KubernetesSerialization()
              .convertValue(BackupSamples.status("cp-1", Instant.EPOCH), JsonNode.class);
      loop.objects().patch(TOPOLOGIES, "main", "{\"status\": {\"backup\": %s}}".formatted(backups));
      user.patch(TOPOLOGIES, "main", "{'spec': {'actions': {'mode': 'Heal'}}}");
      user.patch(ENDPOINTS, "main", "{'status': {'nodes': [{'name': 'cp-1', 'role': 'Later'}]}}");

      // When
      loop.start();

      // Then
      loop.awaitCondition(TOPOLOGIES, "Stalled", STALLED);
      user.awaitServed();
      assertThat(loop.versions(TOPOLOGIES, "main").getLast().at("/status/backup"))
          .hasToString(backups.toString());

      // When the two change places
      user.edit("'failover': {'profile': 'Instant'}, 'loadBalancer': {'maxConnections': 4321}");
      user.patch(TOPOLOGIES, "main", "{'spec': {'actions': null}, 'status': {'state': 'Later'}}");

      // Then
      user.await("Stalled", STALLED, "spec.failover.profile is \"Instant\"");
      loop.eventually(
          () -> assertThat(loop.conditions(TOPOLOGIES).get("Ready")).startsWith("True"));
      assertThat(user.endpoint().at("/status/virtualIPs/0/address").asText())
          .isEqualTo(User.ADDRESS);
      assertThat(loop.dataPlane().toString()).contains("maxconn").doesNotContain("maxconn 4321");

      // When the topology stalls during the watch
      user.patch(TOPOLOGIES, "main", "{'spec': {'actions': {'mode': 'Heal'}}}");

      // Then it promises nothing
      loop.awaitCondition(TOPOLOGIES, "DisruptionAllowed", "Unknown SpecUnreadable");
      JsonNode status = loop.objects().get(TOPOLOGIES, "main").orElseThrow().path("status");
      assertThat(status.at("/disruption/reason").asText()).isEqualTo("SpecUnreadable");
      assertThat(status.findValuesAsText("safeToDisrupt")).containsOnly("false");
    }
  }
}
