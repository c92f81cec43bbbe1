package dev.mainstay.operator.backup.take;

import dev.mainstay.operator.backup.Scripts;
import dev.mainstay.operator.backup.folder.DiskSpace;
import dev.mainstay.operator.protocol.backup.BackupOrder;
import dev.mainstay.operator.protocol.backup.TakeResult;
import dev.mainstay.operator.testing.LabPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/** The folders of a backup pod, with scripts in place of etcd's programs that can add faults. */
final class FakeNode {
  final Path backups;
  final Path programs;
  final Path scratch;
  final Path kubernetes;
  final Path keptKeys;
  private final Path root;

  Instant now = Instant.parse("2026-12-27T09:15:00Z");
  Pod.Disks disks = _ -> new DiskSpace(50L << 30, 100L << 30);
  Duration saveLimit = Duration.ofMinutes(1);

  FakeNode(Path root) throws IOException {
    this.root = root;
    backups = Files.createDirectories(root.resolve("backups"));
    programs = Files.createDirectories(root.resolve("programs"));
    scratch = Files.createDirectories(root.resolve("scratch"));
    kubernetes = Files.createDirectories(root.resolve("kubernetes"));
    keptKeys = Files.createDirectories(kubernetes.resolve("mainstay-keys"));
    Files.createDirectories(root.resolve("store"));
    Files.createDirectories(root.resolve("outbox"));
    script("etcd", "exec '" + LabPrograms.path("etcd") + "' \"$@\"");
    script("etcdutl", "exec '" + LabPrograms.path("etcdutl") + "' \"$@\"");
    onSave("real \"$@\"");
  }

  /** Replaces {@code etcdctl snapshot save}. The file is $3, and {@code real} is etcdctl. */
  void onSave(String commands) throws IOException {
    script(
        "etcdctl",
        """
        real() { '%s' "$@"; }
        if [ "$1 $2" = "snapshot save" ]; then
          %s
        else
          real "$@"
        fi
        """
            .formatted(LabPrograms.path("etcdctl"), commands));
  }

  void script(String name, String commands) throws IOException {
    Scripts.write(programs.resolve(name), "#!/bin/sh\nset -e\n" + commands + "\n");
  }

  /** Runs a pod. The next one runs 15 minutes later. */
  TakeResult take(BackupOrder order) {
    var folders =
        new Pod.Folders(
            backups,
            "/var/lib/backups",
            programs,
            scratch,
            kubernetes,
            root.resolve("store"),
            root.resolve("outbox"),
            new DataDirectory(root, ""),
            keptKeys);
    var limits =
        new Pod.Limits(
            Duration.ofMillis(200), Duration.ofSeconds(20), saveLimit, Duration.ofMinutes(1));
    var result =
        new BackupRun(
                new Pod(
                    folders,
                    List.of(),
                    limits,
                    disks,
                    InstantSource.fixed(now),
                    System::nanoTime,
                    _ -> {}),
                order)
            .run();
    now = now.plus(Duration.ofMinutes(15));
    return result;
  }

  /** The files of backups, proven or not. */
  List<String> backupFiles() throws IOException {
    try (var files = Files.list(backups)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.startsWith("etcd-"))
          .sorted()
          .toList();
    }
  }

  static BackupOrder order(LiveEtcd etcd) throws IOException {
    return order(etcd, new BackupOrder.Snapshot("m0", etcd.url(0), etcd.url(0), null));
  }

  static BackupOrder order(LiveEtcd etcd, BackupOrder.Snapshot snapshot) throws IOException {
    return new BackupOrder(
        "main",
        "cp-1",
        true,
        etcd.client().status().clusterId(),
        etcd.peers(),
        2,
        snapshot,
        false,
        false,
        0,
        false,
        List.of(),
        0,
        null,
        null);
  }

  /** The order of a pod that takes no backup. */
  static BackupOrder visit(List<String> provenTools) {
    return new BackupOrder(
        "main",
        "cp-1",
        false,
        "0",
        List.of(),
        2,
        null,
        false,
        false,
        0,
        false,
        provenTools,
        0,
        null,
        null);
  }
}
