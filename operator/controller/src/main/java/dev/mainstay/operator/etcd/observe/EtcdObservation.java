package dev.mainstay.operator.etcd.observe;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.operator.etcd.quorum.Answer;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One round of probes, with the view that results from it. Immutable.
 *
 * @param topology name of the resource that the round was made for
 * @param time when the round began; no answer is older
 * @param nanos the same time on the prober's monotonic counter, in nanoseconds
 * @param answers of this round, one for each address asked
 * @param firstConfirmed whether this is the second round, which confirms the first
 * @param changed whether the published view differs from that of the previous round
 */
public record EtcdObservation(
    String topology,
    Instant time,
    long nanos,
    TopologyView view,
    List<Answer> answers,
    boolean changed,
    boolean firstConfirmed) {
  public EtcdObservation {
    answers = List.copyOf(answers);
  }

  /** Whether there were at least two rounds. Before that, an older status is worth more. */
  public boolean confirmed() {
    return !time.equals(view.firstRound());
  }

  /** Whether etcd is healthy, every member answered everything, and nothing is to be confirmed. */
  boolean atRest() {
    return view.state() == State.Healthy
        && !view.awaitsConfirmation()
        && answers.stream().allMatch(Answer::complete);
  }

  /** Whether people see the same in both views. Measured numbers and times do not count. */
  static boolean publishesTheSame(TopologyView a, TopologyView b) {
    return published(a).equals(published(b));
  }

  private static List<@Nullable Object> published(TopologyView view) {
    var leader = view.leader();
    return Arrays.asList(
        view.state(),
        view.faultToleranceNow(),
        view.faultToleranceUpper(),
        leader == null ? null : List.of(leader.id(), leader.term()),
        view.findings().stream()
            .map(f -> Arrays.asList(f.member().id(), f.node(), f.role(), f.health(), view.lag(f)))
            .toList(),
        view.troubles().published(),
        view.troubles().alarms(),
        view.links().broken(),
        view.disks().slow(),
        view.latest().performance().verdicts(),
        view.latest().nodes().stream().map(node -> node.ready()).toList(),
        view.orphans().size(),
        view.stuckLearners().size(),
        view.nodesWithoutMember(),
        view.restore());
  }
}
