package dev.mainstay.operator.etcd.repair.nospace;

import dev.mainstay.operator.etcd.quorum.Alarm;
import dev.mainstay.operator.etcd.repair.nospace.NoSpaceRecovery.Call;
import dev.mainstay.operator.etcd.repair.nospace.NoSpaceRecovery.Phase;
import dev.mainstay.operator.etcd.repair.nospace.NoSpaceRecoveryFacts.Reading;
import dev.mainstay.operator.etcd.repair.nospace.NoSpaceRecoveryFacts.Replica;
import dev.mainstay.operator.etcd.safety.Defragmentation;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The reasons for which a replica takes no step of a NOSPACE recovery. They are checked before each
 * step.
 */
final class NoSpaceRecoveryGates {
  /** A client that fills the database again and again must not cause a pause each time. */
  private static final Duration BETWEEN_CURES = Duration.ofHours(1);

  private NoSpaceRecoveryGates() {}

  /** The most important reason, as text for the status page. */
  static Optional<String> objection(NoSpaceRecoveryFacts facts) {
    return waits(facts.forbidden().or(() -> stopFile(facts)))
        .or(() -> otherCure(facts))
        .or(() -> waits(cluster(facts).or(() -> recentCure(facts))));
  }

  private static Optional<String> waits(Optional<String> reason) {
    return reason.map(text -> "Automatic NOSPACE recovery is blocked: " + text + ".");
  }

  private static Optional<String> stopFile(NoSpaceRecoveryFacts facts) {
    return facts
        .replicas()
        .filter(Replica::stopped)
        .findFirst()
        .map(
            r ->
                "the replica on %s has the stop file (docs/etcd.md#stop-the-recovery)"
                    .formatted(r.node()));
  }

  /** Of two replicas that have both begun, the one with the earlier turn goes on. */
  private static Optional<String> otherCure(NoSpaceRecoveryFacts facts) {
    Stream<Replica> preferred =
        facts.self().cure().open() ? facts.before().stream() : facts.others();
    return Stream.concat(
            facts.replicas().filter(r -> r.cure().phase() == Phase.FAILED),
            preferred.filter(r -> r.cure().active()))
        .findFirst()
        .map(Replica::progress);
  }

  private static Optional<String> cluster(NoSpaceRecoveryFacts facts) {
    if (!facts.alarms(Alarm.Kind.CORRUPT).isEmpty()) {
      return Optional.of("the alarm CORRUPT is active");
    }
    if (facts.clusters() > 1) {
      return Optional.of("members of different clusters answer");
    }
    if (facts.members().isEmpty()) {
      return Optional.of("the members are not known");
    }
    return facts.members().stream()
        .flatMap(m -> member(m).map(text -> m.title() + " " + text).stream())
        .findFirst();
  }

  /**
   * A member answers nothing while it is defragmented, so this also waits for somebody else's call.
   */
  private static Optional<String> member(Reading member) {
    if (!member.problem().isEmpty()) {
      return Optional.of(member.problem());
    }
    Optional<String> risk = Defragmentation.risk(member.version());
    return risk.isPresent() || member.space().quota() > 0
        ? risk
        : Optional.of("reports its quota neither in its status nor in its metrics");
  }

  private static Optional<String> recentCure(NoSpaceRecoveryFacts facts) {
    if (facts.self().cure().open()) {
      return Optional.empty();
    }
    return facts
        .replicas()
        .map(Replica::cure)
        .filter(cure -> cure.sent(Call.Kind.DEFRAGMENT) + cure.sent(Call.Kind.DISARM) > 0)
        .map(NoSpaceRecovery::began)
        .filter(began -> facts.within(BETWEEN_CURES, began))
        .max(Comparator.naturalOrder())
        .map(
            began ->
                "it runs at most once an hour, next at %s. Find the client that fills the database"
                    .formatted(began.plus(BETWEEN_CURES)));
  }
}
