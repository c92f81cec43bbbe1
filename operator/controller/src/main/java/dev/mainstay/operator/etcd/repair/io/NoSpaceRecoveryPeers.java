package dev.mainstay.operator.etcd.repair.io;

import dev.mainstay.operator.etcd.repair.nospace.NoSpaceRecovery;
import dev.mainstay.operator.etcd.repair.nospace.NoSpaceRecoveryFacts.Replica;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The reports of the other replicas about their recoveries during one alarm. For one thread.
 *
 * <p>Replicas that cannot reach each other may each begin a recovery, so each may try a failed step
 * once. None of them takes a step while a member does not answer.
 */
final class NoSpaceRecoveryPeers {
  /** A replica that restarts within this time goes on with its cure. Later, another one begins. */
  private static final Duration SILENCE = Duration.ofMinutes(1);

  private final NoSpaceRecoveryNotes notes;
  private final LongSupplier nanos;
  private final Map<String, Heard> heard = new HashMap<>();

  private record Heard(Replica replica, long nanos) {}

  NoSpaceRecoveryPeers(NoSpaceRecoveryNotes notes, LongSupplier nanos) {
    this.notes = notes;
    this.nanos = nanos;
  }

  /** A failure and a stop file still count when their replica no longer answers. */
  Replica ask(String node, String address, String topology) {
    notes
        .pageAt(address)
        .ifPresent(page -> heard.put(node, new Heard(page.of(node, topology), nanos.getAsLong())));
    Heard last = heard.get(node);
    if (last == null) {
      return new Replica(node, false, NoSpaceRecovery.NONE);
    }
    boolean gone = nanos.getAsLong() - last.nanos() >= SILENCE.toNanos();
    return gone && last.replica().cure().active()
        ? new Replica(node, last.replica().stopped(), NoSpaceRecovery.NONE)
        : last.replica();
  }

  void forget() {
    heard.clear();
  }
}
