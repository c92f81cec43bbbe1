package dev.mainstay.operator.pool.cluster;

import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.MirrorPods;
import dev.mainstay.operator.kube.Nudge;
import dev.mainstay.operator.kube.PodDryRuns;
import dev.mainstay.operator.kube.ServerSideApply;
import dev.mainstay.operator.pool.dataplane.OperandSettings;
import dev.mainstay.operator.pool.dataplane.PodUpdate;
import dev.mainstay.operator.pool.dataplane.PoolDaemonSet;
import dev.mainstay.operator.pool.plan.Pool;
import dev.mainstay.operator.pool.plan.PoolNodes;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import dev.mainstay.operator.status.PoolReason;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.vrrp.dataplane.Workload;
import dev.mainstay.operator.vrrp.rollout.Reminders;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The DaemonSets of the pools, and their pods. They are read anew in each round. */
public final class PoolPods {
  private static final Logger LOG = LoggerFactory.getLogger(PoolPods.class);

  private final KubernetesClient client;
  private final OperandSettings settings;
  private final Clock clock;
  private final PodDryRuns dryRuns;
  private final LongSupplier nanos;
  private final Map<String, Reminders> reminders = new HashMap<>();

  /** By pool, what this process has applied, and the generation that came of it. */
  private final Map<String, Applied> applied = new HashMap<>();

  private List<DaemonSet> daemonSets = List.of();
  private List<Pod> pods = List.of();

  private record Applied(DaemonSet wanted, String uid, @Nullable Long generation) {
    static Applied of(DaemonSet wanted, DaemonSet live) {
      return new Applied(wanted, live.getMetadata().getUid(), live.getMetadata().getGeneration());
    }
  }

  public PoolPods(
      KubernetesClient client, OperandSettings settings, Clock clock, LongSupplier nanos) {
    this.client = client;
    this.settings = settings;
    this.clock = clock;
    this.nanos = nanos;
    this.dryRuns = new PodDryRuns(client, nanos, PoolReason.ROLLING, PoolReason.POD_REFUSED);
  }

  public void read() {
    daemonSets =
        client
            .apps()
            .daemonSets()
            .inNamespace(settings.namespace())
            .withLabel(Labels.POOL)
            .list()
            .getItems();
    pods =
        client
            .pods()
            .inNamespace(settings.namespace())
            .withLabel(Labels.POOL)
            .list()
            .getItems()
            .stream()
            .filter(pod -> !MirrorPods.isMirror(pod))
            .toList();
  }

  /**
   * Changes an annotation of the pods whose nodes do not run this configuration yet. The kubelet
   * then updates their volumes at once, and not after a minute.
   */
  public void announce(PoolNodes nodes, PoolConfig next) {
    Map<String, String> written = new HashMap<>();
    Map<String, String> running = new HashMap<>();
    String text = next.text();
    nodes
        .reports()
        .forEach(
            (node, report) -> {
              written.put(node, text);
              running.put(node, report.configHash());
            });
    Set<String> due =
        reminders
            .computeIfAbsent(nodes.pool().name(), _ -> new Reminders(nanos))
            .due(Reminders.late(written, running));
    boolean changed = !nodes.pool().config().equals(Optional.of(next));
    of(nodes.pool(), pods).stream()
        .filter(pod -> changed || due.contains(String.valueOf(pod.getSpec().getNodeName())))
        .forEach(pod -> Nudge.send(client, pod, clock.instant()));
  }

  /** Applies the DaemonSet, or replaces one outdated pod. Returns Allow if there is none. */
  public Verdict update(PoolNodes nodes, PoolSlot slot) {
    Pool pool = nodes.pool();
    if (nodes.all().isEmpty()) {
      delete(pool);
      return new Verdict.Allow();
    }
    Workload wanted = PoolDaemonSet.of(nodes, slot, settings);
    DaemonSet set = wanted.daemonSet();
    if (of(pool, daemonSets).stream()
        .noneMatch(live -> Applied.of(set, live).equals(applied.get(pool.name())))) {
      applied.put(pool.name(), Applied.of(set, ServerSideApply.apply(client, set)));
    }
    PodUpdate update = PodUpdate.of(nodes, of(pool, pods), wanted.templateHash(), clock.instant());
    if (update.next().isPresent()) {
      Verdict admitted = dryRuns.mayReplacePodOf(set);
      if (!(admitted instanceof Verdict.Allow)) {
        return admitted;
      }
      String name = update.next().get();
      LOG.atInfo()
          .addKeyValue("name", pool.name())
          .log("pod {} deleted, its replacement uses the new template", name);
      client.pods().inNamespace(settings.namespace()).withName(name).delete();
    }
    return update.outdated()
        ? new Verdict.Hold(PoolReason.ROLLING, "its pods are being replaced, one at a time.")
        : new Verdict.Allow();
  }

  public void delete(Pool pool) {
    of(pool, daemonSets).forEach(set -> client.resource(set).delete());
    applied.remove(pool.name());
    reminders.remove(pool.name());
  }

  private static <T extends HasMetadata> List<T> of(Pool pool, List<T> objects) {
    return objects.stream()
        .filter(o -> pool.name().equals(o.getMetadata().getLabels().get(Labels.POOL)))
        .toList();
  }
}
