package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverRun;
import dev.mainstay.operator.protocol.config.SwitchoverText;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.vrrp.rollout.Peers;
import dev.mainstay.operator.vrrp.rollout.RolloutState;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Cause;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Wait;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.WriteConfig;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides the steps of one switchover. First the holder's priority is lowered below the top
 * priority. Then the target gets the top priority, and takes the address while the holder still has
 * it.
 */
public final class SwitchoverSteps {
  private SwitchoverSteps() {}

  /**
   * Returns the next step. A switchover in progress comes first. If a hand-over cannot begin and
   * the roll-out waits for it or has nothing else to do, the step is a Wait or Stop with the
   * reason.
   *
   * <p>The start and the end of a switchover are recorded in the status before anything is written.
   * Otherwise a reconcile with a stale cache, or the next leader, would not know of the switchover.
   * It would revert the target's configuration too early, or write it again after the end.
   *
   * @param release as {@link Provider#release}
   */
  public static RolloutStep next(
      RolloutState s,
      Switchovers.Decision decision,
      RolloutStep rollout,
      Function<SwitchoverRun, Optional<RolloutStep>> release) {
    boolean waits = rollout instanceof RolloutStep.HandOver || rollout instanceof RolloutStep.Done;
    return decision
        .run()
        .map(run -> decision.recorded() ? next(s, run, release) : unrecorded(run))
        .orElseGet(() -> waits ? decision.blocked().orElse(rollout) : rollout);
  }

  private static RolloutStep unrecorded(SwitchoverRun run) {
    return run.endedAt() == null
        ? new RolloutStep.HandOver(String.join(", ", run.from()), Cause.of(run.cause()))
        : new Wait(
            EndpointReason.SWITCHING_OVER,
            "The switchover of virtual IP %s to %s has ended."
                .formatted(String.join(", ", run.addresses()), run.to()));
  }

  /**
   * The next step of this run. It may be a Wait, because {@link SwitchoverEnd} limits the time of
   * the run.
   */
  private static RolloutStep next(
      RolloutState s, SwitchoverRun run, Function<SwitchoverRun, Optional<RolloutStep>> release) {
    for (String holder : run.from()) {
      String written = s.nodeConfigs().texts().get(holder);
      if (written != null) {
        String giving = SwitchoverText.giving(written, IpAddress.parseAll(run.addresses()));
        Optional<RolloutStep> step =
            giving.equals(written)
                ? Peers.unconfirmed(s, holder).or(() -> notLowered(s, holder))
                : Optional.of(new WriteConfig(holder, giving));
        if (step.isPresent()) {
          return step.get();
        }
      }
    }
    String written = s.nodeConfigs().text(run.to());
    String taking = SwitchoverText.taking(written, IpAddress.parseAll(run.addresses()));
    if (!taking.equals(written)) {
      return new WriteConfig(run.to(), taking);
    }
    Optional<RolloutStep> released = release.apply(run);
    if (released.isPresent()) {
      return released.get();
    }
    return new Wait(
        EndpointReason.SWITCHING_OVER,
        "Virtual IP %s moves from %s to %s (%s).%s"
            .formatted(
                String.join(", ", run.addresses()),
                String.join(", ", run.from()),
                run.to(),
                run.cause(),
                refusal(s, run.to())));
  }

  private static String refusal(RolloutState s, String target) {
    return Optional.ofNullable(s.nodes().get(target))
        .map(RolloutState.Node::refused)
        .filter(why -> !why.isEmpty())
        .map(why -> " %s refuses its configuration for that: %s".formatted(target, why))
        .orElse("");
  }

  /**
   * Waits for a holder that had the top priority and does not report the lower one yet. A holder
   * that is not Ready may never read the new text. The target would then announce the address
   * without getting it, and other hosts would send their packets to the target.
   */
  private static Optional<RolloutStep> notLowered(RolloutState s, String holder) {
    String written = s.nodeConfigs().text(holder);
    boolean lowered = !SwitchoverText.settled(written).equals(written);
    boolean selected = s.nodes().containsKey(holder); // agents of unselected nodes are not asked
    return lowered && selected && !s.runs(holder, written)
        ? Optional.of(
            new Wait(
                EndpointReason.SWITCHING_OVER,
                "Holder %1$s has not applied its lower priority yet, so no node can take over. Check"
                        .formatted(holder)
                    + " the kubelet of %1$s, which delivers the configuration.".formatted(holder)))
        : Optional.empty();
  }
}
