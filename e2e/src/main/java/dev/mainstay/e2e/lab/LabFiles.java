package dev.mainstay.e2e.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Writes files to {@code e2e/target/lab} in the checkout. */
final class LabFiles {
  private LabFiles() {}

  /** Writes a file that only its owner can read, because a kubeconfig contains a private key. */
  static Path write(String fileName, String content) {
    try {
      Path file = Files.createDirectories(directory()).resolve(fileName);
      Files.writeString(file, content);
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
      return file;
    } catch (IOException e) {
      throw new LabException("cannot write " + fileName, e);
    }
  }

  static Path directory() {
    Path start = Path.of("").toAbsolutePath();
    for (Path dir = start; dir != null; dir = dir.getParent()) {
      if (Files.exists(dir.resolve("e2e/lab/setup.sh"))) {
        return dir.resolve("e2e/target/lab");
      }
    }
    return start.resolve("target/lab");
  }
}
