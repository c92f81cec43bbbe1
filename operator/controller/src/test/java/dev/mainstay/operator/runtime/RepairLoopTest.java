package dev.mainstay.operator.runtime;

import static dev.mainstay.operator.runtime.OperatorLoop.TOPOLOGIES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** The mode Repair with the whole operator. */
@Execution(CONCURRENT)
class RepairLoopTest {
  private static final String NODES = "/api/v1/nodes";

  @Test
  void deadMemberIsRemovedAfterItsNode(@TempDir Path folder) throws Exception {
    try (var loop = new OperatorLoop(folder)) {
      // Given
      loop.etcd().kill(3);
      start(loop);
      loop.eventually(() -> assertThat(repairs(loop).path("nodes")).hasSize(3));

      // When
      loop.objects().delete(NODES, "cp-3");

      // Then
      loop.skip(Duration.ofSeconds(8), () -> assertThat(loop.etcd().removed).containsExactly(3L));
      loop.eventually(() -> assertThat(loop.events()).contains("Normal EtcdTopology Repaired"));
      assertThat(repairs(loop).findValuesAsText("result")).endsWith("Succeeded");
      assertThat(loop.versions(TOPOLOGIES, "main").toString()).contains("Mainstay will remove it");
    }
  }

  @Test
  void deniedMoveOfTheLeaderIsReported(@TempDir Path folder) throws Exception {
    try (var loop = new OperatorLoop(folder)) {
      // Given
      loop.etcd().movesDenied = true;
      loop.objects().patch(NODES, "cp-1", "{\"spec\": {\"unschedulable\": true}}");

      // When
      start(loop);

      // Then
      loop.eventually(
          () -> assertThat(repairs(loop).toString()).contains("MoveLeader", "role root"));
      loop.eventually(
          () -> assertThat(loop.events()).contains("Warning EtcdTopology RepairFailed"));
    }
  }

  private static void start(OperatorLoop loop) {
    loop.objects()
        .patch(
            TOPOLOGIES,
            "main",
            "{\"spec\": {\"actions\": {\"mode\": \"Repair\"}, \"probe\": {\"intervalSeconds\": 1}}}");
    loop.start(Map.of("MAINSTAY_MAINTENANCE", "true"));
  }

  private static JsonNode repairs(OperatorLoop loop) {
    return loop.objects().get(TOPOLOGIES, "main").orElseThrow().at("/status/repairs");
  }
}
