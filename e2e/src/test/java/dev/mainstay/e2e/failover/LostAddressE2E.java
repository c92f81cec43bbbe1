package dev.mainstay.e2e.failover;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Candidate;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.Scene;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup loses its own address for a second, and receives no advertisements in that time. */
@RequiresDocker
@Tag("whole")
class LostAddressE2E {
  /** Enough time for the node, which may take over again two seconds after its address is back. */
  private static final Duration TAKES_PART_AGAIN = Duration.ofSeconds(5);

  @ParameterizedTest
  @ValueSource(strings = {"Balanced", "Fast"})
  void backupTakesVirtualIpOnlyAfterRealFailure(String profile) {
    setProfile(profile);
    try {
      LabNode nextHolder = assertVirtualIpStays();
      Waiting.sleep(TAKES_PART_AGAIN);
      assertTakesOver(nextHolder);
    } finally {
      setProfile("Balanced");
    }
  }

  /** Asserts that the virtual IP stays. Returns the backup, which must be the next holder. */
  private static LabNode assertVirtualIpStays() {
    try (Scene scene = Scene.underLoad()) {
      LabNode nextHolder = nextHolder(scene);

      scene.cluster().faults().loseAddress(nextHolder, Duration.ofSeconds(1));

      OutageReport seen = scene.whole("address of a backup away for a second");
      assertThat(seen.failed()).as(seen.summary()).isZero();
      assertThat(scene.everHeld()).containsExactly(scene.holder().name());
      return nextHolder;
    }
  }

  private static void assertTakesOver(LabNode nextHolder) {
    try (Scene scene = Scene.begin()) {
      scene.cluster().faults().cutNetwork(scene.holder());
      scene.awaitServed("by the backup that had lost its address");
      assertThat(scene.mainstay().kernelHolders(scene.others())).containsExactly(nextHolder.name());
      scene.cluster().faults().restoreNetwork(scene.holder());
      Instant restored = Instant.now();

      scene.whole("holder cut off", restored.plusMillis(200));
    }
  }

  private static LabNode nextHolder(Scene scene) {
    var address =
        Objects.requireNonNull(scene.mainstay().endpoint().getStatus().virtualIPs()).getFirst();
    List<Candidate> candidates = Objects.requireNonNull(address.candidates());
    return candidates.stream()
        .filter(c -> !c.node().equals(scene.holder().name()))
        .max(Comparator.comparingInt(Candidate::priority))
        .map(c -> scene.cluster().node(c.node()))
        .orElseThrow();
  }

  private static void setProfile(String profile) {
    Mainstay mainstay = SharedCluster.settled();
    mainstay.change("{\"failover\":{\"profile\":\"" + profile + "\"}}");
    Waiting.until(
        "profile " + profile + " is rolled out", LONG, Duration.ofSeconds(1), mainstay::rolledOut);
  }
}
