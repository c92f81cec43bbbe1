package dev.mainstay.operator.etcd.recovery;

import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.RecoveryPlan;
import dev.mainstay.operator.etcd.EtcdSamples;
import dev.mainstay.operator.etcd.client.EtcdClient.MemberView;
import dev.mainstay.operator.etcd.client.EtcdClient.ReadProof;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.client.Member;
import dev.mainstay.operator.etcd.client.MemberStatus;
import dev.mainstay.operator.etcd.client.MemberStatus.Space;
import dev.mainstay.operator.etcd.observe.EtcdTargets;
import dev.mainstay.operator.etcd.quorum.Answer;
import dev.mainstay.operator.etcd.quorum.NodeFact;
import dev.mainstay.operator.etcd.quorum.Performance;
import dev.mainstay.operator.etcd.quorum.Round;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.etcd.quorum.TopologyViewUpdater;
import dev.mainstay.operator.status.Layout;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The replica on cp-1, and a cluster that it watches through a recovery. */
final class Replica {
  /** One machine. Tests change its fields. */
  static final class Machine {
    long id;
    String node;
    String host;
    int peerPort = 2380;
    boolean listed = true;
    @Nullable Failure failure;
    long term = 7;
    long applied = 1000;
    long committed = 1000;

    Machine(int i) {
      id = i;
      node = "cp-" + i;
      host = "192.0.2." + (10 + i);
    }
  }

  final List<Machine> machines = new ArrayList<>();
  Layout layout = Layout.KUBEADM;
  boolean external;
  @Nullable BackupStatus backups;
  String version = "3.6.6";
  List<String> errors = List.of();
  long cluster = 0xC1;
  String restoreRecord = "";
  TopologyView view = TopologyView.INITIAL;

  /** The last file that was offered. */
  @Nullable RecoveryFile file;

  /** Whether the API works although this replica sees no quorum. */
  boolean apiWorks;

  private Recovery recovery = Recovery.NONE;
  private Instant now = SimulatedEtcd.START;

  Replica(int members) {
    for (int i = 1; i <= members; i++) {
      machines.add(new Machine(i));
    }
  }

  /** {@code i} begins at 1. */
  Machine machine(int i) {
    return machines.get(i - 1);
  }

  /** These members stop answering in this way; null lets them answer again. */
  Replica then(@Nullable Failure failure, int... members) {
    for (int i : members) {
      machine(i).failure = failure;
    }
    return watch();
  }

  /** A cluster of one is made from this member, with a new id unless k3s or RKE2 resets it. */
  Replica restore(int survivor) {
    machines.forEach(m -> m.listed = m == machine(survivor));
    if (layout != Layout.K3S && layout != Layout.RKE2) {
      cluster++;
      machine(survivor).id += 100;
    }
    machine(survivor).term++;
    return then(null, survivor);
  }

  Replica rejoin(int member) {
    machine(member).listed = true;
    machine(member).id += 100;
    return then(null, member);
  }

  /** A new process on the same node, in a new pod. */
  Replica forget() {
    view = TopologyView.INITIAL;
    recovery = Recovery.NONE;
    return this;
  }

  Replica watch() {
    return watch(Duration.ofSeconds(10));
  }

  /** Runs enough rounds to publish any change. */
  Replica watch(Duration interval) {
    for (int i = 0; i < 8; i++) {
      now = now.plus(interval);
      EtcdTargets targets = targets();
      List<Answer> answers = machines.stream().map(this::answer).toList();
      var round =
          new Round(
              now,
              targets.nodes(),
              targets.apiReachable(),
              answers,
              Map.of(),
              "",
              Performance.NONE,
              List.of(),
              false,
              restoreRecord,
              null);
      view = TopologyViewUpdater.next(view, round, SimulatedEtcd.RULES);
      recovery = recovery.next(targets, view, 9430, backups);
      file = RecoveryFile.of(machine(1).node, targets, view, recovery, 9430, backups).orElse(file);
    }
    return this;
  }

  Optional<RecoveryPlan> plan() {
    return recovery.published(targets(), view);
  }

  String fileText() {
    return Optional.ofNullable(file).orElseThrow().text();
  }

  private EtcdTargets targets() {
    List<NodeFact> nodes =
        machines.stream().map(m -> EtcdSamples.node(m.node, m.host, true)).toList();
    EtcdTargets targets =
        external
            ? EtcdSamples.targets(
                2379, List.of(), machines.stream().map(m -> URI.create(url(m, 2379))).toList())
            : EtcdSamples.targets(2379, nodes, List.of());
    return targets.seenWith(apiWorks || quorate(), layout);
  }

  private boolean quorate() {
    List<Machine> voters = machines.stream().filter(m -> m.listed).toList();
    return voters.stream().filter(m -> m.failure == null).count() > voters.size() / 2;
  }

  private Answer answer(Machine m) {
    if (m.failure != null) {
      return new Answer(m.host, null, null, null, m.failure, "no answer");
    }
    List<Member> members =
        machines.stream()
            .filter(o -> o.listed)
            .map(
                o ->
                    new Member(
                        o.id, o.node, false, List.of(url(o, o.peerPort)), List.of(url(o, 2379))))
            .toList();
    long leader = quorate() ? members.getFirst().id() : 0;
    return new Answer(
        m.host,
        new MemberStatus(
            cluster,
            m.id,
            version,
            leader,
            m.term,
            m.applied,
            false,
            errors,
            m.committed,
            Space.UNKNOWN),
        quorate() ? ReadProof.ANSWERED : null,
        new MemberView(cluster, m.id, members),
        quorate() ? null : Failure.TIMEOUT,
        "");
  }

  private static String url(Machine m, int port) {
    return "https://" + (m.host.contains(":") ? "[" + m.host + "]" : m.host) + ":" + port;
  }
}
