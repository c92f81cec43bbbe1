package dev.mainstay.operator.backup.folder;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** The name of a backup, such as etcd-20261227T091500Z-cp-2. Names sort by time. */
final class BackupName {
  static final String PATTERN = "etcd-[0-9]{8}T[0-9]{6}Z-[A-Za-z0-9._-]+";

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private BackupName() {}

  static String of(Instant time, String node) {
    return "etcd-" + TIME.format(time) + "-" + SafeText.name(node);
  }
}
