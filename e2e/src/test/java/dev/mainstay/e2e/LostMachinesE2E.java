package dev.mainstay.e2e;

import static dev.mainstay.e2e.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All control-plane machines are destroyed. The bucket and the age key bring the cluster back. */
@RequiresDocker
@Tag("whole")
class LostMachinesE2E {
  private static final String NAME = "lost";

  @AfterEach
  void removeCluster() {
    KubeadmCluster.remove(NAME);
  }

  @Test
  void clusterComesBackOnNewMachines() {
    // Given
    SharedCluster.remove();
    NewCluster made = NewCluster.of(Mainstay.threeNodes(NAME));
    made.create();
    made.join();
    KubeadmCluster old = made.cluster();
    Mainstay before = Mainstay.install(old);
    before.applySamples();
    before.awaitSettled(3, 1, LONG);
    Store store = Store.start(old);
    var backups = new BackupGuide(before);
    String privateKey = backups.addStore(store);
    old.kubectl("create", "secret", "generic", "before", "--from-literal=word=kept")
        .orThrow("create");
    String token = old.kubectl("create", "token", "default", "--duration=2h").orThrow("token");
    Backup backup = backups.takeNow();
    assertThat(store.objects()).contains("main/" + backup.name() + ".tar.age");
    KubeadmCluster machines = old.onNewMachines(Mainstay.IMAGES);

    // When
    Mainstay after = BackupGuide.restoreOn(machines, store, privateKey);

    // Then
    assertThat(
            machines
                .kubectl(
                    "get", "secret", "before", "-o", "go-template={{.data.word | base64decode}}")
                .orThrow("get"))
        .isEqualTo("kept");
    Backup next = new BackupGuide(after).takeNow();
    assertThat(store.objects()).contains("main/" + next.name() + ".tar.age");
    after.awaitSettled(3, 1, LONG);
    String oldToken =
        machines
            .exec(
                machines.nodes().getLast(),
                "curl",
                "-fsS",
                "--cacert",
                "/etc/kubernetes/pki/ca.crt",
                "-H",
                "Authorization: Bearer " + token,
                "https://" + after.virtualIp() + ":6443/api")
            .orThrow("a request with a token from before");
    assertThat(oldToken).contains("APIVersions");
  }
}
