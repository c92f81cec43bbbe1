package dev.mainstay.operator.protocol.restore;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The script {@code restore} as one file: this package's resources, in the order of their names.
 * Nothing from a cluster goes into it, because root runs it on the hosts.
 */
public final class RestoreScript {
  /** Where a replica of the operator serves it. */
  public static final String PAGE = "/restore";

  private static final List<String> PARTS =
      List.of(
          "01-basics.sh",
          "02-backups.sh",
          "02-keys.sh",
          "03-members.sh",
          "04-etcd.sh",
          "05-manifests.sh",
          "05-node.sh",
          "06-tools.sh",
          "07-data.sh",
          "07-record.sh",
          "08-advice.sh",
          "09-plan.sh",
          "10-restore.sh",
          "11-rejoin.sh",
          "12-facts.sh",
          "12-undo.sh",
          "13-copy-checks.sh",
          "14-copy.sh",
          "15-read.sh",
          "16-export-rules.sh",
          "17-export-create.sh",
          "17-export.sh",
          "18-main.sh");

  private RestoreScript() {}

  /** Writes the script to the given file. The image has it there for the sidecar. */
  public static void main(String[] args) throws IOException {
    Files.writeString(Path.of(args[0]), text());
  }

  public static String text() {
    return PARTS.stream().map(RestoreScript::read).collect(Collectors.joining());
  }

  /** In hex, as {@code sha256sum} prints it. */
  public static String sha256() {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(text().getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  private static String read(String name) {
    try (var part = RestoreScript.class.getResourceAsStream(name)) {
      if (part == null) {
        throw new IOException("the image lacks the part " + name + " of the restore script");
      }
      return new String(part.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
