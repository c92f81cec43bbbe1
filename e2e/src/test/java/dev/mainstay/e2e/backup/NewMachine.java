package dev.mainstay.e2e.backup;

import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Guide;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Store;
import java.io.IOException;
import java.nio.file.Files;

/** The first of some machines without Kubernetes, on which a person restores from the bucket. */
record NewMachine(KubeadmCluster cluster, Store store) {
  static NewMachine prepare(KubeadmCluster machines, Store store, String privateKey)
      throws IOException {
    var machine = new NewMachine(machines, store);
    store.installAge(machine.node());
    machines.write(machine.node(), "/key.txt", privateKey);
    machines.write(
        machine.node(),
        "/fetch-backup.sh",
        Files.readString(Checkout.root().resolve("support/fetch-backup.sh")));
    return machine;
  }

  LabNode node() {
    return cluster.nodes().getFirst();
  }

  /** Runs a block of the manual. */
  void follow(String name, String... variables) {
    var guide = new Guide(cluster);
    String start = store.variables() + String.join(" ", variables) + "\n" + BackupGuide.ANSWER;
    System.out.println(guide.run(start + guide.block(name), node()));
  }

  String run(String commands) {
    return cluster.exec(node(), "bash", "-ec", commands).orThrow(commands);
  }
}
