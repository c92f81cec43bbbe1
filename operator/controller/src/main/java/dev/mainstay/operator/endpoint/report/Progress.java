package dev.mainstay.operator.endpoint.report;

import dev.mainstay.operator.endpoint.facts.Snapshot;
import dev.mainstay.operator.endpoint.observe.PartialFailures;
import dev.mainstay.operator.status.ConditionSet;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Line;
import dev.mainstay.operator.status.Truth;
import dev.mainstay.operator.vrrp.rollout.Step;
import java.util.Set;

/** The conditions Ready, Reconciling and Stalled, which sum up the others. Pure. */
final class Progress {
  static final Set<ConditionType> TYPES =
      Set.of(ConditionType.READY, ConditionType.RECONCILING, ConditionType.STALLED);

  static final Line NOT_STALLED =
      new Line(Truth.FALSE, EndpointReason.NOT_STALLED, "No manual action is needed.");

  private static final Line NOTHING_TO_DO = new Line(Truth.FALSE, EndpointReason.NOTHING_TO_DO, "");

  private Progress() {}

  /** The other conditions that have a say. */
  record Others(Line available, Line unique, Line applied, Line coldStart) {}

  static void put(ConditionSet set, Snapshot snapshot, Step step, Others others) {
    Line ready =
        switch (step) {
          case Step.Done d -> atRest(snapshot, others);
          case Step.Wait w when w.reason() == EndpointReason.ADDRESS_MANAGED ->
              besideKubeVip(snapshot, w, others.coldStart());
          case Step.Wait w -> new Line(Truth.FALSE, w.reason(), w.message());
          case Step.Stop s -> new Line(Truth.FALSE, s.reason(), s.message());
          default -> new Line(Truth.FALSE, EndpointReason.ROLLING, step.description());
        };
    var busy = new Line(Truth.TRUE, ready.reason(), ready.message());
    boolean stalled = step instanceof Step.Stop;
    PartialFailures broken = snapshot.partialFailures();
    set.put(
        ConditionType.READY,
        stalled ? BrokenNodes.mention(ready, broken) : BrokenNodes.fail(ready, broken));
    set.put(ConditionType.STALLED, stalled ? busy : NOT_STALLED);
    set.put(ConditionType.RECONCILING, stalled || step instanceof Step.Done ? NOTHING_TO_DO : busy);
  }

  /**
   * If two nodes hold the address, some clients may reach the wrong one, so the endpoint is not
   * Ready. It stays Ready without one of its nodes, because clients are served.
   */
  private static Line atRest(Snapshot snapshot, Others others) {
    Line available = others.available();
    Line worst =
        available.truth() == Truth.TRUE && others.unique().truth() == Truth.FALSE
            ? others.unique()
            : available;
    if (worst.truth() != Truth.TRUE) {
      return new Line(Truth.FALSE, worst.reason(), worst.message());
    }
    Set<String> silent = FaultTolerance.silent(snapshot);
    String message =
        silent.isEmpty()
            ? "Rolled out and answering."
            : "Answering, and rolled out on the nodes that report. No report from %s."
                .formatted(String.join(", ", silent));
    return new Line(
        Truth.TRUE,
        EndpointReason.ROLLED_OUT,
        others.applied().truth() == Truth.FALSE
            ? "Answering. " + others.applied().message()
            : message);
  }

  /**
   * A static pod of kube-vip starts without the API, and Mainstay's pods do not. So nobody is told
   * to stop kube-vip while a kubelet may need its address.
   */
  private static Line besideKubeVip(Snapshot snapshot, Step.Wait wait, Line coldStart) {
    return new Line(
        Truth.FALSE,
        wait.reason(),
        coldStart.truth() == Truth.TRUE
            ? wait.message()
            : ("ControlPlaneEndpoint %s: kube-vip has the virtual IP. Leave it running until"
                    + " ColdStartSafe is True, or the cluster may not start again. %s")
                .formatted(snapshot.name(), coldStart.message()));
  }
}
