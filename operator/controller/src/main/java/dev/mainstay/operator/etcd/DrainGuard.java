package dev.mainstay.operator.etcd;

import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.operator.etcd.drain.DrainReason;
import dev.mainstay.operator.etcd.drain.DrainReport;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The drain guard's part of a reconcile. */
public interface DrainGuard {
  /** For an operator without the rights. */
  DrainGuard DISABLED =
      (topology, _, _) ->
          Step.only(
              topology.getSpec().guardsDrains()
                  ? DrainReport.inactive(
                      DrainReason.MAINTENANCE_DISABLED,
                      "No node has a guard, because spec.disruption.guard needs more rights. Upgrade the chart with maintenance.enabled=true.")
                  : null);

  /**
   * The result of a decision.
   *
   * @param status null without the guard
   * @param mustWrite whether also an unchanged status has to be written. The write fails if the
   *     resource has changed, so no node is released on an outdated permit
   * @param again when to decide again, if that has to be soon
   * @param afterWrite to be run when the resource has this status
   */
  record Step(
      @Nullable GuardStatus status,
      boolean mustWrite,
      Optional<Duration> again,
      Runnable afterWrite) {
    static Step only(@Nullable GuardStatus status) {
      return new Step(status, false, Optional.empty(), () -> {});
    }
  }

  /** Reads and decides, but changes nothing. */
  Step step(EtcdTopology topology, Optional<EtcdObservation> seen, EtcdSource source);

  /** Calls the listener with the name of a resource that needs a decision; returns the stop. */
  default Runnable listen(Consumer<String> listener) {
    return () -> {};
  }

  /** Removes the objects if no resource wants them. A deleted resource has no reconcile. */
  default void cleanUp() {}
}
