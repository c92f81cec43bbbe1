package dev.mainstay.operator.runtime;

import static dev.mainstay.operator.runtime.OperatorLoop.CONFIG_MAPS;
import static dev.mainstay.operator.runtime.OperatorLoop.PODS;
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

/** A drain with the whole operator. The test plays kubectl and the kubelet. */
@Execution(CONCURRENT)
class DrainLoopTest {
  private static final String BUDGETS =
      "/apis/policy/v1/namespaces/mainstay-system/poddisruptionbudgets";
  private static final String GUARD = "mainstay-drain-guard-cp-2";

  @Test
  void leaderOfEtcdHandsOverBeforeItsDrainEnds(@TempDir Path folder) throws Exception {
    try (var loop = new OperatorLoop(folder)) {
      // Given
      loop.etcd().leader = 2;
      loop.objects()
          .put(
              CONFIG_MAPS,
              """
          {"apiVersion": "v1", "kind": "ConfigMap",
           "metadata": {"name": "mainstay-maintenance", "namespace": "mainstay-system"}}""");
      loop.objects()
          .patch(
              TOPOLOGIES,
              "main",
              """
          {"spec": {"disruption": {"guard": true}, "probe": {"intervalSeconds": 1}}}""");
      loop.start(Map.of("MAINSTAY_MAINTENANCE", "true"));
      awaitGuards(loop);

      // When the drain begins while the resource cannot be read
      stall(loop, "Heal");
      cordon(loop, true);
      loop.objects().delete(PODS, "mainstay-drain-detector-cp-2");
      stall(loop, "Mend");

      // Then it is held
      assertThat(loop.names(PODS)).contains(GUARD);
      assertThat(loop.names(BUDGETS)).isNotEmpty();
      assertThat(guard(loop).has("permit")).isFalse();

      // When it can be read again
      new User(loop).patch(TOPOLOGIES, "main", "{'spec': {'actions': null}}");
      loop.skip(Duration.ofSeconds(2), () -> assertThat(loop.etcd().leader).isEqualTo(1));

      // Then
      loop.eventually(
          () -> assertThat(guard(loop).at("/permit/step").asText()).isEqualTo("Released"));
      assertThat(loop.names(PODS)).doesNotContain(GUARD);
      loop.eventually(() -> assertThat(loop.names(BUDGETS)).hasSize(2).doesNotContain(GUARD));
      assertThat(guard(loop).at("/permit/nodeUID").asText()).startsWith("uid-");
      assertThat(guard(loop).at("/leaderMoves/0/term").asInt()).isEqualTo(7);
      loop.eventually(
          () -> assertThat(loop.keptTargets().etcd().getFirst().guard().permit()).isNotNull());

      // When
      cordon(loop, false);
      awaitGuards(loop);
      loop.objects().patch(TOPOLOGIES, "main", "{\"spec\": {\"disruption\": {\"guard\": false}}}");

      // Then
      loop.eventually(() -> assertThat(loop.names(BUDGETS)).isEmpty());
      loop.eventually(() -> assertThat(guard(loop).isMissingNode()).isTrue());
    }
  }

  /** Returns when a reconcile has met the unknown mode. */
  private static void stall(OperatorLoop loop, String mode) {
    new User(loop)
        .patch(TOPOLOGIES, "main", "{'spec': {'actions': {'mode': '%s'}}}".formatted(mode));
    loop.eventually(
        () ->
            assertThat(loop.versions(TOPOLOGIES, "main").getLast().path("status").toString())
                .contains("spec.actions.mode is \\\"" + mode));
  }

  private static void cordon(OperatorLoop loop, boolean on) {
    loop.objects()
        .patch("/api/v1/nodes", "cp-2", "{\"spec\": {\"unschedulable\": %s}}".formatted(on));
  }

  private static void awaitGuards(OperatorLoop loop) {
    loop.eventually(
        () -> {
          loop.names(PODS).stream()
              .filter(name -> name.startsWith("mainstay-drain-"))
              .forEach(
                  name ->
                      loop.objects().patch(PODS, name, "{\"status\": {\"phase\": \"Running\"}}"));
          assertThat(guard(loop).path("reason").asText())
              .as("%s", guard(loop))
              .isEqualTo("Guarded");
        });
  }

  private static JsonNode guard(OperatorLoop loop) {
    return loop.objects().get(TOPOLOGIES, "main").orElseThrow().at("/status/disruption/guard");
  }
}
