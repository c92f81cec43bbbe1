package dev.mainstay.operator.runtime;

import dev.mainstay.operator.endpoint.EndpointDependencies;
import dev.mainstay.operator.etcd.EtcdTopologyReconciler;
import dev.mainstay.operator.etcd.backup.io.BackupController;
import dev.mainstay.operator.etcd.backup.io.KubeBackupPods;
import dev.mainstay.operator.etcd.drain.io.DrainController;
import dev.mainstay.operator.etcd.drain.io.DrainGuard;
import dev.mainstay.operator.etcd.drain.io.KubeGuardObjects;
import dev.mainstay.operator.etcd.repair.io.RepairController;
import dev.mainstay.operator.kube.KubeEventRecorder;
import dev.mainstay.operator.kube.Nodes;
import dev.mainstay.operator.pool.PoolLoop;
import dev.mainstay.operator.runtime.config.ClusterCa;
import dev.mainstay.operator.runtime.config.Settings;
import dev.mainstay.operator.runtime.reconcile.CrdCheck;
import dev.mainstay.operator.runtime.reconcile.ReconcileMetrics;
import dev.mainstay.operator.runtime.reconcile.Reconcilers;
import dev.mainstay.operator.token.TokenSecret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;

/** Puts the reconcilers together, each time that this replica becomes the leader. */
final class LeaderParts {
  private final Settings settings;
  private final Probes probes;
  private final Metrics reconcileMetrics;

  LeaderParts(Settings settings, Probes probes) {
    this.settings = settings;
    this.probes = probes;
    reconcileMetrics = ReconcileMetrics.of(probes.registry);
  }

  Reconcilers start(KubernetesClient client, Nodes nodes) {
    var events = new KubeEventRecorder(client, settings.pod(), probes.clock);
    var token = new TokenSecret(client, settings.namespace(), probes.clock);
    DrainGuard drains =
        settings
            .guard()
            .<DrainGuard>map(
                on ->
                    new DrainController(
                        new KubeGuardObjects(client, on),
                        new DrainController.NodeSource(nodes::state, nodes::onChange),
                        probes.etcd,
                        probes.traffic,
                        events,
                        probes.clock,
                        probes.nanos))
            .orElse(DrainGuard.DISABLED);
    return new Reconcilers(
        client,
        new EndpointDependencies(
            client,
            nodes,
            settings.namespace(),
            settings.apiPort(),
            settings.httpPort(),
            settings.images(),
            settings.pullSecrets(),
            settings.seLinuxType(),
            new ClusterCa(client.getConfiguration().getCaCertFile()),
            settings::layout,
            token::refusal,
            probes.observer,
            probes.peers,
            probes.lookups,
            events,
            probes.json,
            probes.clock,
            probes.nanos,
            probes.pace),
        new EtcdTopologyReconciler(
            probes.etcd,
            new BackupController(
                settings.backup(),
                settings.pullSecrets(),
                new KubeBackupPods(client, settings.namespace()),
                nodes::all,
                settings::layout,
                events,
                probes.json,
                probes.clock),
            drains,
            new RepairController(settings.maintenance(), probes.etcd, nodes::state),
            probes.recoveryFiles,
            events,
            probes.clock,
            probes.pace),
        drains,
        token,
        new CrdCheck(client, events, probes.json, probes.pools.isPresent()),
        () ->
            probes.pools.map(
                on -> new PoolLoop(on, client, nodes, events, token::refusal, reconcileMetrics)),
        reconcileMetrics);
  }
}
