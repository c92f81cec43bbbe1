package dev.mainstay.operator.etcd.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.operator.etcd.EtcdSamples;
import dev.mainstay.operator.etcd.config.MonitorConfig;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd.Fate;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.etcd.quorum.TopologyView.StateChange;
import dev.mainstay.operator.etcd.recovery.Recovery;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateFileTest {
  private static final ObjectMapper JSON = new ObjectMapper().registerModule(new JavaTimeModule());

  @TempDir Path folder;

  @Test
  void membersAndHistoryAreKnownAfterRestart() {
    // Given
    SimulatedEtcd sim = SimulatedEtcd.withDown(3, 0);
    sim.rounds(10);
    kept().observed(observation(sim.set(2, Fate.DOWN).rounds(10)), watch(), Recovery.NONE);

    // When
    StateFile.Kept saved = kept().take(watch()).orElseThrow();

    // Then
    assertThat(saved.membership().members()).hasSize(3);
    assertThat(saved.history())
        .extracting(StateChange::to)
        .containsExactly(State.Healthy, State.AtRisk);
    assertThat(TopologyView.resumed(saved.membership(), saved.history()).history())
        .isEqualTo(sim.view().history());
  }

  @Test
  void fileIsWrittenOnlyAfterChange() throws Exception {
    // Given
    SimulatedEtcd sim = SimulatedEtcd.withDown(3, 0);
    StateFile kept = kept();
    kept.observed(observation(sim.rounds(10)), watch(), Recovery.NONE);
    Files.delete(folder.resolve("etcd.json"));

    // When
    for (int i = 0; i < 100; i++) {
      sim.applied.put(0, 100L + i);
      kept.observed(observation(sim.rounds(1)), watch(), Recovery.NONE);
    }

    // Then
    assertThat(folder.resolve("etcd.json")).doesNotExist();
  }

  @Test
  void recoveryPlanIsKnownAfterRestart() {
    // Given
    SimulatedEtcd sim = SimulatedEtcd.withDown(3, 2);
    TopologyView lost = sim.rounds(20);
    Recovery recovery = Recovery.NONE.next(watch().targets(), lost, 9430, null);
    StateFile memory = kept();
    memory.observed(observation(lost), watch(), Recovery.NONE);

    // When
    memory.observed(observation(lost), watch(), recovery);

    // Then
    assertThat(recovery.plan()).isNotNull();
    assertThat(kept().take(watch()).orElseThrow().recovery()).isEqualTo(recovery);
  }

  @Test
  void unreadableFileIsIgnored() throws Exception {
    // When
    Files.writeString(folder.resolve("etcd.json"), "{\"main\":{\"history\":[]}}");

    // Then
    assertThat(kept().take(watch())).isEmpty();
  }

  @ParameterizedTest(name = "kept at {0}, asked at {1}: {2}")
  @CsvSource({
    "a b, a b, true",
    "a b, a b c, true",
    "a b, a, false",
    "a, b, false",
    "a, '', false",
    "'', a, false"
  })
  void knowledgeFromRemovedEndpointIsNotUsed(String then, String now, boolean used) {
    // Given
    kept()
        .observed(observation(SimulatedEtcd.withDown(3, 0).rounds(2)), watch(then), Recovery.NONE);

    // When, Then
    assertThat(kept().take(watch(now)).isPresent()).isEqualTo(used);
  }

  private static MonitorConfig watch(String... hosts) {
    List<URI> endpoints =
        Arrays.stream(hosts)
            .flatMap(h -> Arrays.stream(h.split(" ")))
            .filter(h -> !h.isEmpty())
            .map(h -> URI.create("https://" + h + ":2379"))
            .toList();
    return EtcdSamples.watch("main", endpoints, "");
  }

  private StateFile kept() {
    return new StateFile(folder, JSON, Runnable::run);
  }

  private static EtcdObservation observation(TopologyView view) {
    return new EtcdObservation("main", view.time(), 0, view, List.of(), true, false);
  }
}
