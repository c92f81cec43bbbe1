package dev.mainstay.operator.etcd.repair.io;

import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.RepairStatus;
import dev.mainstay.api.v1alpha1.RepairStatus.Repair;
import dev.mainstay.api.v1alpha1.RepairStatus.Result;
import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.kube.StatusWriter;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.RootCause;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the repairs of this replica until their status line and Event are written. That needs no
 * leadership, because no replica leads while a full database is cured. Thread-safe.
 */
public final class RepairJournal {
  private static final Logger LOG = LoggerFactory.getLogger(RepairJournal.class);
  private static final int MAX_UNWRITTEN = 64;

  private final MeterRegistry registry;
  private final List<Entry> unwritten = new ArrayList<>();

  private record Entry(String topology, Repair repair) {}

  public RepairJournal(MeterRegistry registry) {
    this.registry = registry;
  }

  /** Takes each new state of a repair. Call it only once with the final result. */
  public synchronized void note(String topology, Repair state) {
    Repair repair = state.with(state.result(), Excerpt.cut(state.message(), Repair.MAX_MESSAGE));
    unwritten.removeIf(e -> e.topology().equals(topology) && e.repair().sameAs(repair));
    unwritten.add(new Entry(topology, repair));
    if (unwritten.size() > MAX_UNWRITTEN) {
      unwritten.removeFirst();
    }
    (repair.result() == Result.Failed ? LOG.atWarn() : LOG.atInfo())
        .addKeyValue("topology", topology)
        .addKeyValue("repair", repair.type())
        .addKeyValue("result", repair.result())
        .log(repair.message());
    if (repair.result() != Result.Running) {
      Counter.builder("mainstay.etcd.repairs")
          .description("Repairs of etcd that this replica has finished")
          .tags(
              "topology", topology, "type", repair.type().name(), "result", repair.result().name())
          .register(registry)
          .increment();
    }
  }

  /** The repairs in a resource's status, together with those that are not written yet. */
  public synchronized RepairStatus complete(String topology, @Nullable RepairStatus written) {
    return joined(topology, Objects.requireNonNullElse(written, RepairStatus.EMPTY), unwritten);
  }

  /** The same without a running cure, whose line nobody would end if this replica died. */
  public RepairStatus withEnded(String topology, RepairStatus written) {
    return joined(topology, written, ended());
  }

  private static RepairStatus joined(String topology, RepairStatus written, List<Entry> entries) {
    RepairStatus all = written;
    for (Entry entry : entries) {
      if (entry.topology().equals(topology)) {
        all = all.with(entry.repair());
      }
    }
    return all;
  }

  /**
   * Writes the repairs that have ended, and sends no request if there are none. Call it regularly,
   * from one thread: what the API server refuses stays for the next call.
   */
  public void publish(KubernetesClient client, EventRecorder events) {
    for (Entry entry : ended()) {
      try {
        EtcdTopology topology =
            client.resources(EtcdTopology.class).withName(entry.topology()).get();
        if (topology != null) {
          writeLine(client, topology, entry.repair());
          boolean good = entry.repair().result() == Result.Succeeded;
          EtcdReason reason = good ? EtcdReason.REPAIRED : EtcdReason.REPAIR_FAILED;
          events.record(good, topology, reason, entry.repair().message());
        }
        forget(entry);
      } catch (KubernetesClientException e) {
        LOG.atDebug()
            .addKeyValue("error", RootCause.of(e))
            .log("repair not yet recorded in the status");
        return;
      }
    }
  }

  private synchronized List<Entry> ended() {
    return unwritten.stream().filter(e -> e.repair().result() != Result.Running).toList();
  }

  private synchronized void forget(Entry entry) {
    unwritten.remove(entry);
  }

  /**
   * Sends the whole status as the leader's field manager, so that the leader can remove the line.
   */
  private static void writeLine(KubernetesClient client, EtcdTopology topology, Repair repair) {
    EtcdTopologyStatus status = topology.getStatus();
    if (status == null || !topology.getSpec().wantsAnyRepair()) {
      return;
    }
    var carrier = new EtcdTopology();
    carrier.setMetadata(StatusWriter.identity(topology));
    carrier.getMetadata().setResourceVersion(topology.getMetadata().getResourceVersion());
    carrier.setStatus(
        status.withRepairs(
            Objects.requireNonNullElse(status.repairs(), RepairStatus.EMPTY).with(repair)));
    StatusWriter.apply(client, carrier);
  }
}
