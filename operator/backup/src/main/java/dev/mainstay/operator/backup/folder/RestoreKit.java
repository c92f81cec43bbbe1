package dev.mainstay.operator.backup.folder;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.mainstay.operator.protocol.backup.BackupOrder;
import dev.mainstay.operator.protocol.restore.RestoreScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Puts everything that a restore needs beside the backups. Equal files are not written again. */
public final class RestoreKit {
  static final List<String> FILES =
      List.of("restore", "cluster.info", "bin/etcdctl", "bin/etcdutl");

  private RestoreKit() {}

  /** Only tools that have restored a backup replace the node's. A node without tools takes any. */
  public static void install(Path folder, Path programs, BackupOrder order, boolean toolsAreProven)
      throws IOException {
    boolean hasTools =
        Files.exists(folder.resolve("bin/etcdctl")) || Files.exists(folder.resolve("bin/etcdutl"));
    if (toolsAreProven || !hasTools) {
      installTools(folder, programs);
    }
    DurableFiles.write(
        folder.resolve("cluster.info"), clusterInfo(order).getBytes(UTF_8), DurableFiles.PRIVATE);
    DurableFiles.write(
        folder.resolve("restore"), RestoreScript.text().getBytes(UTF_8), DurableFiles.EXECUTABLE);
  }

  private static void installTools(Path folder, Path programs) throws IOException {
    var bin = Files.createDirectories(folder.resolve("bin"));
    DurableFiles.chmod(bin, DurableFiles.EXECUTABLE);
    // In this order, a pod that is killed in between leaves a program that restores.
    boolean etcdutl = Files.exists(programs.resolve("etcdutl"));
    if (etcdutl) {
      DurableFiles.copy(
          programs.resolve("etcdutl"), bin.resolve("etcdutl"), DurableFiles.EXECUTABLE);
    }
    DurableFiles.copy(programs.resolve("etcdctl"), bin.resolve("etcdctl"), DurableFiles.EXECUTABLE);
    if (!etcdutl) {
      // The script would prefer it, although it belongs to another version of etcd.
      Files.deleteIfExists(bin.resolve("etcdutl"));
    }
  }

  private static String clusterInfo(BackupOrder order) {
    return String.join(
        "\n",
        "format=1",
        "topology=" + SafeText.name(order.topology()),
        "stacked=" + order.stacked(),
        "members=" + SafeText.members(order.members()),
        "");
  }
}
