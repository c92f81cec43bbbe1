package dev.mainstay.operator.pool;

import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Nodes;
import dev.mainstay.operator.kube.ServerSideApply;
import dev.mainstay.operator.kube.UnknownAnnotations;
import dev.mainstay.operator.kube.Unreadable;
import dev.mainstay.operator.kube.UnreadableReporter;
import dev.mainstay.operator.pool.assign.AddressRequest;
import dev.mainstay.operator.pool.assign.Allocator;
import dev.mainstay.operator.pool.assign.Assignments;
import dev.mainstay.operator.pool.assign.NodeStatesFactory;
import dev.mainstay.operator.pool.assign.Request;
import dev.mainstay.operator.pool.cluster.AgentPoller;
import dev.mainstay.operator.pool.cluster.ClusterReader;
import dev.mainstay.operator.pool.cluster.LoadBalancerServices;
import dev.mainstay.operator.pool.cluster.PoolConfigMaps;
import dev.mainstay.operator.pool.cluster.PoolPods;
import dev.mainstay.operator.pool.cluster.PoolResources;
import dev.mainstay.operator.pool.cluster.PoolSettings;
import dev.mainstay.operator.pool.plan.Cluster;
import dev.mainstay.operator.pool.plan.ConfigPlanner;
import dev.mainstay.operator.pool.plan.Pool;
import dev.mainstay.operator.pool.plan.PoolCapacity;
import dev.mainstay.operator.pool.plan.PoolPolicy;
import dev.mainstay.operator.pool.report.Debounce;
import dev.mainstay.operator.pool.report.HolderStatus;
import dev.mainstay.operator.pool.report.PoolState;
import dev.mainstay.operator.protocol.pool.NodeStates;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import dev.mainstay.operator.status.Verdict;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * One round for all pools and all Services. They are reconciled together, because a Service may get
 * its address from any pool, and competes with all other Services for it.
 */
final class PoolReconciler implements AutoCloseable {
  private final PoolDependencies on;
  private final PoolReporter reporter;
  private final UnreadableReporter unreadable;
  private final UnknownAnnotations serviceAnnotations;
  private final UnknownAnnotations poolAnnotations;
  private final NodeChooser chooser;
  private final PoolResources resources;
  private final LoadBalancerServices services;
  private final ClusterReader reader;
  private final PoolConfigMaps configMaps;
  private final PoolPods pods;
  private final Supplier<Optional<String>> secretRefusal;
  private final Map<String, Debounce> settling = new HashMap<>();

  /** {@code onChange}: called when another round is due. */
  PoolReconciler(
      PoolDependencies on,
      KubernetesClient client,
      Nodes nodes,
      EventRecorder events,
      AgentPoller agents,
      Supplier<Optional<String>> secretRefusal,
      Runnable onChange) {
    this.on = on;
    this.secretRefusal = secretRefusal;
    serviceAnnotations =
        new UnknownAnnotations(
            events, Labels.ADDRESSES, AddressRequest.POOL, AddressRequest.SHARING_KEY);
    poolAnnotations = new UnknownAnnotations(events);
    chooser = new NodeChooser(agents::watch, on.nanos());
    PoolSettings settings = on.settings();
    resources = new PoolResources(client, on.clock(), onChange);
    services = new LoadBalancerServices(client, settings.withoutClass(), onChange);
    reporter = new PoolReporter(on, events, resources, services);
    unreadable = new UnreadableReporter(client, events, on.clock());
    reader = new ClusterReader(client, nodes, settings, on.json(), on.nanos(), onChange);
    configMaps = new PoolConfigMaps(client, settings.operands().namespace(), on.json());
    pods = new PoolPods(client, settings.operands(), on.clock(), on.nanos());
  }

  /** Whether the caches are filled. No round may run before. */
  boolean listed() {
    return resources.listed() && services.listed() && reader.listed();
  }

