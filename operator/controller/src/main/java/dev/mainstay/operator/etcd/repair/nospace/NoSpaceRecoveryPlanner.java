package dev.mainstay.operator.etcd.repair.nospace;

import dev.mainstay.operator.etcd.client.MemberStatus.Space;
import dev.mainstay.operator.etcd.quorum.Storage;
import dev.mainstay.operator.etcd.repair.nospace.NoSpaceRecovery.Call;
import dev.mainstay.operator.etcd.repair.nospace.NoSpaceRecovery.Phase;
import dev.mainstay.operator.etcd.repair.nospace.NoSpaceRecoveryFacts.Reading;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The choice of the next step of a NOSPACE recovery: compact, defragment one member after the
 * other, disarm. The sizes of the files say whether a call has worked, because etcd goes on after a
 * timeout.
 */
public final class NoSpaceRecoveryPlanner {
  /** There is no Lease, so each replica leaves this time to each one before it. */
  private static final Duration TURN = Duration.ofSeconds(15);

  /** Deleted objects free no space before a compaction, and that of Kubernetes needs a write. */
  private static final Duration COMPACT_AGAIN = Duration.ofSeconds(30);

  /** For calls that do no harm when they are repeated. An election can drop one. */
  private static final int TRIES = 3;

  private static final Call COMPACT = new Call(Call.Kind.COMPACT, 0);
  private static final Call DISARM = new Call(Call.Kind.DISARM, 0);

  private final NoSpaceRecoveryFacts facts;
  private final NoSpaceRecovery cure;

  private NoSpaceRecoveryPlanner(NoSpaceRecoveryFacts facts) {
    this.facts = facts;
    this.cure = facts.self().cure();
  }

  /** Pure. */
  public static NoSpaceRecoveryStep next(NoSpaceRecoveryFacts facts) {
    var planner = new NoSpaceRecoveryPlanner(facts);
    return facts.alarmEnded()
        ? planner.end()
        : NoSpaceRecoveryGates.objection(facts)
            .<NoSpaceRecoveryStep>map(NoSpaceRecoveryStep.Wait::new)
            .orElseGet(planner::proceed);
  }

  private NoSpaceRecoveryStep end() {
    if (!cure.open()) {
      return new NoSpaceRecoveryStep.Wait("");
    }
    if (cure.phase() != Phase.RUNNING || cure.sent(Call.Kind.DISARM) == 0) {
      return new NoSpaceRecoveryStep.Note(
          cure.in(
              Phase.OVER,
              "NOSPACE recovery was not completed: the alarm was disarmed externally."));
    }
    long largest = facts.members().stream().mapToLong(m -> m.space().size()).max().orElse(0);
    return new NoSpaceRecoveryStep.Note(
        cure.in(
            Phase.CURED,
            ("NOSPACE recovery succeeded, and etcd accepts writes again. Members defragmented: %d"
                    + " of %d. The largest file has %d MiB.")
                .formatted(cure.sent(Call.Kind.DEFRAGMENT), facts.members().size(), mib(largest))));
  }

  private NoSpaceRecoveryStep proceed() {
    if (!cure.open()) {
      return facts.queued().compareTo(TURN.multipliedBy(facts.before().size())) < 0
          ? new NoSpaceRecoveryStep.Queue()
          : begin();
    }
    Optional<Reading> tooLarge = firstFull(Space::inUse);
    if (cure.phase() == Phase.TOO_LARGE) {
      return tooLarge.isPresent() ? awaitDeletions() : begin();
    }
    Optional<Reading> largeFile = firstFull(Space::size);
    if (largeFile.isEmpty()) {
      return repeatable(DISARM, "Disarming the alarm.", "the alarm could not be disarmed");
    }
    if (cure.compacted() == null) {
      return repeatable(COMPACT, "Compacting the database.", "etcd did not compact");
    }
    return tooLarge.map(this::stopForSize).orElseGet(() -> defragment(largeFile.get()));
  }

