package dev.mainstay.operator.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.AddressPoolSpec;
import dev.mainstay.api.v1alpha1.AddressPoolStatus;
import dev.mainstay.operator.etcd.TestTime;
import dev.mainstay.operator.pool.assign.Allocator;
import dev.mainstay.operator.pool.assign.Assignments;
import dev.mainstay.operator.pool.assign.NodeStatesFactory;
import dev.mainstay.operator.pool.assign.Request;
import dev.mainstay.operator.pool.plan.Cluster;
import dev.mainstay.operator.pool.plan.ConfigPlanner;
import dev.mainstay.operator.pool.plan.Ledger;
import dev.mainstay.operator.pool.plan.Pool;
import dev.mainstay.operator.pool.plan.PoolCapacity;
import dev.mainstay.operator.pool.plan.PoolNodes;
import dev.mainstay.operator.pool.plan.PoolPolicy;
import dev.mainstay.operator.pool.plan.Problem;
import dev.mainstay.operator.pool.report.Debounce;
import dev.mainstay.operator.pool.report.HolderStatus;
import dev.mainstay.operator.pool.report.PoolState;
import dev.mainstay.operator.pool.report.PoolStatusFactory;
import dev.mainstay.operator.pool.report.ServiceUpdate;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.Verdict;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the pure parts in the order of {@link PoolReconciler}, and stores what it would write. It
 * cannot show writes that are refused; {@code PoolLoopTest} does.
 */
public final class SimulatedPools {
  private static final int MOST_ROUNDS = 20;

  public final PoolSurroundings around = new PoolSurroundings();
  public final TestTime time = new TestTime(Instant.parse("2026-01-02T03:04:05Z"));

  /** By name, oldest first. */
  public final Map<String, Pool> pools = new LinkedHashMap<>();

  /** By name, oldest first. */
  public final Map<String, Service> services = new LinkedHashMap<>();

  public final Map<IpAddress, String> strangers = new HashMap<>();

  /** By pool, the result of the last round. */
  public final Map<String, PoolState> states = new HashMap<>();

  /** Name of the Service and reason, for each Event so far. */
  public final List<String> events = new ArrayList<>();

  /** The text of each Event about a replaced node. */
  public final List<String> replacements = new ArrayList<>();

  private final Map<String, Debounce> settling = new HashMap<>();
  private NodeChooser chooser = newChooser();

  /** Creates or edits a pool. {@code fields}: of its spec, as a YAML flow. */
  public SimulatedPools pool(String name, String fields) {
    var spec = Serialization.unmarshal("---\n{" + fields + "}", AddressPoolSpec.class);
    Pool old = pools.getOrDefault(name, bare(name, spec, false, Optional.empty()));
    pools.put(name, new Pool(name, spec, old.deleted(), old.status(), old.config(), old.ledger()));
    return this;
  }

  public void deletePool(String name) {
    pools.computeIfPresent(
        name, (_, p) -> new Pool(name, p.spec(), true, p.status(), p.config(), p.ledger()));
  }

  public void loseConfigMap(String name) {
    pools.computeIfPresent(name, (_, p) -> bare(name, p.spec(), p.deleted(), p.status()));
  }

  public void store(String name, List<Ledger.Lease> leases) {
    Pool p = pools.get(name);
    var ledger = new Ledger(p.spec(), leases, List.of());
    pools.put(name, new Pool(name, p.spec(), p.deleted(), p.status(), p.config(), ledger));
  }

  /** Creates or edits a Service; see {@link Services#of}. */
  public SimulatedPools service(String name, String words) {
    Service service = Services.of(name, words);
    Optional.ofNullable(services.get(name)).ifPresent(old -> service.setStatus(old.getStatus()));
    services.put(name, service);
    return this;
  }

  public void changeLeader() {
    settling.clear();
    chooser = newChooser();
  }

  private NodeChooser newChooser() {
    return new NodeChooser(all -> all.stream().map(around::withReports).toList(), time::nanos);
  }

  /** Runs rounds until one writes nothing. */
  public SimulatedPools settle() {
    for (int i = 0; round(); i++) {
      assertThat(i).as("rounds that write something").isLessThan(MOST_ROUNDS);
    }
    return this;
  }

