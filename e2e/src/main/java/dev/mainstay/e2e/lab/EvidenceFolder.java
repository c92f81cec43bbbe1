package dev.mainstay.e2e.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A folder of limited size, safe for concurrent use. It only logs its own errors, because an
 * exception would hide the failure of the test.
 */
final class EvidenceFolder {
  private static final Logger LOG = LoggerFactory.getLogger(EvidenceFolder.class);
  static final int FILE_BYTES = 2 << 20;
  static final long FOLDER_BYTES = 100 << 20;

  private final Path path;
  private final AtomicLong bytes = new AtomicLong();

  EvidenceFolder(Path path) {
    this.path = path;
  }

  void write(String file, String text) {
    byte[] content = text.getBytes(UTF_8);
    write(file, content.length, new ByteArrayInputStream(content));
  }

  /** Keeps the end of a long file, because it is nearest to the failure. */
  void write(String file, long size, InputStream content) {
    long length = Math.min(size, FILE_BYTES);
    Path target = path.resolve(file);
    if (bytes.addAndGet(length) > FOLDER_BYTES) {
      LOG.warn("{} is not kept, because the folder is full", target);
      return;
    }
    try {
      content.skipNBytes(size - length);
      Files.createDirectories(target.getParent());
      Files.write(target, content.readNBytes((int) length));
    } catch (IOException e) {
      LOG.warn("{} is not kept: {}", target, e.toString());
    }
  }
}
