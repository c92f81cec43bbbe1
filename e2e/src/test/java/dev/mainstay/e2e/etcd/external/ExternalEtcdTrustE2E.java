package dev.mainstay.e2e.etcd.external;

import static dev.mainstay.e2e.etcd.external.ExternalTopology.member;
import static dev.mainstay.e2e.etcd.external.ExternalTopology.message;
import static dev.mainstay.e2e.etcd.external.ExternalTopology.says;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.lab.EtcdMember;
import dev.mainstay.e2e.lab.ExternalEtcd;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Expired certificates, wrong credentials, and an endpoint of another cluster. */
@RequiresDocker
@Tag("whole")
class ExternalEtcdTrustE2E {
  private static ExternalStage stage;

  @BeforeAll
  static void ready() {
    stage = ExternalStage.ready();
  }

  /** The members still reach each other. Only the certificate for clients has expired. */
  @Test
  void reportsMemberWithExpiredCertificate() {
    try (ExternalEtcd etcd = stage.start("expired", 3);
        ExternalTopology topology = stage.watch("expired", etcd)) {
      // Given
      topology.awaitHealthy(3, 1);
      EtcdMember victim = etcd.members().get(1);

      // When
      installExpiredCertificate(etcd, List.of(victim));
      topology.awaitCounts(2, 3, 0);
      JsonNode status = topology.awaitState("AtRisk");

      // Then
      assertThat(says(status, "CertificatesValid", "False", "Expired")).isTrue();
      assertThat(message(status, "CertificatesValid")).startsWith(victim.name() + ":");
      assertThat(Instant.parse(member(status, victim).path("certNotAfter").asText()))
          .isBefore(Instant.now());
      assertThat(says(status, "QuorumAvailable", "True", "Quorate")).isTrue();
      assertThat(status.at("/quorum/faultToleranceUpper").asInt()).isEqualTo(1);
      etcd.serve(victim, etcd.certificate(90));
      JsonNode renewed = topology.awaitHealthy(3, 1);
      assertThat(says(renewed, "CertificatesValid", "True", "Valid")).isTrue();
    }
  }

  /** kubeadm creates all certificates on the same day, so they also expire on the same day. */
  @Test
  void expiredCertificatesOfAllMembersDoNotProveLostQuorum() {
    try (ExternalEtcd etcd = stage.start("all-expired", 3);
        ExternalTopology topology = stage.watch("all-expired", etcd)) {
      // Given
      topology.awaitHealthy(3, 1);

      // When
      installExpiredCertificate(etcd, etcd.members());
      topology.await(
          "Unknown over the credentials",
          s -> says(s, "QuorumAvailable", "Unknown", "CredentialsRejected"));
      Waiting.sleep(ExternalStage.SETTLED);
      JsonNode status = topology.status();

      // Then
      assertThat(says(status, "QuorumAvailable", "Unknown", "CredentialsRejected")).isTrue();
      assertThat(says(status, "Stalled", "True", "CredentialsRejected")).isTrue();
      assertThat(says(status, "CertificatesValid", "False", "Expired")).isTrue();
      assertThat(message(status, "CertificatesValid"))
          .contains(etcd.members().stream().map(EtcdMember::name).toList());
      assertThat(ExternalTopology.wasEver(status, "QuorumLost")).isFalse();
      var renewed = etcd.certificate(90);
      etcd.members().forEach(m -> etcd.serve(m, renewed));
      topology.awaitHealthy(3, 1);
    }
  }

  /** Installs an expired certificate. Restarts the members, because open connections would stay. */
  private static void installExpiredCertificate(ExternalEtcd etcd, List<EtcdMember> members) {
    var expired = etcd.certificate(-1);
    for (EtcdMember member : members) {
      etcd.serve(member, expired);
      etcd.kill(member);
      etcd.start(member);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "another, " + ExternalStage.OF_ANOTHER_CLUSTER + ", not from the CA in ca.crt",
    "refused, " + ExternalStage.REFUSED_CLIENT + ", refused the client certificate"
  })
  void wrongCredentialsDoNotProveLostQuorum(String name, String secret, String why) {
    try (ExternalEtcd etcd = stage.start(name, 3);
        ExternalTopology topology = stage.watch(name, secret, etcd.members())) {
      // When
      topology.await(
          "Stalled over the credentials", s -> says(s, "Stalled", "True", "CredentialsRejected"));
      Waiting.sleep(ExternalStage.SETTLED);
      JsonNode status = topology.status();

      // Then
      assertThat(says(status, "QuorumAvailable", "Unknown", "CredentialsRejected")).isTrue();
      assertThat(message(status, "QuorumAvailable"))
          .contains(why)
          .contains(etcd.members().stream().map(EtcdMember::address).toList());
      assertThat(status.path("state").asText()).isEqualTo("Unknown");
      assertThat(ExternalTopology.wasEver(status, "QuorumLost")).isFalse();
      topology.apply(ExternalStage.OURS, etcd.members());
      JsonNode right = topology.awaitHealthy(3, 1);
      assertThat(says(right, "Stalled", "False", "NotStalled")).isTrue();
    }
  }

  @Test
  void endpointOfAnotherClusterIsReportedAsSplitBrain() {
    try (ExternalEtcd here = stage.start("here", 3);
        ExternalEtcd there = stage.start(stage.describe("there").members(1).firstHost(56));
        ExternalTopology topology = stage.watch("here", here)) {
      // Given
      topology.awaitHealthy(3, 1);
      EtcdMember foreign = there.members().getFirst();
      // The operator believes the member list of the newer etcd, so this one gets more revisions.
      for (int i = 0; i < 20; i++) {
        here.etcdctl(here.members().getFirst(), "put", "index", "" + i).orThrow("etcdctl put");
      }
      List<EtcdMember> mixed = new ArrayList<>(here.members());
      mixed.add(foreign);

      // When
      topology.apply(ExternalStage.OURS, mixed);
      JsonNode split = topology.awaitState("SplitBrain");

      // Then
      assertThat(says(split, "QuorumAvailable", "Unknown", "SplitBrain")).isTrue();
      assertThat(says(split, "MembershipConsistent", "False", "ClusterIDMismatch")).isTrue();
      assertThat(says(split, "DisruptionAllowed", "False", "ClusterIDMismatch")).isTrue();
      assertThat(split.path("summary").asText())
          .contains(foreign.address() + " answers for cluster " + id(there))
          .contains(id(here));
      topology.apply(ExternalStage.OURS, here.members());
      JsonNode healed = topology.awaitHealthy(3, 1);
      assertThat(healed.path("clusterID").asText()).isEqualTo(id(here));
    }
  }

  /** Returns the cluster ID in the form that etcd logs and EtcdTopology use. */
  private static String id(ExternalEtcd etcd) {
    String decimal = etcd.status(etcd.members().getFirst()).at("/header/cluster_id").asText();
    return "%016x".formatted(Long.parseUnsignedLong(decimal));
  }
}
