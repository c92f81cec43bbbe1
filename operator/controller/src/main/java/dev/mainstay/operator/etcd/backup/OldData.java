package dev.mainstay.operator.etcd.backup;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.Warning;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.Warnings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Data that the restore script has set aside on a node, and that nobody has deleted. */
public record OldData(String node, String directory, String time) {
  /** Leaves time to find out that a restore has to be undone. */
  private static final Duration GRACE = Duration.ofDays(1);

  private static final Pattern PATH =
      Pattern.compile(
          "^(/.+)/member\\.(?:before|undone)-(\\d{4})(\\d\\d)(\\d\\dT\\d\\d)(\\d\\d)(\\d\\dZ)$");

  /** One warning for each path of the data directory, so that its command fits all its nodes. */
  static List<Warning> warnings(BackupStatus status, Instant now) {
    return status.nodes().stream()
        .flatMap(n -> Stream.ofNullable(n.oldData()).flatMap(path -> of(n.name(), path)))
        .filter(old -> Times.passed(old.time(), GRACE, now))
        .collect(groupingBy(OldData::patterns, TreeMap::new, mapping(OldData::node, joining(", "))))
        .entrySet()
        .stream()
        .map(nodes -> warning(nodes.getValue(), nodes.getKey()))
        .toList();
  }

  /** The warnings that name another node than before, so that cleaning one up raises no Event. */
  public static List<Warning> added(@Nullable EtcdTopologyStatus before, List<Warning> now) {
    List<Warning> known =
        before == null || before.warnings() == null ? List.of() : before.warnings();
    return now.stream().filter(one -> !nodes(known).containsAll(nodes(List.of(one)))).toList();
  }

  private static List<String> nodes(List<Warning> warnings) {
    return warnings.stream()
        .filter(one -> one.reason().equals(EtcdReason.OLD_DATA_KEPT.text()))
        .flatMap(one -> Stream.of(one.subject().split(", ", -1)))
        .toList();
  }

  private static Warning warning(String nodes, String patterns) {
    return Warnings.of(
        EtcdReason.OLD_DATA_KEPT,
        nodes,
        ("The data that etcd had before a restore has been kept for more than a day on %s. It"
                + " contains all Secrets of that time, and takes disk space. If you no longer need"
                + " to undo the restore, run there as root: rm -rf %s")
            .formatted(Excerpt.cut(nodes, 253), patterns));
  }

  private static Stream<OldData> of(String node, String path) {
    return PATH.matcher(path)
        .results()
        .map(
            m ->
                new OldData(
                    node,
                    m.group(1),
                    "%s-%s-%s:%s:%s"
                        .formatted(m.group(2), m.group(3), m.group(4), m.group(5), m.group(6))));
  }

  private String patterns() {
    String word =
        directory.matches("[\\w/.-]+") ? directory : "'" + directory.replace("'", "'\\''") + "'";
    return word + "/member.{before,undone}-*";
  }
}
