package dev.mainstay.operator.backup.offsite;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.Comparator;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The name of an encrypted file, in the outbox and in the bucket. These names are stored data.
 *
 * @param cluster etcd's cluster id, then a dot and the beginning of the CA's fingerprint if that is
 *     known. Empty in the names of older versions, which read it as a part of the node's name
 * @param digest of the content and the recipients; empty for a backup
 */
record ObjectName(Kind kind, Instant time, String node, String cluster, String digest) {
  static final String SUFFIX = ".tar.age";
  static final Comparator<ObjectName> OLDEST_FIRST =
      Comparator.comparing(ObjectName::time).thenComparing(ObjectName::file);

  /** The name of a Node has no underscore. */
  private static final String ORIGIN = "([\\w.-]{1,253}?)(?:_([0-9a-f]{16}(?:\\.[0-9a-f]{8})?))?";

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT)
          .withResolverStyle(ResolverStyle.STRICT)
          .withZone(ZoneOffset.UTC);

  /** In the order of sending: a backup in the bucket always has its tools and keys there. */
  enum Kind {
    TOOLS("tools", "-([0-9a-f]{16})"),
    KEYS("keys", "-([0-9a-f]{16})"),
    BACKUP("etcd", "()");

    private final String word;
    private final Pattern pattern;

    Kind(String word, String digest) {
      this.word = word;
      this.pattern =
          Pattern.compile(word + "-(\\d{8}T\\d{6}Z)-" + ORIGIN + digest + "\\.tar\\.age");
    }
  }

  /** Empty if Mainstay has not made this name. */
  static Optional<ObjectName> parse(String file) {
    for (var kind : Kind.values()) {
      var match = kind.pattern.matcher(file);
      if (match.matches()) {
        try {
          var time = TIME.parse(match.group(1), Instant::from);
          var cluster = Objects.requireNonNullElse(match.group(3), "");
          return Optional.of(new ObjectName(kind, time, match.group(2), cluster, match.group(4)));
        } catch (DateTimeParseException e) {
          return Optional.empty();
        }
      }
    }
    return Optional.empty();
  }

  /** Kind, time and node. For a backup, this is its name on the node. */
  String stem() {
    return kind.word + "-" + TIME.format(time) + "-" + node;
  }

  String file() {
    return stem()
        + (cluster.isEmpty() ? "" : "_" + cluster)
        + (isBackup() ? "" : "-" + digest)
        + SUFFIX;
  }

  /** The beginning of the CA's fingerprint; empty if it is not known. */
  String ca() {
    return cluster.replaceFirst("[^.]*\\.?", "");
  }

  boolean isBackup() {
    return kind == Kind.BACKUP;
  }

  boolean isVersionOf(ObjectName other) {
    return kind == other.kind && node.equals(other.node) && cluster.equals(other.cluster);
  }
}
