package dev.mainstay.operator.backup.folder;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.mainstay.operator.protocol.backup.ProvenBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The backups of a node. A backup counts if NAME.db and NAME.info exist and agree on the size.
 *
 * <p>The snapshot is called NAME.new until its info is on the disk, and again before its info is
 * deleted. So a killed run always leaves a NAME.new that marks its files. A NAME.db or NAME.info
 * without that mark was put there by somebody else, and stays.
 */
public final class BackupFolder {
  private static final String DB = ".db";
  private static final String INFO = ".info";

  /** An empty file, which the restore script touches. */
  private static final String RESTORED = ".restored";

  private static final long MAX_INFO_BYTES = 64 * 1024;
  private static final Pattern SNAPSHOT_DRAFT =
      Pattern.compile("(" + BackupName.PATTERN + ")\\.new");

  /** etcdctl writes to NAME.new.part, and renames that when it has all bytes. */
  private static final Pattern PART = Pattern.compile(BackupName.PATTERN + "\\.part");

  private final Path path;

  public BackupFolder(Path path) {
    this.path = path;
  }

  /** The name and time of a new backup. */
  public record Slot(String name, Instant time) {}

  /** Takes the next free second if a backup has this one, as after the clock was set back. */
  public Slot freeSlot(Instant now, String node) {
    for (var time = now.truncatedTo(ChronoUnit.SECONDS); ; time = time.plusSeconds(1)) {
      var name = BackupName.of(time, node);
      if (!exists(name + DB) && !exists(name + INFO)) {
        return new Slot(name, time);
      }
    }
  }

  /** Where the snapshot lies until it is proven. */
  public Path draft(String name) {
    return path.resolve(name + DurableFiles.NEW);
  }

  /** The backups that count, oldest first. */
  public List<ProvenBackup> proven() throws IOException {
    return infos().stream().map(BackupInfo::backup).toList();
  }

  /** The same backups, for {@link Retention}. */
  public List<StoredBackup> stored() throws IOException {
    var stored = new ArrayList<StoredBackup>();
    for (var info : infos()) {
      var backup = info.backup();
      var time = Instant.parse(backup.time());
      var mark = path.resolve(backup.name() + RESTORED);
      var requested = info.requested() ? time : null;
      var chosen = Files.exists(mark) ? Files.getLastModifiedTime(mark).toInstant() : requested;
      stored.add(
          new StoredBackup(
              backup.name(),
              time,
              info.clusterId(),
              backup.revision(),
              backup.bytes(),
              chosen,
              info.limitable()));
    }
    return stored;
  }

  /** The same backups with all their metadata. */
  public List<BackupInfo> infos() throws IOException {
    return fileNames().stream()
        .filter(file -> file.endsWith(INFO))
        .flatMap(file -> read(file.substring(0, file.length() - INFO.length())).stream())
        .toList();
  }

  /**
   * The fingerprints of all encryption configurations that a backup here or a fetched one names,
   * also one that is damaged or has a later format.
   */
  public Set<String> neededKeys() throws IOException {
    var line = BackupInfo.ENCRYPTION + "=";
    var needed = new HashSet<String>();
    for (var folder :
        Stream.of(path, path.resolve("fetched")).filter(Files::isDirectory).toList()) {
      try (var infos = Files.newDirectoryStream(folder, "etcd-*" + INFO)) {
        for (var info : infos) {
          if (Files.isRegularFile(info) && Files.size(info) <= MAX_INFO_BYTES) {
            Files.readAllLines(info, ISO_8859_1).stream()
                .filter(text -> text.startsWith(line))
                .forEach(text -> needed.add(text.substring(line.length())));
          }
        }
      }
    }
    return needed;
  }

  /** Makes the draft a backup. It counts from the last rename on. */
  public void keep(BackupInfo info) throws IOException {
    var name = info.backup().name();
    DurableFiles.chmod(draft(name), DurableFiles.PRIVATE);
    DurableFiles.sync(draft(name));
    DurableFiles.write(
        path.resolve(name + INFO), info.text().getBytes(UTF_8), DurableFiles.PRIVATE);
    DurableFiles.rename(draft(name), path.resolve(name + DB));
  }

  /** Deletes the backups that a new one has made surplus. */
  public void prune(String justMade, Retention retention) throws IOException {
    var stored = stored();
    // A backup that does not count must not replace one that does.
    if (stored.stream().noneMatch(backup -> backup.name().equals(justMade))) {
      throw new IOException(justMade + " was written but cannot be read back");
    }
    delete(retention.surplus(stored, justMade));
  }

  public void delete(List<StoredBackup> backups) throws IOException {
    for (var backup : backups) {
      var name = backup.name();
      DurableFiles.rename(path.resolve(name + DB), draft(name));
      discard(name);
    }
  }

  /** Removes the files of failed and killed runs. The caller holds the {@link FolderLock}. */
  public void removeLeftovers() throws IOException {
    for (var file : fileNames()) {
      if (!Files.isRegularFile(path.resolve(file), LinkOption.NOFOLLOW_LINKS)) {
        continue;
      }
      var draft = SNAPSHOT_DRAFT.matcher(file);
      if (draft.matches()) {
        discard(draft.group(1));
      } else if (PART.matcher(file).matches()) {
        Files.delete(path.resolve(file));
      }
    }
    for (var file : RestoreKit.FILES) {
      Files.deleteIfExists(DurableFiles.draft(path.resolve(file)));
    }
  }

  private void discard(String name) throws IOException {
    if (!exists(name + DB)) {
      Files.deleteIfExists(path.resolve(name + INFO));
      Files.deleteIfExists(path.resolve(name + RESTORED));
    }
    Files.delete(draft(name));
  }

  private Optional<BackupInfo> read(String name) {
    var info = path.resolve(name + INFO);
    var db = path.resolve(name + DB);
    try {
      if (!Files.isRegularFile(info)
          || !Files.isRegularFile(db)
          || Files.size(info) > MAX_INFO_BYTES) {
        return Optional.empty();
      }
      long bytes = Files.size(db);
      return BackupInfo.parse(Files.readString(info, ISO_8859_1))
          .filter(found -> found.backup().name().equals(name) && found.backup().bytes() == bytes);
    } catch (IOException _) {
      // One unreadable backup must not hide the others.
      return Optional.empty();
    }
  }

  private boolean exists(String file) {
    return Files.exists(path.resolve(file), LinkOption.NOFOLLOW_LINKS);
  }

  private List<String> fileNames() throws IOException {
    try (var files = Files.list(path)) {
      return files.map(file -> String.valueOf(file.getFileName())).sorted().toList();
    }
  }
}
