package dev.mainstay.e2e.lab;

import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps what explains a failure in a folder below {@code e2e/target/failures}: the records of the
 * probes, and a {@link ClusterDump}. Tests run one after the other, so there is one current test.
 */
public final class Evidence {
  private static final Logger LOG = LoggerFactory.getLogger(Evidence.class);
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss.SSS");

  /** A broken cluster fails every following test, and the first failures tell the most. */
  private static final int MAX_FOLDERS = 10;

  /** A benchmark starts hundreds of probes, and never begins a test. */
  private static final int MAX_RECORDS = 16;

  private record Recording(String file, Supplier<String> text) {}

  private static final Deque<Recording> RECORDS = new ArrayDeque<>();
  private static String test = "lab";
  private static @Nullable Path kept;
  private static int folders;

  private Evidence() {}

  /** Forgets the previous test. */
  static synchronized void begin(String name) {
    test = name;
    kept = null;
    RECORDS.clear();
  }

  /** Adds a record, which is only read if the test fails. */
  public static synchronized void add(String file, Supplier<String> text) {
    if (RECORDS.size() == MAX_RECORDS) {
      RECORDS.removeFirst();
    }
    // GitHub refuses an artifact with a colon in a file name, as in an IPv6 address.
    RECORDS.add(new Recording(file.replace(':', '_'), text));
  }

  /**
   * Writes the evidence of the current test, once. Code that repairs or removes a cluster after a
   * failure calls this first, because JUnit learns of the failure only afterwards.
   *
   * @return the folder; empty if this process has written too many
   */
  public static synchronized Optional<Path> keep() {
    if (kept == null && folders < MAX_FOLDERS) {
      folders++;
      String name = TIME.format(LocalDateTime.now(ZoneOffset.UTC)) + "-" + test;
      Path path = LabFiles.directory().resolveSibling("failures").resolve(name);
      var folder = new EvidenceFolder(path);
      int number = 0;
      for (Recording recording : RECORDS) {
        folder.write(++number + "-" + recording.file(), recording.text().get());
      }
      ClusterDump.write(folder);
      LOG.info("logs and resources are in {}", path);
      kept = path;
    }
    return Optional.ofNullable(kept);
  }
}
