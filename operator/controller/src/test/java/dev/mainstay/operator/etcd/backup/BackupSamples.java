package dev.mainstay.operator.etcd.backup;

import dev.mainstay.api.v1alpha1.BackupSpec;
import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.operator.protocol.backup.BackupOrder;
import dev.mainstay.operator.protocol.backup.ProvenBackup;
import dev.mainstay.operator.protocol.backup.SendResult;
import dev.mainstay.operator.protocol.backup.TakeResult;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Backups with the usual values for all that a test does not name. */
public final class BackupSamples {
  public static final BackupSettings SETTINGS = settings("");

  private BackupSamples() {}

  public static BackupSettings settings(String etcdImage) {
    return new BackupSettings(
        "mainstay:1",
        etcdImage,
        "/var/lib/mainstay/etcd",
        List.of("bucket"),
        true,
        List.of("etcd-client"),
        new BackupSettings.Certificates(
            "/etc/kubernetes/pki/etcd", "ca.crt", "client.crt", "client.key", true),
        "");
  }

  public static ProvenBackup proven(String node, Instant time) {
    String at = time.truncatedTo(ChronoUnit.SECONDS).toString();
    return new ProvenBackup(
        "etcd-" + at + "-" + node, at, node, 7, 5, 1 << 20, "ab", 900, 1100, 500, 5);
  }

  /** With one backup, which is also off-site. */
  public static BackupStatus status(String node, Instant time) {
    ProvenBackup backup = proven(node, time);
    var order =
        new BackupOrder(
            "main", node, true, "c1", List.of(), 8, null, true, true, 0, false, List.of(), 0, null,
            null);
    var outcome =
        new Outcome(
            new Task(order, "bucket", null, false, 0, false, false),
            backup.time(),
            new TakeResult(
                null, backup, 1, null, null, null, null, null, false, false, null, null, false,
                null, null, null),
            new SendResult(backup.name(), 300, null),
            null);
    BackupStatus status = BackupLedger.after(BackupLedger.empty(SETTINGS.hostPath()), outcome);
    return BackupLedger.current(
        status, new BackupSpec(15, 8, null, 0, null, null), List.of(), "bucket", null, null, time);
  }
}
