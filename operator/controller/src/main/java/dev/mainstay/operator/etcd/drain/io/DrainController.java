package dev.mainstay.operator.etcd.drain.io;

import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.api.v1alpha1.GuardStatus.Permit;
import dev.mainstay.api.v1alpha1.ProtectionStatus;
import dev.mainstay.operator.etcd.drain.DrainFacts;
import dev.mainstay.operator.etcd.drain.DrainPlan;
import dev.mainstay.operator.etcd.drain.DrainPlan.Release;
import dev.mainstay.operator.etcd.drain.DrainPlan.RemoveObjects;
import dev.mainstay.operator.etcd.drain.DrainPlanner;
import dev.mainstay.operator.etcd.drain.DrainReason;
import dev.mainstay.operator.etcd.drain.DrainReport;
import dev.mainstay.operator.etcd.drain.GuardedNode;
import dev.mainstay.operator.etcd.drain.NodeGuard;
import dev.mainstay.operator.etcd.drain.Timers;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.etcd.safety.Disruptions;
import dev.mainstay.operator.etcd.safety.DrainSafety;
import dev.mainstay.operator.etcd.step.FeaturePlan;
import dev.mainstay.operator.kube.ApiError;
import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.kube.NodeState;
import dev.mainstay.operator.status.NodeTraffic;
import dev.mainstay.operator.status.NodeTraffic.Progress;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Gathers the facts for {@link DrainPlanner}, and carries its plan out. It lives while this replica
 * leads. Thread-safe.
 */
public final class DrainController implements DrainGuard {
  /** No event tells that traffic has moved, and kubectl adds up to 5 s to each delay. */
  private static final Duration WHILE_MOVING = Duration.ofMillis(500);

  private final GuardObjects objects;
  private final NodeSource nodes;
  private final DrainClient etcd;
  private final NodeTraffic traffic;
  private final DrainApplier applier;
  private final Clock clock;
  private final LongSupplier nanos;
  private Map<Timers.Key, Long> timers = Map.of();
  private boolean cleaned;

  /**
   * The Nodes.
   *
   * @param read asks the API server; empty if the Node does not exist
   * @param onChange see {@link Nodes#onChange}
   */
  public record NodeSource(
      Function<String, Optional<NodeState>> read, Consumer<Consumer<List<Node>>> onChange) {}

  public DrainController(
      GuardObjects objects,
      NodeSource nodes,
      DrainClient etcd,
      NodeTraffic traffic,
      EventRecorder events,
      Clock clock,
      LongSupplier nanos) {
    this.objects = objects;
    this.nodes = nodes;
    this.etcd = etcd;
    this.traffic = traffic;
    this.applier = new DrainApplier(objects, etcd, events);
    this.clock = clock;
    this.nanos = nanos;
  }

  @Override
  public FeaturePlan<GuardStatus> plan(EtcdTopology topology, Optional<EtcdObservation> seen) {
    boolean asked = topology.getSpec().guardsDrains();
    if (!asked && !(topology.getSpec().guardsByDefault() && hadThreeVoters(topology))) {
      return FeaturePlan.only(null);
    }
    String name = topology.getMetadata().getName();
    GuardStatus before = DrainReport.stored(topology);
    Optional<String> active = etcd.duplicateOf(name).or(etcd::guarded);
    if (active.isEmpty()) { // the probes learn of the field through another informer
      return FeaturePlan.of(before, FeaturePlan.SOON, () -> {});
    }
    if (!active.get().equals(name)) {
      String message =
          "EtcdTopology %s is older. Set spec.disruption.guard only there.".formatted(active.get());
      return FeaturePlan.only(
          asked ? DrainReport.inactive(DrainReason.ANOTHER_GUARD_ACTIVE, message) : null);
    }
    try {
      DrainPlan plan = decide(before, topology.getSpec().paused(), seen, etcd.disruptions(name));
      return new FeaturePlan<>(
          plan.status(),
          List.of(),
          plan.changes().stream().anyMatch(c -> c instanceof Release || c instanceof RemoveObjects),
          again(plan.status()),
          () -> carryOut(topology, plan));
    } catch (KubernetesClientException e) {
      // The status of etcd is written all the same.
      String error =
          "The guard's pods, budgets or Nodes cannot be read: %s.".formatted(ApiError.message(e));
      return FeaturePlan.of(
          DrainReport.failed(before, error, objects.namespace()),
          again(before),
          this::forgetTimers);
    }
  }

  private static boolean hadThreeVoters(EtcdTopology topology) {
    return Optional.ofNullable(topology.getStatus())
        .map(EtcdTopologyStatus::protection)
        .filter(ProtectionStatus::hadThreeVoters)
        .isPresent();
  }

  private synchronized DrainPlan decide(
      GuardStatus before, boolean paused, Optional<EtcdObservation> seen, Disruptions disruptions) {
    cleaned = false;
    Map<String, NodeGuard> existing = objects.list();
    Set<String> names = new TreeSet<>(existing.keySet());
    names.addAll(Disruptions.gone(before));
    seen.map(disruptions::nodes).ifPresent(names::addAll);
    // A drain cordons first and evicts then. So the Nodes are read after the pods, and without a
    // cache. Otherwise an evicted detector could be replaced, and its drain would wait for ever.
    List<GuardedNode> all = new ArrayList<>();
    for (String name : names) {
      NodeGuard found = existing.getOrDefault(name, new NodeGuard(name, false, null, null));
      nodes.read().apply(name).ifPresent(state -> all.add(new GuardedNode(state, found)));
    }
    List<String> complete =
        all.stream().filter(GuardedNode::complete).map(GuardedNode::name).toList();
    var facts =
        new DrainFacts(
            before,
            all,
            existing.keySet(),
            seen.map(round -> disruptions.forDrains(round, DrainFacts.gone(before, all)))
                .orElse(DrainSafety.NONE),
            moving(before).map(traffic::progress).orElse(Progress.LEFT),
            applier.moveError(),
            applier.apiError(node -> !names.contains(node) || complete.contains(node)),
            paused,
            objects.namespace(),
            clock.instant(),
            nanos.getAsLong());
    return DrainPlanner.plan(facts, timers);
  }

  private static Optional<String> moving(GuardStatus status) {
    return Optional.ofNullable(status.permit())
        .filter(permit -> !permit.step().equals(Permit.RELEASED))
        .map(Permit::node);
  }

  private static @Nullable Duration again(GuardStatus status) {
    Duration pause = moving(status).isPresent() ? WHILE_MOVING : FeaturePlan.SOON;
    return status.waiting().isEmpty() ? null : pause;
  }

  private synchronized void carryOut(EtcdTopology topology, DrainPlan plan) {
    timers = plan.timers();
    applier.apply(topology, plan);
  }

  private synchronized void forgetTimers() {
    timers = Map.of();
  }

  @Override
  public Runnable listen(Consumer<String> listener) {
    Runnable changed = () -> etcd.guarded().ifPresent(listener);
    nodes
        .onChange()
        .accept(
            versions -> {
              if (versions.getFirst().cordoned() != versions.getLast().cordoned()) {
                changed.run();
              }
            });
    return objects.watch(changed);
  }

  @Override
  public synchronized void cleanUp() {
    if (!cleaned && etcd.guarded().isEmpty()) {
      forgetTimers();
      objects.list().keySet().forEach(objects::remove);
      cleaned = true;
    }
  }
}
