package dev.mainstay.e2e.maintenance;

import static dev.mainstay.e2e.support.SharedCluster.LONG;

import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.Drain;
import dev.mainstay.e2e.DrainGuard;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.backup.RestoreSteps;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A backup contains the guard's pods, the cordons and the permit. */
@RequiresDocker
@Tag("whole")
class DrainRestoreE2E {
  @Test
  void backupFromTheTimeOfADrainIsRestored() {
    // Given
    Mainstay mainstay = GuardedCluster.idle();
    KubeadmCluster cluster = mainstay.cluster();
    var guard = new DrainGuard(mainstay);
    new BackupGuide(mainstay).awaitIdle();
    LabNode node = mainstay.holder();
    try (Drain drain = Drain.start(cluster, node)) {
      var _ = drain.await(LONG);
    }
    var backup = RestoreSteps.takeBackupForLater(mainstay);
    Drain.uncordon(cluster, node);
    guard.awaitNoPermit();

    // When
    RestoreSteps.assertOlderBackupIsRestored(mainstay, backup);

    // Then
    guard.awaitPermit(node);
    Drain.uncordon(cluster, node);
    guard.awaitIdle();
  }
}