  /** Also lets enough time pass that all bad news is reported. */
  public SimulatedPools settleAndWait() {
    settle().time.pass(Duration.ofMinutes(1));
    return settle();
  }

  /** Returns whether anything was written. */
  public boolean round() {
    Map<String, Pool> before = Map.copyOf(pools);
    List<PoolCapacity> capacities = capacities();
    List<Request> requests = services.values().stream().map(Request::of).toList();
    Assignments assignments = Allocator.of(capacities, requests, strangers);
    var planner = new ConfigPlanner(List.copyOf(pools.values()), around.cluster());
    states.clear();
    capacities.forEach(capacity -> apply(capacity, assignments, planner));
    Map<IpAddress, HolderStatus> holdings = new HashMap<>();
    states.values().forEach(state -> state.holdings().forEach(h -> holdings.put(h.address(), h)));
    boolean written = !before.equals(pools);
    for (Request request : requests) {
      Service service = services.get(request.name());
      var update = ServiceUpdate.of(service, request, assignments, holdings, time.instant());
      written |= update.changes(service);
      service.setStatus(
          Services.status(update.ingress().orElse(request.shown()), update.conditions()));
      update.news().forEach(line -> events.add(request.name() + " " + line.reason().text()));
    }
    return written;
  }

  public PoolCapacity capacity(String pool) {
    return capacities().stream()
        .filter(o -> o.pool().name().equals(pool))
        .findFirst()
        .orElseThrow();
  }

  public PoolConfig config(String pool) {
    return pools.get(pool).config().orElseThrow();
  }

  public AddressPoolStatus status(String pool) {
    return pools.get(pool).status().orElseThrow();
  }

  /** The addresses in the status of a Service; empty text if it has none. */
  public String address(String service) {
    return Problem.some(Request.shown(services.get(service)));
  }

  public Optional<Condition> condition(String service, ConditionType type) {
    return Request.conditions(services.get(service))
        .filter(condition -> condition.getType().equals(type.text()))
        .findFirst();
  }

  /** The reason of a Service's condition AddressAssigned, and its address if it has one. */
  public String outcome(String service) {
    Condition assigned = condition(service, ConditionType.ADDRESS_ASSIGNED).orElseThrow();
    return (assigned.getReason() + " " + address(service)).strip();
  }

  private List<PoolCapacity> capacities() {
    Cluster cluster = around.cluster();
    List<Request> requests = services.values().stream().map(Request::of).toList();
    List<PoolNodes> nodes = chooser.choose(List.copyOf(pools.values()), cluster, requests);
    pools.values().forEach(pool -> chooser.news(pool).ifPresent(replacements::add));
    return PoolPolicy.capacities(nodes, cluster);
  }

  private void apply(PoolCapacity capacity, Assignments assignments, ConfigPlanner planner) {
    Pool pool = capacity.pool();
    var users = assignments.users(pool);
    if (pool.deleted() && users.isEmpty()) {
      pools.remove(pool.name());
      return;
    }
    Optional<PoolConfig> next =
        capacity
            .nodes()
            .slot()
            .map(slot -> planner.next(capacity, slot, assignments.uses(pool)))
            .map(
                config ->
                    config.with(NodeStatesFactory.of(capacity.nodes(), users, around.cluster())));
    List<HolderStatus> seen =
        users.keySet().stream()
            .map(a -> HolderStatus.of(capacity.nodes(), a, around.cluster()))
            .toList();
    List<HolderStatus> told =
        settling.computeIfAbsent(pool.name(), _ -> new Debounce()).next(pool, seen, time.nanos());
    var state = new PoolState(capacity, users, told, next, new Verdict.Allow(), Optional.empty());
    var status = Optional.of(PoolStatusFactory.of(state, 1, "mainstay-system", time));
    states.put(pool.name(), state);
    pools.put(
        pool.name(),
        new Pool(
            pool.name(), pool.spec(), pool.deleted(), status, next, assignments.ledger(capacity)));
  }

  private static Pool bare(
      String name, AddressPoolSpec spec, boolean deleted, Optional<AddressPoolStatus> status) {
    var ledger = new Ledger(spec, List.of(), List.of());
    return new Pool(name, spec, deleted, status, Optional.empty(), ledger);
  }
}
