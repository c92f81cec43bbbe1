package dev.mainstay.e2e.backup;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.NewCluster;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Store;
import dev.mainstay.e2e.support.SharedCluster;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All control-plane machines are destroyed. The bucket and the age key bring the cluster back. */
@RequiresDocker
@Tag("whole")
class LostMachinesE2E {
  private static final String NAME = "lost";
  private static final String READ_SECRET =
      "kubectl get secret before -o 'go-template={{.data.word | base64decode}}'";

  @AfterEach
  void removeCluster() {
    KubeadmCluster.remove(NAME);
  }

  @Test
  void clusterComesBackOnNewMachines() throws IOException {
    // Given
    SharedCluster.remove();
    KubeadmCluster old = EncryptionAtRest.start(Mainstay.threeNodes(NAME).workers(1));
    LabNode worker = old.node("worker-1");
    runPod(old, worker, "survivor");
    String container = survivor(old, worker);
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
    assertThat(store.has(backup.name())).as("the bucket has %s", backup.name()).isTrue();
    KubeadmCluster machines = old.onNewMachines(Mainstay.IMAGES);
    EncryptionAtRest.giveKubeadmTheFlag(machines);
    var first = NewMachine.prepare(machines, store, privateKey);

    // When
    for (String step :
        List.of("Prepare new machines", "Restore to new machines", "Replace the Nodes")) {
      first.follow(step);
    }
    first.follow("Register a control-plane Node again, as root on its machine");
    String fetched = first.run("cat " + EncryptionAtRest.FILE) + "\n";
    machines
        .others(first.node())
        .forEach(node -> machines.write(node, EncryptionAtRest.FILE, fetched));
    NewCluster.on(machines).join(); // without waiting for Mainstay
    Mainstay after = Mainstay.installed(machines);

    // Then
    first.run("grep -q k8s:enc:aescbc:v1:lab /var/lib/etcd/member/snap/db");
    assertThat(first.run(READ_SECRET)).isEqualTo("kept");
    Backup next = new BackupGuide(after).takeNow();
    // A backup that is taken beside a slow upload is sent after that.
    after.awaitEtcd("the bucket has " + next.name(), LONG, _ -> store.has(next.name()));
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
    runPod(machines, worker, "later");
    assertThat(survivor(machines, worker))
        .as("the worker's container")
        .isNotEmpty()
        .isEqualTo(container);

    var spare = NewMachine.prepare(machines.spareMachine(), store, privateKey);
    assertRehearsalIsCutOff(spare, next);
    assertFailedUpgradeIsTakenBack(spare);
  }

  private static void assertRehearsalIsCutOff(NewMachine spare, Backup backup) {
    // Given
    EncryptionAtRest.giveKubeadmTheFlag(spare.cluster());
    spare.follow("Fetch a chosen backup", "NAME=" + backup.name());
    assertThatThrownBy(() -> spare.follow("Rehearse")).isInstanceOf(LabException.class);
    spare.run("test ! -e /sys/class/net/rehearsal");
    // The lab would set its routes again after kubeadm init.
    spare.run("ip link set eth0 down; : >/etc/lab/gateway");

    // When
    spare.follow("Rehearse");

    // Then
    assertThat(spare.run(READ_SECRET)).isEqualTo("kept");
    assertThat(spare.run("ip -o address")).doesNotContain(spare.cluster().virtualIp(0) + "/");
    spare.run(spare.store().variables() + "! curl -sm 3 --noproxy '*' $ENDPOINT");
  }

  private static void assertFailedUpgradeIsTakenBack(NewMachine machine) {
    // Given
    machine.follow("Save the files before the upgrade");
    machine.run("kubectl delete secret before");
    machine.run("sed -i '/ image:/s/$/-missing/' /etc/kubernetes/manifests/*.yaml");

    // When
    machine.follow("Put the saved files back");
    machine.follow("Roll etcd back");

    // Then
    assertThat(machine.run(READ_SECRET)).isEqualTo("kept");
    assertThat(machine.run("cat /etc/kubernetes/manifests/*")).doesNotContain("-missing");
  }

  private static void runPod(KubeadmCluster cluster, LabNode node, String name) {
    cluster.apply(
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: %1$s}
        spec:
          nodeName: %2$s
          containers: [{name: %1$s, image: "%3$s", imagePullPolicy: Never, command: [sleep, 1d]}]
        """
            .formatted(name, node.name(), Mainstay.IMAGE));
    cluster
        .exec(
            cluster.liveControlPlaneNode(),
            LONG,
            "kubectl",
            "wait",
            "pod/" + name,
            "--for=condition=Ready",
            "--timeout=3m")
        .orThrow("pod " + name + " on " + node.name());
  }

  /** The id of the oldest process of such a pod. */
  private static String survivor(KubeadmCluster cluster, LabNode worker) {
    return cluster.exec(worker, "pgrep", "-oxf", "sleep 1d").orThrow("the pod's process");
  }
}
