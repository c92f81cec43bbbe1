package dev.mainstay.operator.etcd.report;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.api.v1alpha1.QuorumStatus;
import dev.mainstay.operator.status.EtcdReason;
import java.util.Objects;
import java.util.OptionalInt;

/**
 * State and tolerance as people read them side by side. In the status each has a hold time of its
 * own, which keeps an election from raising alerts. Pure.
 */
public record EtcdFigures(EtcdTopologyStatus status) {
  public State state() {
    return Objects.requireNonNullElse(status.state(), State.Unknown);
  }

  /** Whether the members already contradict the state. */
  public boolean changing() {
    QuorumStatus quorum = status.quorum();
    if (quorum == null) {
      return false;
    }
    return switch (state()) {
      case Healthy ->
          quorum.participating() < quorum.votingMembers()
              || tolerance().orElse(-1) < quorum.faultToleranceNominal()
              || (quorum.faultToleranceNominal() > 0 && missedAProbe());
      case Degraded, AtRisk, ReadOnly -> spare(quorum) < 0;
      case QuorumLost -> spare(quorum) >= 0;
      case Unknown, SplitBrain -> false;
    };
  }

  /**
   * A frozen member counts as down only after a second timeout, but forbids a disruption at once.
   */
  private boolean missedAProbe() {
    return status.disruption() != null
        && EtcdReason.TOLERANCE_EXHAUSTED.text().equals(status.disruption().reason());
  }

  public String stateText() {
    return changing() ? "Checking" : state().name();
  }

  /** How many more voters may fail; empty unless a quorum is known. */
  public OptionalInt tolerance() {
    QuorumStatus quorum = status.quorum();
    Integer now = quorum == null ? null : quorum.faultToleranceNow();
    return quorum == null || now == null || now < 0 || spare(quorum) < 0 || state() == State.Unknown
        ? OptionalInt.empty()
        : OptionalInt.of(Math.min(now, spare(quorum)));
  }

  public String toleranceText() {
    if (tolerance().isPresent()) {
      return Integer.toString(tolerance().getAsInt());
    }
    return state() == State.QuorumLost && !changing() ? "none" : "not known";
  }

  private static int spare(QuorumStatus quorum) {
    return quorum.participating() - quorum.required();
  }
}
