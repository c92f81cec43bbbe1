package dev.mainstay.operator.backup.folder;

import dev.mainstay.operator.protocol.backup.ProvenBackup;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;

/** Backups of earlier pods, for tests that do not restore them. */
public final class StoredBackups {
  private StoredBackups() {}

  /** Writes a sparse file, and returns the backup's name. */
  public static String write(Path folder, Instant time, long bytes) throws IOException {
    var name = BackupName.of(time, "cp-1");
    var backup =
        new ProvenBackup(name, time.toString(), "m0", 1, 1, bytes, "0".repeat(64), 1, 1, 1, 1);
    var info = new BackupInfo(backup, "cp-1", "ab", "3.6.5", "", Map.of(), "", false, false);
    try (var file = new RandomAccessFile(folder.resolve(name + ".db").toFile(), "rw")) {
      file.setLength(bytes);
    }
    Files.writeString(folder.resolve(name + ".info"), info.text());
    return name;
  }
}
