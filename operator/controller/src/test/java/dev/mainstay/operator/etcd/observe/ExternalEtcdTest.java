package dev.mainstay.operator.etcd.observe;

import static dev.mainstay.operator.etcd.observe.EtcdProberTest.rounds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.operator.etcd.EtcdSamples;
import dev.mainstay.operator.etcd.client.FakeEtcd;
import dev.mainstay.operator.etcd.client.FakeEtcd.Mode;
import dev.mainstay.operator.etcd.client.TestTls;
import dev.mainstay.operator.etcd.client.TlsFiles;
import dev.mainstay.operator.etcd.quorum.Assessment.Obstacle;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.StateMessage;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests correct and wrong endpoints of users against real TLS servers. */
@Timeout(300)
class ExternalEtcdTest {
  @TempDir Path folder;
  private TlsFiles files;

  @BeforeEach
  void place() throws Exception {
    files = TestTls.place(folder, "ca", "client", "client-pkcs1");
  }

  @Test
  void eachMemberIsAskedOnceAtItsEndpoint() throws Exception {
    try (var etcd = FakeEtcd.of(Mode.UP, Mode.UP, Mode.UP)) {
      // When
      TopologyView view = rounds(3, files, external(etcd, 3));

      // Then
      assertThat(view.state()).isEqualTo(State.Healthy);
      assertThat(view.faultToleranceNow()).hasValue(1);
      assertThat(view.findings()).extracting(MemberResult::node).containsOnlyNulls();
      assertThat(etcd.calls).hasValue(2 * (3 * 3 + 1) + 3); // the third round is at rest
    }
  }

  @Test
  void endpointWithoutMemberListIsNamed() throws Exception {
    try (var etcd = FakeEtcd.of(Mode.NO_MEMBERS)) {
      // When
      TopologyView view = rounds(3, files, external(etcd, 1));

      // Then
      assertThat(view.state()).isEqualTo(State.Unknown);
      assertThat(view.latest().obstacle()).isEqualTo(Obstacle.NO_MEMBERS_LISTED);
      assertThat(view.latest().detail())
          .contains(FakeEtcd.host(1))
          .contains("lists no member")
          .contains("real member");
    }
  }

  @Test
  void endpointOfOtherClusterIsNamed() throws Exception {
    try (var etcd = FakeEtcd.of(Mode.UP, Mode.UP, Mode.OTHER_CLUSTER)) {
      // When
      TopologyView view = rounds(2, files, external(etcd, 3));

      // Then
      assertThat(view.state()).isEqualTo(State.SplitBrain);
      assertThat(StateMessage.of(view))
          .contains(FakeEtcd.host(3) + " answers for cluster 0000000000000bad")
          .contains("spec.external.endpoints");
    }
  }

  @Test
  void closedPortsAreNoProofOfLostQuorum() throws Exception {
    try (var etcd = FakeEtcd.of(Mode.UP, Mode.UP, Mode.UP)) {
      for (int i = 1; i <= 3; i++) {
        etcd.kill(i);
      }

      // When
      TopologyView view = rounds(3, files, external(etcd, 3));

      // Then
      assertThat(view.state()).isEqualTo(State.Unknown);
      assertThat(view.latest().detail()).contains("connection refused");
    }
  }

  @Test
  void unexpectedNumberOfVotersIsDegraded() throws Exception {
    try (var etcd = FakeEtcd.of(Mode.UP, Mode.UP, Mode.UP)) {
      var targets = EtcdSamples.targets("main", 2379, List.of(), 1, urls(etcd, 3), 5);

      // When
      TopologyView view = rounds(2, files, targets);

      // Then
      assertThat(view.raw()).isEqualTo(State.Degraded);
    }
  }

  private static EtcdTargets external(FakeEtcd etcd, int count) {
    return EtcdSamples.targets(2379, List.of(), urls(etcd, count));
  }

  private static List<URI> urls(FakeEtcd etcd, int count) {
    return IntStream.rangeClosed(1, count).mapToObj(etcd::url).toList();
  }
}
