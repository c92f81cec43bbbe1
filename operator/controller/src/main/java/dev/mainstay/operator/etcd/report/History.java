package dev.mainstay.operator.etcd.report;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.Transition;
import dev.mainstay.operator.etcd.quorum.TopologyView.StateChange;
import dev.mainstay.operator.status.Timestamps;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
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

  public static List<Transition> of(@Nullable EtcdTopologyStatus status) {
    return status == null || status.history() == null ? List.of() : status.history();
  }

  /** The entries of {@code joined} that are missing in {@code written}. */
  public static List<Transition> added(List<Transition> written, List<Transition> joined) {
    return joined.stream().filter(t -> !written.contains(t)).toList();
  }

  private static Instant parse(String time) {
    // After an edited time, every change that this replica saw counts as later.
    return Timestamps.parse(time).orElse(Instant.MIN);
  }
}
