package dev.mainstay.operator.protocol.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/** Replaces a file through a draft, so that readers see either the old or the new content. */
public record AtomicFile(Path file, Path draft) {
  public AtomicFile(Path file) {
    this(file, file.resolveSibling(file.getFileName() + ".new"));
  }

  public void write(byte[] content) throws IOException {
    replace(content, StandardOpenOption.WRITE);
  }

  /** The content reaches the disk before the name does, so a power loss leaves a whole file. */
  public void writeDurably(byte[] content) throws IOException {
    Files.createDirectories(file.getParent());
    replace(content, StandardOpenOption.SYNC);
  }

  /** Only the owner can read the content, also in the draft. */
  public void writeSecret(byte[] content) throws IOException {
    Files.createDirectories(file.getParent());
    Files.deleteIfExists(draft);
    var ownerOnly = PosixFilePermissions.fromString("rw-------");
    Files.createFile(draft, PosixFilePermissions.asFileAttribute(ownerOnly));
    write(content);
  }

  private void replace(byte[] content, StandardOpenOption how) throws IOException {
    Files.write(
        draft, content, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, how);
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
  }
}
