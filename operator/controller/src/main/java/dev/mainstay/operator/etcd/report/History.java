package dev.mainstay.operator.etcd.report;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.Transition;
import dev.mainstay.api.v1alpha1.RestoreStatus;
import dev.mainstay.operator.etcd.quorum.RestoreRecord;
import dev.mainstay.operator.etcd.quorum.TopologyView.StateChange;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Joins the history that the resource has with the changes that this replica saw.
 *
 * <p>Every replica sees the same changes at slightly different times, but only the leader writes
 * them. So a change that this replica saw is appended only if it is later than the last entry and
 * leads to another state. That adds the changes that nobody could write while no API server
 * answered, and it repeats nothing after a change of the leader.
 */
public final class History {
  private static final int MAX = 20;
  private static final int LONGEST_REASON = 512;
  private static final Set<State> OUTAGE =
      Set.of(State.QuorumLost, State.Unknown, State.SplitBrain);

  /** The script writes its record after etcd answers, and the clocks of the nodes may differ. */
  private static final Duration BEFORE_RECORD = Duration.ofMinutes(1);

  /** After a reboot, a replica may have to wait for the API before it starts. */
  private static final Duration AFTER_RECORD = Duration.ofMinutes(15);

  private History() {}

  static List<Transition> join(
      List<Transition> written, State writtenState, List<StateChange> own, String observer) {
    List<Transition> all = new ArrayList<>(written);
    Instant last = written.isEmpty() ? Instant.MIN : parse(written.getLast().time());
    State state = written.isEmpty() ? writtenState : written.getLast().to();
    for (StateChange seen : own) {
      if (seen.time().isAfter(last) && seen.to() != state) {
        String time = seen.time().truncatedTo(ChronoUnit.MILLIS).toString();
        all.add(new Transition(time, state, seen.to(), seen.reason(), observer));
        state = seen.to();
        last = seen.time();
      }
    }
    return List.copyOf(all.subList(Math.max(0, all.size() - MAX), all.size()));
  }

  /**
   * Gives the restore as the reason of the change that it caused. That change may be older than the
   * first reading of the record.
   */
  static List<Transition> naming(@Nullable RestoreStatus restore, List<Transition> history) {
    Instant time = restore == null ? null : Timestamps.parse(restore.time()).orElse(null);
    if (restore == null || time == null) {
      return history;
    }
    String reason = Excerpt.cut(RestoreRecord.describe(restore), LONGEST_REASON);
    if (history.stream().anyMatch(t -> t.reason().equals(reason))) {
      return history;
    }
    Transition caused = history.stream().filter(t -> follows(t, time)).findFirst().orElse(null);
    return history.stream()
        .map(
            t ->
                t.equals(caused)
                    ? new Transition(t.time(), t.from(), t.to(), reason, t.observedBy())
                    : t)
        .toList();
  }

  private static boolean follows(Transition change, Instant restore) {
    Duration later = Duration.between(restore, parse(change.time()));
    Duration least = OUTAGE.contains(change.from()) ? BEFORE_RECORD.negated() : Duration.ZERO;
    return !OUTAGE.contains(change.to())
        && later.compareTo(least) >= 0
        && later.compareTo(AFTER_RECORD) <= 0;
  }

  public static List<Transition> of(@Nullable EtcdTopologyStatus status) {
    return status == null || status.history() == null ? List.of() : status.history();
  }

  /** The entries of {@code joined} that are missing in {@code written}, under any reason. */
  public static List<Transition> added(List<Transition> written, List<Transition> joined) {
    return joined.stream()
        .filter(t -> written.stream().noneMatch(w -> w.time().equals(t.time()) && w.to() == t.to()))
        .toList();
  }

  private static Instant parse(String time) {
    // After an edited time, every change that this replica saw counts as later.
    return Timestamps.parse(time).orElse(Instant.MIN);
  }
}
