package dev.mainstay.operator.backup.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * etcd's programs.
 *
 * @param folder holds etcd, etcdctl and perhaps etcdutl
 * @param scratch their working directory
 */
public record Programs(Path folder, Path scratch) {
  /** Older images of etcd 3.5 have no etcdutl, and their etcdctl can still restore. */
  public String restorer() {
    return Files.exists(folder.resolve("etcdutl")) ? "etcdutl" : "etcdctl";
  }

  /** False for etcd 3.6 without etcdutl: its etcdctl prints the help of "snapshot" instead. */
  public boolean canRestore(Duration limit) throws IOException {
    if (restorer().equals("etcdutl")) {
      return true;
    }
    try (var child =
        start("etcdctl", "etcdctl's help", List.of("snapshot", "restore", "--help"), "", limit)) {
      return child.result(
          output -> new String(output.readAllBytes(), UTF_8).contains("--data-dir"));
    }
  }

  /** Tells the tools of two images apart. Every pod reads them, and SHA-256 takes much longer. */
  public String toolsChecksum() throws IOException {
    var checksum = new CRC32C();
    long bytes = 0;
    for (var tool : List.of(folder.resolve("etcdctl"), folder.resolve("etcdutl"))) {
      if (Files.exists(tool)) {
        bytes +=
            Files.copy(tool, new CheckedOutputStream(OutputStream.nullOutputStream(), checksum));
      }
    }
    return bytes + "-" + Long.toHexString(checksum.getValue());
  }

  /**
   * The JDK uses the CPU's instructions for SHA-256 only with C2, which costs more than it saves.
   */
  public String sha256(Path file, Duration limit) throws IOException {
    var command = List.of("sha256sum", "--zero", file.toString());
    try (var child = new ChildProcess("sha256sum", command, scratch, "", limit)) {
      return child.result(output -> new String(output.readNBytes(64), UTF_8));
    }
  }

  ChildProcess start(
      String program, String title, List<String> arguments, String input, Duration limit)
      throws IOException {
    var command = new ArrayList<String>();
    command.add(folder.resolve(program).toString());
    command.addAll(arguments);
    return new ChildProcess(title, command, scratch, input, limit);
  }
}
