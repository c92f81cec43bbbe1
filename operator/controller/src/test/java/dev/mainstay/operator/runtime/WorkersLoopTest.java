package dev.mainstay.operator.runtime;

import static dev.mainstay.operator.runtime.OperatorLoop.TOPOLOGIES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** Every Node may run a member of etcd, but the file on disk must not grow with the cluster. */
@Execution(CONCURRENT)
class WorkersLoopTest {
  @Test
  void workerIsMatchedButNotKeptOnDisk(@TempDir Path folder) throws Exception {
    try (var loop = new OperatorLoop(folder)) {
      // Given
      loop.objects().delete(User.NODES, "cp-3");
      loop.objects()
          .put(
              User.NODES,
              """
              {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "cp-3"},
               "status": {"addresses": [{"type": "InternalIP", "address": "127.0.0.3"}]}}
              """);

      // When
      loop.start();

      // Then
      loop.eventually(
          () ->
              assertThat(
                      loop.objects()
                          .list(TOPOLOGIES)
                          .getFirst()
                          .at("/status/members")
                          .findValuesAsText("node"))
                  .containsExactlyInAnyOrder("cp-1", "cp-2", "cp-3"));
      var kept = loop.keptTargets().etcd().getFirst().targets();
      assertThat(kept.nodes()).hasSize(2);
      assertThat(kept.otherNodes()).isEmpty();
    }
  }
}
