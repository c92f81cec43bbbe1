package dev.mainstay.e2e.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Drain;
import dev.mainstay.e2e.DrainGuard;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Parallel;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.support.SharedCluster;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The drain guard lets one node go at a time. The part "maintenance" has its other tests. */
@RequiresDocker
@Tag("whole")
class DrainOrderE2E {
  private final List<Drain> waiting = new ArrayList<>();
  private KubeadmCluster cluster;
  private DrainGuard guard;

  @BeforeEach
  void turnOn() {
    Mainstay mainstay = SharedCluster.settled();
    cluster = mainstay.cluster();
    guard = new DrainGuard(mainstay);
    guard.turnOn();
  }

  @AfterEach
  void turnOff() {
    waiting.forEach(Drain::close);
    waiting.forEach(drain -> Drain.uncordon(cluster, drain.node()));
    guard.turnOff();
  }

  @Test
  void drainsThatBeginTogetherEndOneAtATime() {
    // When
    waiting.addAll(Parallel.map(cluster.controlPlaneNodes(), node -> Drain.start(cluster, node)));

    // Then
    while (!waiting.isEmpty()) {
      var _ = guard.await("another drain ends", _ -> waiting.stream().anyMatch(Drain::ended));
      Drain ended = waiting.stream().filter(Drain::ended).findFirst().orElseThrow();
      Parallel.each(
          waiting.stream().filter(other -> !other.equals(ended)).toList(),
          other -> assertWaitsFor(ended.node(), other));
      guard.awaitPermit(ended.node());
      System.out.println(ended.summary());
      Drain.uncordon(cluster, ended.node());
      waiting.remove(ended);
    }
  }

  private void assertWaitsFor(LabNode released, Drain drain) {
    drain.awaitRefusals(1);
    assertThat(guard.awaitWaiting(drain.node(), "PermitTaken")).contains(released.name());
    assertThat(drain.ended()).as("the drain of %s has ended too", drain.node().name()).isFalse();
  }
}
