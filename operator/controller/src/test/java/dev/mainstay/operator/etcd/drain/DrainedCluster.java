package dev.mainstay.operator.etcd.drain;

import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.EtcdTopologySpec;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.api.v1alpha1.GuardStatus.Permit;
import dev.mainstay.operator.etcd.SimulatedProber;
import dev.mainstay.operator.etcd.backup.BackupHealth;
import dev.mainstay.operator.etcd.client.EtcdCallException;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.drain.io.DrainClient;
import dev.mainstay.operator.etcd.drain.io.DrainController;
import dev.mainstay.operator.etcd.drain.io.FakeGuardObjects;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd.Fate;
import dev.mainstay.operator.etcd.report.StatusFactory;
import dev.mainstay.operator.etcd.safety.Disruptions;
import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.kube.NodeState;
import dev.mainstay.operator.status.NodeTraffic;
import dev.mainstay.operator.status.NodeTraffic.Progress;
import dev.mainstay.operator.status.Reason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The guard with a simulated etcd, Nodes and kubectl. The nodes are cp-1, cp-2 and so on, and cp-1
 * leads. It cannot show how Kubernetes treats a budget.
 */
final class DrainedCluster implements DrainClient, NodeTraffic, EventRecorder {
  final SimulatedEtcd sim;
  final SimulatedProber prober;
  final FakeGuardObjects objects = new FakeGuardObjects();
  final Map<String, NodeState> nodes = new TreeMap<>();
  final Set<String> draining = new TreeSet<>();

  /** Nodes whose drain has ended, until their uncordon. */
  final Set<String> drained = new TreeSet<>();

  final List<String> events = new ArrayList<>();
  Consumer<String> onDrained = _ -> {};
  Progress traffic = Progress.LEFT;
  Status moveResult = Status.OK;
  Optional<String> served = Optional.of("main");
  @Nullable Boolean guard = true;
  boolean paused;
  boolean nodesUnreadable;
  boolean diesAfterWrite;
  DrainController operator;
  private @Nullable EtcdTopologyStatus stored;

  DrainedCluster(int members) {
    sim = SimulatedEtcd.withDown(members, 0);
    prober = new SimulatedProber(sim);
    IntStream.rangeClosed(1, members)
        .forEach(i -> nodes.put("cp-" + i, new NodeState("uid", "boot", false, true)));
    operator = newOperator();
  }

  /** A cluster that has been well for long enough. */
  static DrainedCluster of(int members) {
    return new DrainedCluster(members).pass(40);
  }

  DrainController newOperator() {
    return new DrainController(
        objects,
        new DrainController.NodeSource(this::read, _ -> {}),
        this,
        this,
        this,
        prober.time,
        prober.time::nanos);
  }

  private Optional<NodeState> read(String node) {
    if (nodesUnreadable) {
      throw new KubernetesClientException("forbidden");
    }
    return Optional.ofNullable(nodes.get(node));
  }

  /** Each two seconds have one round of probes and one reconcile. */
  DrainedCluster pass(int seconds) {
    for (int i = 0; i < seconds; i += 2) {
      prober.rounds(1);
      reconcile();
    }
    return this;
  }

  EtcdTopology topology() {
    EtcdTopology topology = SimulatedProber.topology(stored, paused);
    topology.setSpec(
        new EtcdTopologySpec(
            null,
            null,
            null,
            null,
            null,
            null,
            paused,
            null,
            new EtcdTopologySpec.Disruption(guard)));
    return topology;
  }

  DrainedCluster reconcile() {
    if (sim.leader() == 0) {
      return this; // without a quorum no API server works
    }
    var step = operator.plan(topology(), prober.latest());
    var next = StatusFactory.withGuard(stored == null ? prober.status() : stored, step.status());
    stored = prober.factory.withProtection(next, BackupHealth.off(""), stored, 1);
    prober.factory.disruptions().recorded(step.status());
    if (diesAfterWrite) {
      diesAfterWrite = false;
      operator = newOperator();
    } else {
      step.act().run();
    }
    List.copyOf(draining).forEach(this::evictGuard);
    return this;
  }

  private void evictGuard(String node) {
    if (objects.evict(node, Role.GUARD)) {
      onDrained.accept(node);
      draining.remove(node);
      drained.add(node);
    }
  }

  DrainedCluster drain(String... names) {
    cordon(names);
    for (String node : names) {
      objects.evict(node, Role.DETECTOR);
      draining.add(node);
    }
    return this;
  }

  DrainedCluster cordon(String... names) {
    for (String node : names) {
      sim.cordoned.add(index(node));
      nodes.compute(node, (_, n) -> new NodeState(n.uid(), n.bootId(), true, n.ready()));
    }
    return this;
  }

  DrainedCluster uncordon(String node) {
    draining.remove(node);
    drained.remove(node);
    sim.cordoned.remove(index(node));
    nodes.compute(node, (_, n) -> new NodeState(n.uid(), n.bootId(), false, n.ready()));
    return this;
  }

  DrainedCluster member(String node, Fate fate) {
    sim.set(index(node), fate);
    return this;
  }

  DrainedCluster switchOff(String node) {
    nodes.compute(node, (_, n) -> new NodeState(n.uid(), n.bootId(), n.cordoned(), false));
    return member(node, Fate.DOWN);
  }

  /** The others call the member of cp-3 active, whatever happens to it. */
  DrainedCluster keepThirdActive() {
    sim.links.keepActive(2);
    return this;
  }

  DrainedCluster boot(String node) {
    nodes.compute(node, (_, n) -> new NodeState(n.uid(), n.bootId() + "+", n.cordoned(), true));
    return member(node, Fate.UP);
  }

  DrainedCluster deleteNode(String node) {
    nodes.remove(node);
    sim.nodesGone.add(index(node));
    return this;
  }

  DrainedCluster deleteGuard(String node) {
    objects.deletePod(node, Role.GUARD, objects.list().get(node).guard().uid());
    return this;
  }

  static int index(String node) {
    return node.charAt(node.length() - 1) - '1';
  }

  DrainedCluster loseStatus() {
    stored = null;
    return this;
  }

  GuardStatus status() {
    return stored.drainGuard();
  }

  /** Permit, ended drains and waiting ones, such as "cp-1 Released; [cp-1]; [cp-2 PermitTaken]". */
  String state() {
    Permit permit = status().permit();
    return "%s; %s; %s"
        .formatted(
            permit == null ? "free" : permit.node() + " " + permit.step(),
            drained,
            status().waiting().stream().map(w -> w.node() + " " + w.reason()).toList());
  }

  @Override
  public Optional<String> guarded() {
    return served;
  }

  @Override
  public void moveLeader(String topology, long from, long to) throws EtcdCallException {
    if (!moveResult.isOk()) {
      throw new EtcdCallException(Failure.ERROR, "not moved", moveResult.asRuntimeException());
    }
    sim.preferredLeader = (int) to - 1;
    sim.term++;
  }

  @Override
  public Progress progress(String node) {
    return traffic;
  }

  @Override
  public void normal(HasMetadata on, Reason reason, String message) {
    events.add("Normal " + reason.text() + ": " + message);
  }

  @Override
  public void warning(HasMetadata on, Reason reason, String message) {
    events.add("Warning " + reason.text() + ": " + message);
  }

  @Override
  public Optional<String> duplicateOf(String topology) {
    return Optional.empty();
  }

  @Override
  public Disruptions disruptions(String topology) {
    return prober.factory.disruptions();
  }
}
