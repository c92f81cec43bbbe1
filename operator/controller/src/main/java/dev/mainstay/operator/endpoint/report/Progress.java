package dev.mainstay.operator.endpoint.report;

import static java.util.Objects.requireNonNull;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.observe.PartialFailures;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionSet;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import java.util.Map;
import java.util.Set;

/** The conditions Ready, Reconciling and Stalled, which sum up the others. Pure. */
final class Progress {
  static final Set<ConditionType> TYPES =
      Set.of(ConditionType.READY, ConditionType.RECONCILING, ConditionType.STALLED);

  static final ConditionResult NOT_STALLED =
      new ConditionResult(
          ConditionStatus.FALSE, EndpointReason.NOT_STALLED, "No manual action is needed.");

  private static final ConditionResult NOTHING_TO_DO =
      new ConditionResult(ConditionStatus.FALSE, EndpointReason.NOTHING_TO_DO, "");

  private Progress() {}

  /** The other conditions that have a say. */
  record Others(
      ConditionResult available,
      ConditionResult unique,
      ConditionResult applied,
      ConditionResult coldStart) {
    static Others of(Map<ConditionType, ConditionResult> all) {
      return new Others(
          requireNonNull(all.get(ConditionType.AVAILABLE)),
          requireNonNull(all.get(ConditionType.HOLDER_UNIQUE)),
          requireNonNull(all.get(ConditionType.CONFIGURATION_APPLIED)),
          requireNonNull(all.get(ConditionType.COLD_START_SAFE)));
    }
  }

  static void put(ConditionSet set, EndpointFacts facts, RolloutStep step, Others others) {
    ConditionResult ready =
        switch (step) {
          case RolloutStep.Done d -> atRest(facts, others);
          case RolloutStep.Wait w when w.reason() == EndpointReason.ADDRESS_MANAGED_BY_KUBE_VIP ->
              besideKubeVip(facts, w, others.coldStart());
          case RolloutStep.Wait w ->
              new ConditionResult(ConditionStatus.FALSE, w.reason(), w.message());
          case RolloutStep.Stop s ->
              new ConditionResult(ConditionStatus.FALSE, s.reason(), s.message());
          default ->
              new ConditionResult(
                  ConditionStatus.FALSE, EndpointReason.ROLLING, step.description());
        };
    var busy = new ConditionResult(ConditionStatus.TRUE, ready.reason(), ready.message());
    boolean stalled = step instanceof RolloutStep.Stop;
    PartialFailures broken = facts.partialFailures();
    set.put(
        ConditionType.READY,
        stalled ? BrokenNodes.mention(ready, broken) : BrokenNodes.fail(ready, broken));
    set.put(ConditionType.STALLED, stalled ? busy : NOT_STALLED);
    set.put(
        ConditionType.RECONCILING,
        stalled || step instanceof RolloutStep.Done ? NOTHING_TO_DO : busy);
  }

  /**
   * If two nodes hold the address, some clients may reach the wrong one, so the endpoint is not
   * Ready. It stays Ready without one of its nodes, because clients are served.
   */
  private static ConditionResult atRest(EndpointFacts facts, Others others) {
    ConditionResult available = others.available();
    ConditionResult worst =
        available.status() == ConditionStatus.TRUE
                && others.unique().status() == ConditionStatus.FALSE
            ? others.unique()
            : available;
    if (worst.status() != ConditionStatus.TRUE) {
      return new ConditionResult(ConditionStatus.FALSE, worst.reason(), worst.message());
    }
    if (ColdStart.isImpossible(facts)) {
      return others.coldStart();
    }
    Set<String> silent = FaultTolerance.silent(facts);
    String message =
        silent.isEmpty()
            ? "Rolled out and answering."
            : "Answering, and rolled out on the nodes that report. No report from %s."
                .formatted(String.join(", ", silent));
    return new ConditionResult(
        ConditionStatus.TRUE,
        EndpointReason.ROLLED_OUT,
        others.applied().status() == ConditionStatus.FALSE
            ? "Answering. " + others.applied().message()
            : message);
  }

  /**
   * A static pod of kube-vip starts without the API, and Mainstay's pods do not. So nobody is told
   * to stop kube-vip while a kubelet may need its address.
   */
  private static ConditionResult besideKubeVip(
      EndpointFacts facts, RolloutStep.Wait wait, ConditionResult coldStart) {
    return new ConditionResult(
        ConditionStatus.FALSE,
        wait.reason(),
        coldStart.status() == ConditionStatus.TRUE
            ? wait.message()
            : ("ControlPlaneEndpoint %s: kube-vip has the virtual IP. Leave it running until"
                    + " ColdStartSafe is True, or the cluster may not start again. %s")
                .formatted(facts.name(), coldStart.message()));
  }
}
