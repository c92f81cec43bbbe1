package dev.mainstay.operator.pool;

import dev.mainstay.api.v1alpha1.AddressPool;
import dev.mainstay.api.v1alpha1.AddressPoolStatus;
import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Nodes;
import dev.mainstay.operator.kube.ServerSideApply;
import dev.mainstay.operator.kube.UnknownAnnotations;
import dev.mainstay.operator.pool.assign.AddressRequest;
import dev.mainstay.operator.pool.assign.Allocator;
import dev.mainstay.operator.pool.assign.Assignments;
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
import dev.mainstay.operator.pool.report.PoolStatusFactory;
import dev.mainstay.operator.pool.report.ServiceUpdate;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import dev.mainstay.operator.status.Line;
import dev.mainstay.operator.status.PoolReason;
import dev.mainstay.operator.status.Truth;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One round for all pools and all Services. They are reconciled together, because a Service may get
 * its address from any pool, and competes with all other Services for it.
 */
final class PoolReconciler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PoolReconciler.class);

  private final PoolDependencies on;
  private final EventRecorder events;
  private final UnknownAnnotations serviceAnnotations;
  private final UnknownAnnotations poolAnnotations;
  private final NodeChooser chooser;
  private final PoolResources resources;
  private final LoadBalancerServices services;
  private final ClusterReader reader;
  private final PoolConfigMaps configMaps;
  private final PoolPods pods;
  private final Map<String, Debounce> settling = new HashMap<>();

  /** {@code onChange}: called when another round is due. */
  PoolReconciler(
      PoolDependencies on,
      KubernetesClient client,
      Nodes nodes,
      EventRecorder events,
      AgentPoller agents,
      Runnable onChange) {
    this.on = on;
    this.events = events;
    serviceAnnotations =
        new UnknownAnnotations(
            events, Labels.ADDRESSES, AddressRequest.POOL, AddressRequest.SHARING_KEY);
    poolAnnotations = new UnknownAnnotations(events);
    chooser = new NodeChooser(agents::watch, on.nanos());
    PoolSettings settings = on.settings();
    resources = new PoolResources(client, on.clock(), onChange);
    services = new LoadBalancerServices(client, settings.withoutClass(), onChange);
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
    List<Pool> pools = configMaps.read(resources.list());
    pods.read();
    var listing = services.list(pools.stream().flatMap(p -> p.ledger().leases().stream()).toList());
    Map<Request, Service> served = new LinkedHashMap<>();
    listing.served().forEach(service -> served.put(Request.of(service), service));
    Cluster cluster = reader.read(pools, served.keySet());
    List<PoolCapacity> offers =
        PoolPolicy.offers(chooser.choose(pools, cluster, served.keySet()), cluster);
    pools.forEach(this::tellReplacement);
    Assignments assignments =
        Allocator.of(offers, List.copyOf(served.keySet()), listing.strangers());

    var planner = new ConfigPlanner(pools, cluster);
    List<PoolState> states = new ArrayList<>();
    Map<String, KubernetesClientException> failures = new HashMap<>();
    for (PoolCapacity offer : offers) {
      try {
        states.add(apply(offer, assignments, planner, cluster));
      } catch (KubernetesClientException e) {
        failures.put(offer.pool().name(), e);
      }
    }
    settling.keySet().retainAll(pools.stream().map(Pool::name).toList());
    boolean done = tellServices(served, assignments, states, failures.keySet());
    done &= tellPools(pools, states, failures, served);
    serviceAnnotations.checkAll(served.values());
    poolAnnotations.checkAll(resources.list());
    on.metrics().show(states, assignments.refusals().size());
    Optional<KubernetesClientException> refusal =
        failures.values().stream()
            .filter(failure -> !ServerSideApply.isConflict(failure))
            .findFirst()
            .or(services::refusal);
    boolean outdated = refusal.isEmpty() && !(done && failures.isEmpty());
    return new Rounds.Outcome(outdated || !states.stream().allMatch(PoolState::atRest), refusal);
  }

  private void tellReplacement(Pool pool) {
    chooser
        .news(pool)
        .ifPresent(
            text ->
                resource(pool).ifPresent(r -> events.normal(r, PoolReason.NODE_REPLACED, text)));
  }

  private PoolState apply(
      PoolCapacity offer, Assignments assignments, ConfigPlanner planner, Cluster cluster) {
    Pool pool = offer.pool();
    var users = assignments.users(pool);
    Optional<PoolConfig> next = Optional.empty();
    boolean replacing = false;
    if (pool.deleted() && users.isEmpty()) {
      pods.delete(pool);
      configMaps.delete(pool);
    } else if (offer.nodes().slot().isPresent()) {
      PoolSlot slot = offer.nodes().slot().get();
      next = Optional.of(planner.next(offer, slot, assignments.uses(pool)));
      configMaps.write(pool, next.get(), assignments.ledger(offer));
      pods.announce(offer.nodes(), next.get());
      replacing = pods.update(offer.nodes(), slot);
    }
    List<HolderStatus> seen =
        users.keySet().stream()
            .map(address -> HolderStatus.of(offer.nodes(), address, cluster))
            .toList();
    List<HolderStatus> holdings =
        settling
            .computeIfAbsent(pool.name(), _ -> new Debounce())
            .next(pool, seen, on.nanos().getAsLong());
    return new PoolState(offer, users, holdings, next, replacing);
  }

  /** A Service learns of an address only when the ledger has it. */
  private boolean tellServices(
      Map<Request, Service> served,
      Assignments assignments,
      List<PoolState> states,
      Set<String> failed) {
    Map<IpAddress, HolderStatus> holdings = new HashMap<>();
    states.forEach(state -> state.holdings().forEach(h -> holdings.put(h.address(), h)));
    boolean done = true;
    for (var entry : served.entrySet()) {
      Request request = entry.getKey();
      Service service = entry.getValue();
      if (assignments.of(request).stream()
          .anyMatch(g -> failed.contains(g.offer().pool().name()))) {
        continue;
      }
      var update = ServiceUpdate.of(service, request, assignments, holdings, on.clock().instant());
      if (services.write(service, update)) {
        update.news().forEach(line -> record(service, line));
      } else {
        done = false;
      }
    }
    return done;
  }

  private boolean tellPools(
      List<Pool> pools,
      List<PoolState> states,
      Map<String, KubernetesClientException> failures,
      Map<Request, Service> served) {
    boolean done = true;
    for (Pool pool : pools) {
      KubernetesClientException failure = failures.get(pool.name());
      // A conflict means that another leader has written, and the next round reads that.
      if (failure != null && !ServerSideApply.isConflict(failure)) {
        String error =
            failure.getStatus() == null
                ? String.valueOf(failure.getMessage())
                : failure.getStatus().getMessage();
        LOG.atWarn()
            .addKeyValue("name", pool.name())
            .addKeyValue("error", error)
            .log("pool not reconciled");
        resource(pool)
            .ifPresent(
                r ->
                    resources.write(
                        r, PoolStatusFactory.failed(pool, error, generation(r), on.clock())));
      }
    }
    for (PoolState state : states) {
      done &=
          resource(state.pool()).map(resource -> tellPool(resource, state, served)).orElse(true);
    }
    return done;
  }

  private boolean tellPool(AddressPool resource, PoolState state, Map<Request, Service> served) {
    boolean inUse = !state.users().isEmpty();
    if (inUse || !state.pool().deleted()) {
      String namespace = on.settings().operands().namespace();
      AddressPoolStatus status =
          PoolStatusFactory.of(state, generation(resource), namespace, on.clock());
      if (!resources.write(resource, status)) {
        return false;
      }
      PoolStatusFactory.newlyStalled(state.pool(), status)
          .ifPresent(p -> events.warning(resource, p.reason(), p.message()));
      state.moves().forEach((address, text) -> moved(state, address, text, served));
    }
    return resource(state.pool()).map(newest -> resources.protect(newest, inUse)).orElse(true);
  }

  private void moved(
      PoolState state, IpAddress address, String text, Map<Request, Service> served) {
    on.metrics().failovers(state.pool()).increment();
    state.users().getOrDefault(address, List.of()).stream()
        .flatMap(request -> Stream.ofNullable(served.get(request)))
        .forEach(service -> events.normal(service, PoolReason.FAILOVER, text));
  }

  /** Empty if the resource is gone, or is no longer the one that this round has planned for. */
  private Optional<AddressPool> resource(Pool pool) {
    return resources.list().stream()
        .filter(
            r -> r.getMetadata().getName().equals(pool.name()) && r.getSpec().equals(pool.spec()))
        .findFirst();
  }

  private static long generation(AddressPool resource) {
    return Objects.requireNonNullElse(resource.getMetadata().getGeneration(), 0L);
  }

  private void record(HasMetadata object, Line line) {
    if (line.truth() == Truth.TRUE) {
      events.normal(object, line.reason(), line.message());
    } else {
      events.warning(object, line.reason(), line.message());
    }
  }

  @Override
  public void close() {
    resources.close();
    services.close();
    reader.close();
    on.metrics().clear();
  }
}
