package dev.mainstay.operator.backup.folder;

import dev.mainstay.operator.backup.Digests;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Changes files so that a crash leaves the old or the new content. Only the owner may read them.
 */
final class DurableFiles {
  static final String PRIVATE = "rw-------";
  static final String EXECUTABLE = "rwx------";

  /** Suffix of a file that is still being written. */
  static final String NEW = ".new";

  private DurableFiles() {}

  static void write(Path file, byte[] content, String mode) throws IOException {
    boolean same =
        Files.isRegularFile(file)
            && Files.size(file) == content.length
            && Digests.sha256(file).equals(Digests.sha256(content));
    if (same) {
      chmod(file, mode);
    } else {
      publish(Files.write(emptyDraft(file), content), file, mode);
    }
  }

  static void copy(Path source, Path file, String mode) throws IOException {
    if (Files.isRegularFile(file) && Files.mismatch(source, file) < 0) {
      chmod(file, mode);
      return;
    }
    var draft = emptyDraft(file);
    try (var output = Files.newOutputStream(draft)) {
      Files.copy(source, output);
    }
    publish(draft, file, mode);
  }

  static void publish(Path draft, Path file, String mode) throws IOException {
    chmod(draft, mode);
    sync(draft);
    rename(draft, file);
  }

  static void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    sync(to.resolveSibling("."));
  }

  static void sync(Path path) throws IOException {
    try (var channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  static void chmod(Path path, String mode) throws IOException {
    var permissions = PosixFilePermissions.fromString(mode);
    if (!Files.getPosixFilePermissions(path).equals(permissions)) {
      Files.setPosixFilePermissions(path, permissions);
    }
  }

  static Path draft(Path file) {
    return file.resolveSibling(file.getFileName() + NEW);
  }

  private static Path emptyDraft(Path file) throws IOException {
    var draft = draft(file);
    Files.deleteIfExists(draft);
    return Files.createFile(
        draft, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(PRIVATE)));
  }
}
