package dev.mainstay.operator.etcd.repair.io;

import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.EtcdTopologySpec;
import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.api.v1alpha1.PlannedAction.ActionType;
import dev.mainstay.api.v1alpha1.RepairStatus;
import dev.mainstay.api.v1alpha1.RepairStatus.Repair;
import dev.mainstay.api.v1alpha1.Warning;
import dev.mainstay.operator.etcd.client.EtcdCallException;
import dev.mainstay.operator.etcd.config.MonitorConfig;
import dev.mainstay.operator.etcd.repair.Attempts;
import dev.mainstay.operator.etcd.repair.RepairFacts;
import dev.mainstay.operator.etcd.repair.RepairPlan;
import dev.mainstay.operator.etcd.repair.RepairPlan.Call;
import dev.mainstay.operator.etcd.repair.RepairPlanner;
import dev.mainstay.operator.etcd.step.FeaturePlan;
import dev.mainstay.operator.kube.NodeState;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.RootCause;
import dev.mainstay.operator.status.Warnings;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gathers the facts for {@link RepairPlanner}, and sends its request. It lives while this replica
 * leads. Thread-safe.
 */
public final class RepairController {
  private static final Logger LOG = LoggerFactory.getLogger(RepairController.class);

  private final boolean enabled;
  private final RepairClient etcd;
  private final Function<String, Optional<NodeState>> nodes;
  private final Map<String, String> callErrors = new ConcurrentHashMap<>();

  /**
   * Creates an instance that continues from the status of each resource.
   *
   * @param enabled whether the chart allows changes of etcd
   * @param nodes asks the API server; empty if the Node does not exist
   */
  public RepairController(
      boolean enabled, RepairClient etcd, Function<String, Optional<NodeState>> nodes) {
    this.enabled = enabled;
    this.etcd = etcd;
    this.nodes = nodes;
  }

  /** Reads and decides, but changes nothing. {@code guard}: its state in this reconcile. */
  public FeaturePlan<RepairStatus> plan(EtcdTopology topology, @Nullable GuardStatus guard) {
    String name = topology.getMetadata().getName();
    EtcdTopologySpec spec = topology.getSpec();
    boolean wanted = spec.wantsAnyRepair();
    boolean allowed = spec.wantsRepairs() && enabled;
    RepairStatus before =
        wanted
            ? etcd.journal().withEnded(name, MonitorConfig.repairStatus(topology))
            : RepairStatus.EMPTY;
    Map<String, String> uids =
        etcd.rounds(name)
            .filter(_ -> allowed)
            .map(r -> uids(RepairFacts.nodesToRead(r.seen(), before)))
            .orElse(Map.of());
    Supplier<Optional<RepairPlan>> decide =
        () ->
            etcd.rounds(name)
                .filter(r -> r.seen().seen().confirmed())
                .map(
                    r ->
                        new RepairFacts(
                            // The probes learn of a pause through another informer.
                            r.seen().pausedIf(topology.getSpec().paused()),
                            r.memory(),
                            allowed,
                            spec.actions().moveSlowLeader() && enabled,
                            before,
                            uids,
                            guard,
                            warning -> Warnings.has(topology.getStatus(), warning),
                            callErrors.getOrDefault(name, "")))
                .map(RepairPlanner::plan);
    RepairPlan plan =
        decide.get().orElse(new RepairPlan(before, null, List.of(), List.of(), false));
    return new FeaturePlan<>(
        wanted ? plan.status() : null,
        Stream.concat(
                Stream.of(disabled(spec)).filter(_ -> wanted && !enabled), plan.warnings().stream())
            .toList(),
        false,
        plan.soon() ? FeaturePlan.SOON : null,
        () -> {
          plan.ended().forEach(repair -> end(name, repair));
          Optional.ofNullable(plan.call()).ifPresent(call -> send(name, call, decide.get()));
        });
  }

  private static Warning disabled(EtcdTopologySpec spec) {
    return Warnings.of(
        EtcdReason.REPAIRS_DISABLED,
        spec.wantsRepairs() ? "spec.actions.mode" : "spec.actions.moveSlowLeader",
        (spec.wantsRepairs()
                ? "spec.actions.mode is Repair, but Mainstay only recommends."
                : "spec.actions.moveSlowLeader is true, but Mainstay may not change etcd.")
            + " Upgrade the chart with maintenance.enabled=true.");
  }

  private Map<String, String> uids(List<String> names) {
    Map<String, String> uids = new HashMap<>();
    try {
      names.forEach(
          name ->
              uids.put(name, nodes.apply(name).map(NodeState::uid).orElse(RepairFacts.DELETED)));
    } catch (KubernetesClientException e) {
      LOG.atWarn()
          .addKeyValue("error", RootCause.of(e))
          .log("a Node cannot be read, so its member is not removed");
    }
    return uids;
  }

  /**
   * {@code again}: the same decision from the newest round, because the write may have taken long.
   */
  private void send(String topology, Call call, Optional<RepairPlan> again) {
    if (again.map(RepairPlan::call).filter(now -> Attempts.confirms(now, call)).isEmpty()) {
      end(
          topology,
          Attempts.failed(
              call.repair(), "it was not sent, because the last check no longer allowed it"));
      return;
    }
    try {
      if (call.repair().type() == ActionType.MoveLeader) {
        etcd.moveLeader(topology, call.leader(), call.target());
      } else {
        etcd.removeMember(topology, call.leader(), call.target());
      }
      end(topology, Attempts.succeeded(call.repair()));
    } catch (EtcdCallException e) {
      if (e.denied()) {
        end(
            topology,
            Attempts.failed(
                call.repair(),
                e.getMessage() + ". Give the certificate's user the role root in etcd"));
      } else { // etcd may still carry it out, so the next rounds give the result
        callErrors.put(topology, String.valueOf(e.getMessage()));
      }
    }
  }

  private void end(String topology, Repair repair) {
    callErrors.remove(topology);
    etcd.journal().note(topology, repair);
  }
}
