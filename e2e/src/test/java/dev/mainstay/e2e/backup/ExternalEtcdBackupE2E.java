package dev.mainstay.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.etcd.external.ExternalStage;
import dev.mainstay.e2e.etcd.external.ExternalTopology;
import dev.mainstay.e2e.lab.EtcdMember;
import dev.mainstay.e2e.lab.ExternalEtcd;
import dev.mainstay.e2e.lab.ExternalEtcdBuilder;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.support.SharedCluster;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An external etcd is backed up on the control-plane nodes, with the tools of its version. */
@RequiresDocker
@Tag("whole")
class ExternalEtcdBackupE2E {
  /** The image of 3.5 has no shell and no etcdutl, like the older images of Kubernetes. */
  @ParameterizedTest
  @CsvSource({"old, mainstay/lab-etcd-previous-tools:dev, 3.5", "new, mainstay/lab-pods:dev, 3.6"})
  void backupIsProven(String name, String image, String version) {
    // Given
    ExternalStage stage = ExternalStage.ready();
    KubeadmCluster cluster = SharedCluster.settled().cluster();
    cluster.loadImages(List.of(image));
    var _ =
        Mainstay.install(
            cluster, "etcd.secrets={" + ExternalStage.OURS + "}", "backup.image=" + image);
    ExternalEtcdBuilder described = stage.describe(name);
    try (ExternalEtcd etcd =
            stage.start(version.equals("3.5") ? described.previousMinor() : described);
        ExternalTopology topology = stage.watch(name, etcd)) {
      etcd.etcdctl(etcd.members().getFirst(), "put", "hello", "world").orThrow("put");

      // Then
      JsonNode backups =
          topology
              .await(
                  "two members were backed up, and agree",
                  s -> s.at("/backup/comparison").has("agreedTime"))
              .path("backup");
      assertThat(backups.at("/last/keys").asInt()).isEqualTo(1);
      assertThat(backups.at("/last/keysCompared").asInt()).isEqualTo(1);
      assertThat(backups.at("/last/member").asText()).isNotEqualTo(etcd.leader().name());
      assertThat(backups.at("/comparison/hash/etcdVersion").asText()).startsWith(version);
      String plan =
          cluster
              .exec(
                  cluster.node(backups.at("/last/node").asText()),
                  backups.path("folder").asText() + "/restore",
                  "plan")
              .orThrow("restore plan");
      assertThat(plan).contains("systemctl stop etcd");
      EtcdMember member = etcd.members().getFirst();
      String restore =
          plan.substring(plan.indexOf("echo '"), plan.indexOf("\n3. "))
              .replace("/var/lib/etcd/", "/tmp/");
      cluster
          .exec(
              cluster.node(backups.at("/last/node").asText()),
              "env",
              "NAME=" + member.name(),
              "PEER_URL=https://" + member.address() + ":2380",
              "sh",
              "-ec",
              restore)
          .orThrow("the step of the plan that restores");
    }
  }
}
