package dev.mainstay.operator.backup.folder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An empty file, whose time says when lack of space last cost the node a backup. Later pods report
 * it too, so the report survives a killed pod.
 */
public record ShortenedMark(Path file) {
  private static final Duration REPORTED_FOR = Duration.ofDays(1);

  public static ShortenedMark in(Path folder) {
    return new ShortenedMark(folder.resolve("history.shortened"));
  }

  /** Null if there is no mark. */
  public @Nullable Instant time() {
    long millis = file.toFile().lastModified();
    return millis == 0 ? null : Instant.ofEpochMilli(millis);
  }

  /** Null removes the mark. */
  public void set(@Nullable Instant time) throws IOException {
    if (time == null) {
      Files.deleteIfExists(file);
    } else {
      DurableFiles.write(file, new byte[0], DurableFiles.PRIVATE);
      Files.setLastModifiedTime(file, FileTime.from(time));
    }
  }

  public boolean isRecent(Instant now) {
    var time = time();
    return time != null && Duration.between(time, now).abs().compareTo(REPORTED_FOR) < 0;
  }
}
