package dev.mainstay.e2e.failover;

import static dev.mainstay.e2e.support.SharedCluster.LONG;

import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Drain;
import dev.mainstay.e2e.DrainGuard;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Five control-plane nodes fill a small machine, so they join before Mainstay, and no probe runs.
 */
@RequiresDocker
@Tag("whole")
class FiveNodesE2E {
  private static final String NAME = "five";

  @AfterEach
  void remove() {
    KubeadmCluster.remove(NAME);
  }

  @Test
  void twoNodesMayFailAndThenADrainWaitsForOneOfThem() {
    // Given
    SharedCluster.remove();
    KubeadmCluster cluster =
        KubeadmCluster.named(NAME).controlPlaneNodes(5).images(Mainstay.IMAGES).start();
    Mainstay mainstay = Mainstay.install(cluster);
    var guard = new DrainGuard(mainstay);
    cluster.apply(mainstay.endpointSample());
    guard.create();
    mainstay.awaitSettled(5, 2, LONG.plus(LONG));
    guard.awaitIdle();
    List<LabNode> lost =
        Stream.concat(Stream.of(mainstay.holder(), mainstay.etcdLeader()), cluster.nodes().stream())
            .distinct()
            .limit(2)
            .toList();
    List<LabNode> alive = cluster.nodes().stream().filter(node -> !lost.contains(node)).toList();
    LabNode client = alive.getFirst();
    String server = "https://" + mainstay.virtualIp() + ":" + Mainstay.PORT;

    // When
    lost.forEach(cluster.faults()::killNode);

    // Then
    String write =
        "timeout 20 kubectl label --overwrite namespace default written=yes -s " + server;
    Waiting.until(
        "one node has the address, and a write through it succeeds",
        LONG,
        Duration.ofSeconds(2),
        () ->
            cluster.exec(client, "sh", "-c", write).exitCode() == 0
                && mainstay.kernelHolders(alive).size() == 1);
    awaitCounts(mainstay, 3, "False");
    try (Drain drain = Drain.start(cluster, client, server, alive.getLast())) {
      var _ = guard.awaitWaiting(drain.node(), "ToleranceExhausted");
      drain.awaitRefusals(1);

      // When one returns
      cluster.faults().startNode(lost.getFirst());

      // Then
      var _ = drain.await(LONG.plus(LONG));
    }
    Drain.uncordon(cluster, alive.getLast());
    awaitCounts(mainstay, 4, "True");
  }

  private static void awaitCounts(Mainstay mainstay, int up, String tolerant) {
    String count = up + "/5";
    var _ =
        mainstay.awaitEndpoint(
            count + " nodes and API servers, and FaultTolerant is " + tolerant,
            LONG,
            e ->
                count.equals(e.getStatus().readyNodes())
                    && count.equals(e.getStatus().backends())
                    && Conditions.status(e, "FaultTolerant").equals(tolerant));
    mainstay.awaitEtcd(
        count + " members, of which the quorum needs three",
        LONG,
        s ->
            s.at("/quorum/participating").asInt() == up
                && s.at("/quorum/faultToleranceNow").asInt(-1) == up - 3);
  }
}
