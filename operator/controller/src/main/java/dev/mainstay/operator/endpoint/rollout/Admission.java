package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.RolloutState;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Holds back a step of the rollout that gives up something which only a new pod brings back. */
final class Admission {
  private Admission() {}

  /** {@code dryRun}: whether the API server would admit a pod of the component. */
  static RolloutStep checked(
      RolloutState s, RolloutStep step, Function<Component, Verdict> dryRun) {
    return switch (needed(s, step).map(dryRun).orElseGet(Verdict.Allow::new)) {
      case Verdict.Allow _ -> step;
      case Verdict.Hold h -> new RolloutStep.Wait(h.reason(), s.subject() + ": " + h.message());
      case Verdict.Reject r -> new RolloutStep.Stop(r.reason(), s.subject() + ": " + r.message());
    };
  }

  /** The DaemonSets of kube-vip are alike, so one stands for all. */
  private static Optional<Component> needed(RolloutState s, RolloutStep step) {
    Stream<Component> wanted = s.wantedTemplates().keySet().stream().sorted();
    return switch (step) {
      case RolloutStep.ReplacePod r -> Optional.of(r.component());
      // It resets connections, and deletes the holder's kube-vip.
      case RolloutStep.HandOver h when h.cause() == RolloutStep.Cause.ROLL_OUT ->
          wanted.filter(s::holds).findFirst();
      case RolloutStep.WriteConfig w
          when !ProviderChange.hasBegun(s) && ProviderChange.endsKeepalived(s, w.node()) ->
          wanted.filter(Component::further).findFirst();
      default -> Optional.empty();
    };
  }
}
