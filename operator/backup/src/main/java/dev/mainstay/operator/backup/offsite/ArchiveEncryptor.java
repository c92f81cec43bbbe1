package dev.mainstay.operator.backup.offsite;

import static dev.mainstay.operator.protocol.backup.BackupFailure.Cause.OFFSITE_FAILED;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.mainstay.operator.backup.BackupException;
import dev.mainstay.operator.backup.Digests;
import dev.mainstay.operator.backup.folder.BackupInfo;
import dev.mainstay.operator.backup.offsite.ObjectName.Kind;
import dev.mainstay.operator.protocol.backup.BackupOrder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Encrypts a backup, the restore tools and the cluster's keys into the outbox. */
public final class ArchiveEncryptor {
  private static final String CLUSTER_INFO = "cluster.info";

  private final String node;
  private final Recipients recipients;
  private final Path outbox;
  private final Instant now;

  private ArchiveEncryptor(String node, Recipients recipients, Path outbox, Instant now) {
    this.node = node;
    this.recipients = recipients;
    this.outbox = outbox;
    this.now = now;
  }

  /**
   * Encrypts the backup, then the tools, then the keys. After a failure, the files that were
   * encrypted before it stay in the outbox and can be sent.
   *
   * @param kubernetes the node's /etc/kubernetes; read only if the order asks for the keys
   * @param store the folder with the file recipients
   */
  public static void encrypt(
      BackupOrder order,
      String backupName,
      Path backups,
      Path kubernetes,
      Path store,
      Path outbox,
      Instant now)
      throws BackupException {
    var encryptor = new ArchiveEncryptor(order.node(), Recipients.read(store), outbox, now);
    var cluster = encryptor.encryptBackup(backups, backupName);
    encryptor.encryptTools(backups, cluster);
    if (order.keys() && order.stacked()) {
      encryptor.encryptKeys(kubernetes, cluster);
    }
  }

  /** Returns the backup's cluster. After a restore, that may not be the one of the order. */
  private String encryptBackup(Path backups, String name) throws BackupException {
    try {
      var object =
          ObjectName.parse(name + ObjectName.SUFFIX)
              .filter(ObjectName::isBackup)
              .orElseThrow(() -> new IOException("this is not the name of a backup"));
      var info = Files.readAllLines(backups.resolve(name + ".info"), ISO_8859_1);
      if (!info.contains("sha256=" + Digests.sha256(backups.resolve(name + ".db")))) {
        throw new IOException("the file does not have the SHA-256 that its .info file names");
      }
      var cluster = cluster(info);
      write(
          backups,
          List.of(name + ".db", name + ".info"),
          new ObjectName(Kind.BACKUP, object.time(), object.node(), cluster, ""));
      return cluster;
    } catch (IOException e) {
      throw failure("the backup " + name, e, "Check the node's disk, and take a new backup.");
    }
  }

  /** etcd's id is not enough: kubeadm init at the same address gives a new cluster the same one. */
  private static String cluster(List<String> info) {
    var ca = hex(info, BackupInfo.CA, 64).map(hash -> "." + hash.substring(0, 8)).orElse("");
    return hex(info, "cluster-id", 16).map(id -> id + ca).orElse("");
  }

  private static Optional<String> hex(List<String> info, String key, int digits) {
    return info.stream()
        .filter(line -> line.matches(key + "=[0-9a-f]{" + digits + "}"))
        .map(line -> line.substring(key.length() + 1))
        .findFirst();
  }

  private void encryptTools(Path backups, String cluster) throws BackupException {
    try (var programs = Files.list(backups.resolve("bin"))) {
      var files = new ArrayList<>(List.of("restore"));
      programs
          .filter(Files::isRegularFile)
          .map(file -> backups.relativize(file).toString())
          .sorted()
          .forEach(files::add);
      var object = new ObjectName(Kind.TOOLS, now, node, cluster, digest(backups, files));
      // A change of this small file is not worth another upload of etcd's programs.
      if (Files.exists(backups.resolve(CLUSTER_INFO))) {
        files.add(CLUSTER_INFO);
      }
      write(backups, files, object);
    } catch (IOException | UncheckedIOException e) {
      throw failure(
          "the restore tools", e, "Check the node's disk. The next backup installs them again.");
    }
  }

  private void encryptKeys(Path kubernetes, String cluster) throws BackupException {
    try {
      var found = ClusterKeys.find(kubernetes);
      var files = new ArrayList<>(found.files());
      var list = outbox.resolve(AgeArchive.NOT_INCLUDED).toAbsolutePath();
      try {
        if (!found.omitted().isEmpty()) {
          files.add(Files.write(list, found.omitted()).toString());
        }
        write(
            kubernetes,
            files,
            new ObjectName(Kind.KEYS, now, node, cluster, digest(kubernetes, files)));
      } finally {
        Files.deleteIfExists(list);
      }
      if (!found.omittedKeys().isEmpty()) {
        throw new IOException(
            String.join(", ", found.omittedKeys()) + ". The other files are sent");
      }
    } catch (IOException | UncheckedIOException e) {
      throw failure(
          "all of the cluster's keys",
          e,
          "Keep the keys and the encryption configuration below /etc/kubernetes, owned by root. Or"
              + " set the chart's value backup.keys=false and keep a copy of these files"
              + " yourself.");
    }
  }

  private void write(Path folder, List<String> files, ObjectName object) throws IOException {
    AgeArchive.write(folder, files, recipients, outbox.resolve(object.file()));
  }

  /** The recipients count too, because a new recipient must be able to open tools and keys. */
  private String digest(Path folder, List<String> files) throws IOException {
    var digest = Digests.sha256();
    for (var file : files) {
      digest.update((file + "\0" + Digests.sha256(folder.resolve(file)) + "\0").getBytes(UTF_8));
    }
    digest.update(String.join("\0", recipients.keys()).getBytes(UTF_8));
    return Digests.hex(digest).substring(0, 16);
  }

  private BackupException failure(String what, Exception e, String remedy) {
    var start = "Node " + node + " cannot encrypt " + what + ": ";
    var cause =
        switch (e) {
          case NoSuchFileException missing -> missing.getFile() + " is missing";
          case AccessDeniedException denied -> "access to " + denied.getFile() + " is denied";
          default -> String.valueOf(e.getMessage());
        };
    // Java has no exception of its own for a full disk.
    if (cause.contains("No space left on device") || cause.contains("Disk quota exceeded")) {
      return new BackupException(
          OFFSITE_FAILED,
          start
              + "the disk is full. The kubelet's disk needs room for one copy of the backup and of"
              + " etcd's programs. Free some space there.",
          e);
    }
    return new BackupException(OFFSITE_FAILED, start + cause + ". " + remedy, e);
  }
}
