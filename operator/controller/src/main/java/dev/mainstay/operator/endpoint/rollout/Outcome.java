package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverStatus;
import dev.mainstay.operator.endpoint.dataplane.Rendering;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.service.ServiceOutcome;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Result of one reconcile.
 *
 * @param switchover status of planned moves; null if there is none
 * @param service state of the Service {@code default/kubernetes}
 */
public record Outcome(
    EndpointPlan plan,
    Rendering rendering,
    RolloutStep step,
    @Nullable SwitchoverStatus switchover,
    ServiceOutcome service) {
  private static final Duration AFTER_A_STEP = Duration.ofMillis(500);
  private static final Duration WHILE_WAITING = Duration.ofSeconds(2);
  private static final Duration WHILE_IN_DOUBT = Duration.ofSeconds(1);
  private static final Duration WHILE_STOPPED = Duration.ofSeconds(10);

  /** Events tell of everything that matters. {@code Resync} sends one every 30 seconds as well. */
  private static final Duration AT_REST = Duration.ofSeconds(45);

  /** A result that does not concern the Service. */
  public Outcome(
      EndpointPlan plan,
      Rendering rendering,
      RolloutStep step,
      @Nullable SwitchoverStatus switchover) {
    this(plan, rendering, step, switchover, ServiceOutcome.OFF);
  }

  public Outcome with(ServiceOutcome found) {
    return new Outcome(plan, rendering, step, switchover, found);
  }

  /** The step of the data plane. When that is done, what the Service still waits for. */
  public RolloutStep pending() {
    if (!(step instanceof RolloutStep.Done)) {
      return step;
    }
    return switch (service.progress()) {
      case Verdict.Allow a -> step;
      case Verdict.Hold h -> new RolloutStep.Wait(h.reason(), h.message());
      case Verdict.Reject r -> new RolloutStep.Stop(r.reason(), r.message());
    };
  }

  /** Time until the next reconcile, unless an event triggers it earlier. */
  public Duration pause(EndpointFacts facts) {
    Duration pause =
        switch (pending()) {
          case RolloutStep.Done d -> AT_REST;
          case RolloutStep.Stop s -> WHILE_STOPPED;
          case RolloutStep.Wait w when w.reason() == EndpointReason.SWITCHING_OVER -> AFTER_A_STEP;
          case RolloutStep.Wait w -> WHILE_WAITING;
          default -> AFTER_A_STEP;
        };
    // No event arrives when a doubt has lasted long enough to change the conditions.
    boolean doubt =
        facts.holders().doubt().isPresent()
            || !facts.holders().oneSided().isEmpty()
            || facts.expectsChange();
    return doubt && pause.compareTo(WHILE_IN_DOUBT) > 0 ? WHILE_IN_DOUBT : pause;
  }
}
