package dev.mainstay.operator.etcd.backup;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.api.v1alpha1.BackupSpec;
import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.EtcdTopologySpec;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.operator.etcd.EtcdTopologyReconciler;
import dev.mainstay.operator.etcd.SimulatedProber;
import dev.mainstay.operator.etcd.backup.io.BackupController;
import dev.mainstay.operator.etcd.quorum.SimulatedEtcd;
import dev.mainstay.operator.etcd.recovery.io.RecoveryFileProblems;
import dev.mainstay.operator.etcd.repair.RepairedCluster;
import dev.mainstay.operator.etcd.step.FeaturePlan;
import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.kube.Pace;
import dev.mainstay.operator.status.Layout;
import dev.mainstay.operator.status.Reason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The reconciler beside a simulated etcd of three members, of which cp-1 leads. */
final class BackedUpCluster implements EventRecorder {
  final SimulatedProber prober = new SimulatedProber(SimulatedEtcd.withDown(3, 0)).rounds(3);
  final FakeBackupPods pods = new FakeBackupPods(prober.time);
  final List<String> warnings = new ArrayList<>();
  String lastWarning = "";
  @Nullable BackupSettings settings = BackupSamples.SETTINGS;
  @Nullable BackupSpec spec = new BackupSpec(15, 8, null, 7, null, null);
  @Nullable String request;
  @Nullable GuardStatus guard;
  @Nullable EtcdTopologyStatus stored;
  Layout layout = Layout.KUBEADM;
  List<Node> nodes = List.of();
  boolean kubeletWorks = true;

  /** Whether the operator is killed before it writes the status, or right after that. */
  boolean killedBeforeWrite;

  boolean killedAfterWrite;
  boolean sameProcess;
  private @Nullable EtcdTopologyReconciler reconciler;

  BackedUpCluster withStore(String secret) {
    spec =
        new BackupSpec(
            15, 8, new BackupSpec.Offsite(new EtcdTopologySpec.SecretRef(secret)), 7, null, null);
    return this;
  }

  void putFirstFollowerUnderPressure() {
    nodes =
        List.of(
            new Node(
                "cp-2", Map.of(), List.of(), List.of(), List.of(), false, true, false, false,
                true));
  }

  BackedUpCluster minutes(int minutes) {
    for (int i = 0; i < minutes * 6; i++) {
      step();
    }
    return this;
  }

  /** Ten seconds, and a reconcile, by default in a new process. */
  void step() {
    prober.rounds(5);
    if (kubeletWorks) {
      pods.finish();
    }
    EtcdTopology topology = SimulatedProber.topology(stored, false);
    topology.getMetadata().setUid("0123456789");
    topology.getMetadata().setAnnotations(request == null ? null : Map.of(Labels.BACKUP, request));
    topology.setSpec(new EtcdTopologySpec(null, null, null, null, null, null, false, spec, null));
    if (reconciler == null || !sameProcess) {
      var backups =
          new BackupController(
              settings,
              List.of(),
              pods,
              () -> nodes,
              () -> layout,
              this,
              new ObjectMapper(),
              prober.time);
      reconciler =
          new EtcdTopologyReconciler(
              prober,
              backups,
              (_, _) -> FeaturePlan.only(guard),
              RepairedCluster.withoutRounds(),
              new RecoveryFileProblems(_ -> Optional.empty(), Runnable::run, prober.time::nanos),
              this,
              prober.time,
              Pace.DEFAULT);
    }
    var _ = reconciler.reconcile(topology, this::write);
  }

  private boolean write(EtcdTopology carrier) {
    stored = killedBeforeWrite ? stored : carrier.getStatus();
    return !killedBeforeWrite && !killedAfterWrite;
  }

  BackupStatus status() {
    return stored.backup();
  }

  /** The messages of {@code status.warnings}. */
  String listed() {
    return stored.warnings().stream().map(one -> one.message()).collect(Collectors.joining(" "));
  }

  /** Status, reason and message. */
  String condition(String type) {
    Condition found =
        stored.conditions().stream().filter(c -> c.type().equals(type)).findFirst().orElseThrow();
    return found.status() + " " + found.reason() + " " + found.message();
  }

  @Override
  public void normal(HasMetadata on, Reason reason, String message) {}

  @Override
  public void warning(HasMetadata on, Reason reason, String message) {
    warnings.add(reason.text());
    lastWarning = message;
  }
}
