package dev.mainstay.operator.etcd.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd.Fate;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The status is rolled back, and lacks the newest backup. Each reconcile has a new process. */
class ListingAfterRestoreTest {
  private final BackedUpCluster cluster = new BackedUpCluster();
  private String newest = "";

  @BeforeEach
  void restore() throws IOException {
    var json = new ObjectMapper();
    String saved = json.writeValueAsString(cluster.minutes(4).stored);
    cluster.request = "now";
    newest = cluster.minutes(1).status().last().name();
    cluster.request = null;
    // The simulated etcd keeps its id, so the saved status gets another one.
    cluster.stored =
        json.readValue(
            saved.replace(cluster.stored.clusterId(), "0".repeat(15) + "1"),
            EtcdTopologyStatus.class);
    cluster.pods.created.clear();
  }

  @Test
  void eachNodeIsListedAtOnceAndOnlyOnce() {
    // When
    String named = cluster.minutes(1).status().last().name();
    cluster.minutes(5);

    // Then
    assertThat(named).isEqualTo(newest);
    assertThat(visited()).containsExactly("cp-1", "cp-2", "cp-3");
  }

  @Test
  void nodeIsListedWhenItBecomesReady() {
    // Given
    cluster.prober.sim.set(2, Fate.DOWN);
    cluster.minutes(2).pods.created.clear();

    // When
    cluster.prober.sim.set(2, Fate.UP);
    cluster.minutes(1);

    // Then
    assertThat(visited()).containsExactly("cp-3");
  }

  @Test
  void nodeThatCouldNotBeListedIsListedWhenItHasRejoined() {
    // Given
    cluster.prober.sim.set(1, Fate.ISOLATED);
    cluster.pods.withoutStaticPod = List.of("cp-2");
    cluster.minutes(2).pods.created.clear();

    // When
    cluster.prober.sim.set(1, Fate.UP);
    cluster.pods.withoutStaticPod = List.of();
    cluster.minutes(1);

    // Then
    assertThat(visited()).containsExactly("cp-2");
    assertThat(cluster.status().last().name()).isEqualTo(newest);
  }

  @Test
  void listingThatFailsIsNotRepeatedAtOnce() {
    // Given
    cluster.kubeletWorks = false;
    cluster.prober.sim.set(1, Fate.ISOLATED);

    // When
    for (int i = 0; i < 24; i++) {
      cluster.step();
      if (cluster.pods.pod != null) {
        cluster.pods.pod.setStatus(new PodStatusBuilder().withPhase("Failed").build());
      }
    }

    // Then
    assertThat(visited()).containsExactly("cp-1", "cp-2", "cp-3");
  }

  private List<String> visited() {
    return cluster.pods.created.stream().map(pod -> FakeBackupPods.task(pod).node()).toList();
  }
}
