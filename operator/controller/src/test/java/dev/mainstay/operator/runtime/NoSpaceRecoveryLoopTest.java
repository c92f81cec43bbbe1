package dev.mainstay.operator.runtime;

import static dev.mainstay.operator.runtime.OperatorLoop.TOPOLOGIES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.training.Refusal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The whole operator during the alarm NOSPACE. The files are small, so the cure only disarms. */
@Execution(ExecutionMode.CONCURRENT)
class NoSpaceRecoveryLoopTest {
  @Test
  void replicaWithoutTheLeaseCuresAndReportsItWhenWritesWork(@TempDir Path folder)
      throws Exception {
    try (var loop = new OperatorLoop(folder)) {
      // Given
      loop.etcd().version = "3.6.5";
      loop.etcd().quota = 100 << 20;
      loop.etcd().alarms = List.of("memberID:2 alarm:NOSPACE");
      loop.objects().patch(TOPOLOGIES, "main", "{\"spec\": {\"actions\": {\"mode\": \"Repair\"}}}");
      List<Refusal> leases =
          List.of(
              loop.refuse(Integer.MAX_VALUE, "POST", "leases", 500),
              loop.refuse(Integer.MAX_VALUE, "PATCH", "leases", 500));
      Refusal status = loop.refuse(Integer.MAX_VALUE, "PATCH", "etcdtopologies", 500);

      // When
      loop.start(Map.of("MAINSTAY_MAINTENANCE", "true"));

      // Then
      loop.eventually(() -> assertThat(loop.etcd().alarms).isEmpty());

      // When
      leases.forEach(Refusal::close);
      loop.eventually(() -> assertThat(loop.names(OperatorLoop.DAEMON_SETS)).isNotEmpty());
      status.close();

      // Then
      loop.eventually(
          () ->
              assertThat(loop.versions(TOPOLOGIES, "main").toString())
                  .contains("NOSPACE recovery succeeded"));
      loop.eventually(() -> assertThat(loop.events()).contains("Normal EtcdTopology Repaired"));
    }
  }
}