  private NoSpaceRecoveryStep begin() {
    return new NoSpaceRecoveryStep.Note(
        NoSpaceRecovery.begin(facts.now().truncatedTo(ChronoUnit.SECONDS)));
  }

  /**
   * One that was defragmented in vain comes first, because it ends the cure. The leader comes last,
   * so that a fault hits a follower.
   */
  private Optional<Reading> firstFull(ToLongFunction<Space> bytes) {
    return facts.members().stream()
        .filter(
            m -> 100.0 * bytes.applyAsLong(m.space()) / m.space().quota() >= Storage.FULL_PERCENT)
        .min(
            Comparator.comparing((Reading m) -> !cure.calls().contains(defragmentation(m)))
                .thenComparing(Reading::leads)
                .thenComparing(Reading::id, Long::compareUnsigned));
  }

  private NoSpaceRecoveryStep stopForSize(Reading member) {
    return new NoSpaceRecoveryStep.Note(
        cure.in(
            Phase.TOO_LARGE,
            ("NOSPACE recovery has stopped: the data itself is too large. After a compaction, %s"
                    + " uses %d MiB of its quota of %d MiB. Delete objects or raise"
                    + " --quota-backend-bytes; below %d %% the recovery starts again. See"
                    + " docs/etcd.md#the-data-is-too-large.")
                .formatted(
                    member.title(),
                    mib(member.space().inUse()),
                    mib(member.space().quota()),
                    Storage.FULL_PERCENT)));
  }

  private NoSpaceRecoveryStep awaitDeletions() {
    Instant last = cure.compacted();
    // Noted as done beforehand, so that a compaction that fails is not repeated sooner.
    return last != null && facts.within(COMPACT_AGAIN, last)
        ? new NoSpaceRecoveryStep.Wait(facts.self().progress())
        : new NoSpaceRecoveryStep.Send(cure.answered(COMPACT, facts.now()), COMPACT);
  }

  private NoSpaceRecoveryStep defragment(Reading member) {
    Call call = defragmentation(member);
    if (cure.calls().contains(call)) {
      return notShrunk(member);
    }
    return new NoSpaceRecoveryStep.Send(
        cure.sending(call, "Defragmenting %s.".formatted(member.title())), call);
  }

  /** A running member would have finished the work without the connection. */
  private NoSpaceRecoveryStep notShrunk(Reading member) {
    if (cure.error().equals(NoSpaceRecovery.CUT_OFF)) {
      return fail(
          "%s stopped during its defragmentation, most likely killed by the kubelet after failed liveness probes"
              .formatted(member.title()),
          "Give it more time (docs/etcd.md#before-you-defragment)");
    }
    return fail(
        "the defragmentation of %s did not shrink its file".formatted(member.title()),
        "Check that its disk has room for a copy of %d MiB and that it did not restart meanwhile"
            .formatted(mib(member.space().inUse())));
  }

  private static long mib(long bytes) {
    return Math.ceilDiv(bytes, 1 << 20);
  }

  private static Call defragmentation(Reading member) {
    return new Call(Call.Kind.DEFRAGMENT, member.id());
  }

  private NoSpaceRecoveryStep repeatable(Call call, String doing, String failure) {
    return cure.sent(call.kind()) < TRIES
        ? new NoSpaceRecoveryStep.Send(cure.sending(call, doing), call)
        : fail(failure + " in " + TRIES + " tries", "Check etcd's log");
  }

  private NoSpaceRecoveryStep fail(String what, String remedy) {
    return new NoSpaceRecoveryStep.Note(
        cure.in(
            Phase.FAILED,
            ("NOSPACE recovery failed and will not be retried: %s%s. %s, and follow the steps on"
                    + " the status page. See docs/etcd.md#automatic-nospace-recovery.")
                .formatted(what, cure.error().isEmpty() ? "" : " (" + cure.error() + ")", remedy)));
  }
}
