package dev.mainstay.operator.etcd.drain.io;

import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.operator.etcd.drain.DrainReason;
import dev.mainstay.operator.etcd.drain.DrainReport;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.etcd.step.FeaturePlan;
import java.util.Optional;
import java.util.function.Consumer;

/** The drain guard's part of a reconcile. */
public interface DrainGuard {
  /** For an operator without the rights. */
  DrainGuard DISABLED =
      (topology, _) ->
          FeaturePlan.only(
              topology.getSpec().guardsDrains()
                  ? DrainReport.inactive(
                      DrainReason.MAINTENANCE_DISABLED,
                      "No node has a guard pod, because spec.disruption.guard needs more"
                          + " permissions. Upgrade the chart with maintenance.enabled=true.")
                  : null);

  /** Reads and decides, but changes nothing. */
  FeaturePlan<GuardStatus> plan(EtcdTopology topology, Optional<EtcdObservation> seen);

  /** Calls the listener with the name of a resource that needs a decision; returns the stop. */
  default Runnable listen(Consumer<String> listener) {
    return () -> {};
  }

  /** Removes the objects if no resource wants them. A deleted resource has no reconcile. */
  default void cleanUp() {}
}
