package dev.mainstay.operator.etcd.backup;

import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.BackupStatus.Comparison;
import dev.mainstay.api.v1alpha1.BackupStatus.Failure;
import dev.mainstay.api.v1alpha1.BackupStatus.Hash;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Chooses the member that sends the next snapshot, and the node that keeps it. */
record SourceChoice(boolean stacked, BackupStatus status, ClusterState cluster, Instant now) {

  /**
   * The followers take turns, so that the copies spread. While backups fail, every member gets its
   * turn: the leader after the followers, and those on cordoned nodes last.
   */
  Optional<Source> source() {
    String used =
        Optional.ofNullable(status.comparison()).map(Comparison::hash).map(Hash::member).orElse("");
    int failures = Optional.ofNullable(status.failure()).map(Failure::count).orElse(0);
    Comparator<Source> leastRecent = Comparator.comparing(s -> attempt(node(s).orElseThrow()));
    List<Source> ranked =
        cluster.sources().stream()
            .filter(source -> node(source).isPresent())
            .sorted(
                Comparator.comparing((Source source) -> cordoned(node(source).orElseThrow()))
                    .thenComparing(Source::leader)
                    .thenComparing(Source::slow)
                    .thenComparing(leastRecent)
                    .thenComparing(source -> source.member().equals(used)))
            .toList();
    if (!stacked && !ranked.isEmpty()) {
      // The status has no attempts of external members, but their order stays while they fail.
      return Optional.of(ranked.get(failures % ranked.size()));
    }
    List<String> failed =
        status.nodes().stream()
            .filter(n -> n.attemptTime() != null)
            .map(n -> n.name())
            .sorted(Comparator.comparing(this::attempt).reversed())
            .limit(failures)
            .toList();
    return ranked.stream()
        .filter(source -> !failed.contains(source.node()))
        .findFirst()
        .or(() -> ranked.stream().min(leastRecent));
  }

  Optional<String> node(Source source) {
    return cluster.ready().stream()
        .filter(node -> !stacked || node.equals(source.node()))
        .min(
            Comparator.comparing((String node) -> status.failure() == null && cordoned(node))
                .thenComparing(this::attempt));
  }

  private boolean cordoned(String node) {
    return cluster.cordoned().contains(node);
  }

  private Instant attempt(String node) {
    return status.nodes().stream()
        .filter(n -> n.name().equals(node))
        .map(n -> Times.past(n.attemptTime(), now))
        .findFirst()
        .orElse(Instant.EPOCH);
  }
}
