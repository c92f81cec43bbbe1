package dev.mainstay.operator.endpoint;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.endpoint.cluster.Drift;
import dev.mainstay.operator.endpoint.cluster.EndpointFactsReader.GatherMemory;
import dev.mainstay.operator.endpoint.cluster.Remover.RemovalMemory;
import dev.mainstay.operator.endpoint.facts.PlannedMoves;
import dev.mainstay.operator.endpoint.facts.Timer;
import dev.mainstay.operator.endpoint.report.Reporter.ReportMemory;
import dev.mainstay.operator.endpoint.rollout.LeavingNodes;
import dev.mainstay.operator.endpoint.rollout.NextStep.RolloutMemory;
import dev.mainstay.operator.vrrp.rollout.Reminders;
import java.util.function.LongSupplier;

/**
 * The state that each feature keeps between the reconciles of one endpoint. The reconciler passes
 * each feature only its own part. The state is empty after a restart and for a new leader. An
 * endpoint has one reconcile at a time, so it needs no locks.
 */
record EndpointState(
    String uid,
    GatherMemory gather,
    Reminders reminders,
    Reminders serverReminders,
    LeavingNodes leavingNodes,
    DataPlane.Cache workloads,
    Drift drift,
    RolloutMemory rollout,
    PlannedMoves plannedMoves,
    RemovalMemory removal,
    ReportMemory report) {

  /** {@code nanos}: monotonic nanoseconds. */
  static EndpointState empty(String uid, ObjectMapper json, LongSupplier nanos) {
    // Shared: the rollout may start this timer, and only the report resets it.
    var holderInDoubt = new Timer(nanos);
    // Shared: the applier records its steps, and the report names them as causes.
    var plannedMoves = new PlannedMoves();
    return new EndpointState(
        uid,
        new GatherMemory(nanos),
        new Reminders(nanos),
        new Reminders(nanos),
        new LeavingNodes(nanos),
        new DataPlane.Cache(),
        new Drift(json),
        new RolloutMemory(nanos, holderInDoubt),
        plannedMoves,
        new RemovalMemory(nanos),
        new ReportMemory(nanos, holderInDoubt, plannedMoves));
  }
}