  /** Throws if the cluster cannot be read; no pool is changed then. */
  Rounds.Outcome round() {
    var stored = resources.list();
    List<Pool> pools = configMaps.read(stored);
    pods.read();
    var listing = services.list(pools.stream().flatMap(p -> p.ledger().leases().stream()).toList());
    Map<Request, Service> served = new LinkedHashMap<>();
    listing.served().forEach(service -> served.put(Request.of(service), service));
    Cluster cluster = reader.read(pools, served.keySet());
    List<PoolCapacity> capacities =
        PoolPolicy.capacities(chooser.choose(pools, cluster, served.keySet()), cluster);
    for (Pool pool : pools) {
      chooser.news(pool).ifPresent(text -> reporter.tellReplacement(pool, text));
    }
    Assignments assignments =
        Allocator.of(capacities, List.copyOf(served.keySet()), listing.strangers());

    var planner = new ConfigPlanner(pools, cluster);
    List<PoolState> states = new ArrayList<>();
    Map<String, KubernetesClientException> failures = new HashMap<>();
    for (PoolCapacity capacity : capacities) {
      try {
        if (capacity.pool().unreadable().isPresent()) {
          stored.stream()
              .filter(r -> r.getMetadata().getName().equals(capacity.pool().name()))
              .filter(Unreadable::is)
              .forEach(unreadable::report);
        } else {
          states.add(apply(capacity, assignments, planner, cluster));
        }
      } catch (KubernetesClientException e) {
        if (Thread.currentThread().isInterrupted()) {
          throw e; // this replica no longer leads, so it must not report a failure
        }
        failures.put(capacity.pool().name(), e);
      }
    }
    settling.keySet().retainAll(pools.stream().map(Pool::name).toList());
    boolean done = reporter.tellServices(served, assignments, states, failures.keySet());
    done &= reporter.tellPools(pools, states, failures, served);
    done &= serviceAnnotations.checkAll(served.values());
    done &= poolAnnotations.checkAll(stored);
    on.metrics().show(states, assignments.refusals().size());
    Optional<KubernetesClientException> refusal =
        failures.values().stream()
            .filter(failure -> !ServerSideApply.isConflict(failure))
            .findFirst()
            .or(services::refusal);
    boolean outdated = refusal.isEmpty() && !(done && failures.isEmpty());
    return new Rounds.Outcome(outdated || !states.stream().allMatch(PoolState::atRest), refusal);
  }

  private PoolState apply(
      PoolCapacity capacity, Assignments assignments, ConfigPlanner planner, Cluster cluster) {
    Pool pool = capacity.pool();
    var users = assignments.users(pool);
    Optional<PoolConfig> next = Optional.empty();
    Verdict rollout = new Verdict.Allow();
    Optional<String> refusal = secretRefusal.get();
    if (pool.deleted() && users.isEmpty()) {
      pods.delete(pool);
      configMaps.delete(pool);
    } else if (capacity.nodes().slot().isPresent()) {
      PoolSlot slot = capacity.nodes().slot().get();
      NodeStates nodeStates = NodeStatesFactory.of(capacity.nodes(), users, cluster);
      next = Optional.of(planner.next(capacity, slot, assignments.uses(pool)).with(nodeStates));
      configMaps.write(pool, next.get(), assignments.ledger(capacity));
      pods.announce(capacity.nodes(), next.get());
      if (refusal.isEmpty()) {
        rollout = pods.update(capacity.nodes(), slot);
      }
    }
    List<HolderStatus> seen =
        users.keySet().stream()
            .map(address -> HolderStatus.of(capacity.nodes(), address, cluster))
            .toList();
    List<HolderStatus> holdings =
        settling
            .computeIfAbsent(pool.name(), _ -> new Debounce())
            .next(pool, seen, on.nanos().getAsLong());
    return new PoolState(capacity, users, holdings, next, rollout, refusal);
  }

  @Override
  public void close() {
    resources.close();
    services.close();
    reader.close();
    on.metrics().clear();
  }
}
