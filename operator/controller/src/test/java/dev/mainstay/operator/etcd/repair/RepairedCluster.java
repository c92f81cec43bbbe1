package dev.mainstay.operator.etcd.repair;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.EtcdTopologySpec;
import dev.mainstay.api.v1alpha1.EtcdTopologySpec.ActionMode;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.api.v1alpha1.RepairStatus;
import dev.mainstay.api.v1alpha1.RepairStatus.Repair;
import dev.mainstay.api.v1alpha1.RepairStatus.Result;
import dev.mainstay.api.v1alpha1.Warning;
import dev.mainstay.operator.etcd.client.EtcdCallException;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.repair.SimulatedRounds.Fate;
import dev.mainstay.operator.etcd.repair.io.RepairClient;
import dev.mainstay.operator.etcd.repair.io.RepairClient.Rounds;
import dev.mainstay.operator.etcd.repair.io.RepairController;
import dev.mainstay.operator.etcd.repair.io.RepairJournal;
import dev.mainstay.operator.kube.NodeState;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Runs {@link RepairController} after each simulated round, and plays etcd and the API server. */
public final class RepairedCluster implements RepairClient {
  private static final EtcdTopologyStatus NO_STATUS =
      new ObjectMapper().convertValue(Map.of(), EtcdTopologyStatus.class);

  final SimulatedRounds etcd;
  final List<String> calls = new ArrayList<>();
  final Map<String, String> uids = new HashMap<>();
  final MeterRegistry metrics = new SimpleMeterRegistry();
  ActionMode mode = ActionMode.Repair;
  boolean paused;
  boolean moveSlowLeader;
  boolean nodesReadable = true;
  boolean callsWork = true;
  boolean callsAnswered = true;
  @Nullable GuardStatus guard;
  @Nullable RepairStatus status;
  String notes = "";
  private List<Warning> listed = List.of();

  /** Runs between the write and the request; false if the operator dies there. */
  BooleanSupplier afterWrite = () -> true;

  private RepairJournal journal;
  private RepairController repairs;
  private int nodesMade;

  RepairedCluster(int members) {
    etcd = SimulatedRounds.of(Collections.nCopies(members, Fate.UP).toArray(Fate[]::new));
    IntStream.rangeClosed(1, members).forEach(this::registerNode);
    newLeader(true);
  }

  /** For tests of other parts of the reconcile. */
  public static RepairController withoutRounds() {
    return new RepairedCluster(0).repairs;
  }

  void newLeader(boolean chartAllows) {
    journal = new RepairJournal(metrics);
    repairs = new RepairController(chartAllows, this, this::readNode);
  }

  void registerNode(int i) {
    etcd.part(i).hasNode = true;
    uids.put("cp-" + i, "uid-" + ++nodesMade);
  }

  void deleteNode(int i) {
    etcd.part(i).hasNode = false;
    uids.remove("cp-" + i);
  }

  void lose(int i) {
    etcd.part(i).fate = Fate.DOWN;
    deleteNode(i);
  }

  RepairedCluster seconds(int seconds) {
    for (int i = 0; i < seconds; i += SimulatedRounds.STEP_SECONDS) {
      etcd.round();
      var step = repairs.plan(topology(), guard);
      status = step.status();
      listed = step.warnings();
      notes = listed.stream().map(Warning::message).collect(Collectors.joining(" "));
      if (!results().contains(Result.Running) || afterWrite.getAsBoolean()) {
        step.act().run();
      }
    }
    return this;
  }

  List<Result> results() {
    return status == null ? List.of() : status.actions().stream().map(Repair::result).toList();
  }

  EtcdTopology topology() {
    var topology = new EtcdTopology();
    topology.setMetadata(new ObjectMetaBuilder().withName("main").build());
    topology.setSpec(
        new EtcdTopologySpec(
            null,
            null,
            null,
            null,
            null,
            new EtcdTopologySpec.Actions(mode, moveSlowLeader),
            paused,
            null,
            null));
    topology.setStatus(NO_STATUS.withRepairs(status).withWarnings(listed));
    return topology;
  }

  private Optional<NodeState> readNode(String name) {
    if (!nodesReadable) {
      throw new KubernetesClientException("no answer");
    }
    return Optional.ofNullable(uids.get(name)).map(uid -> new NodeState(uid, "boot", false, true));
  }

  @Override
  public Optional<Rounds> rounds(String topology) {
    return etcd.view().time() == null ? Optional.empty() : Optional.of(etcd.rounds());
  }

  @Override
  public void removeMember(String topology, long through, long member) throws EtcdCallException {
    call("remove " + member, () -> etcd.part((int) member).removed = true);
  }

  @Override
  public void moveLeader(String topology, long from, long to) throws EtcdCallException {
    call("move to " + to, () -> elect((int) to));
  }

  void elect(int member) {
    etcd.leader = member;
    etcd.parts.forEach(part -> part.term++);
  }

  private void call(String text, Runnable effect) throws EtcdCallException {
    calls.add(text);
    if (callsWork) {
      effect.run();
    }
    if (!callsWork || !callsAnswered) {
      throw new EtcdCallException(Failure.TIMEOUT, "no answer in time", null);
    }
  }

  @Override
  public RepairJournal journal() {
    return journal;
  }
}
