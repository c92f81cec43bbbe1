package dev.mainstay.operator.etcd.backup;

import dev.mainstay.api.v1alpha1.BackupSpec;
import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.BackupStatus.NodeBackups;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps the status fields that came with {@code keepDays} in memory, for resources without it.
 * Their CRD may be older than the operator, and the API server refuses a whole status for one
 * unknown field. The next leader learns these fields again from its pods.
 */
public final class UnwrittenStatus {
  private final Map<String, BackupStatus> byTopology = new ConcurrentHashMap<>();

  /** The part of a status that the resource's CRD is known to accept. */
  public static BackupStatus writable(BackupSpec spec, BackupStatus status) {
    return spec.keepDays() == null ? withoutNewFields(status) : status;
  }

  /** To be called when the resource has the writable part. */
  public void remember(String topology, BackupStatus whole) {
    byTopology.put(topology, whole);
  }

  /** Adds the remembered fields, unless somebody else has written the status since. */
  public BackupStatus complete(String topology, BackupStatus written) {
    BackupStatus whole = byTopology.get(topology);
    return whole != null && withoutNewFields(whole).equals(written) ? whole : written;
  }

  private static BackupStatus withoutNewFields(BackupStatus status) {
    return new BackupStatus(
        status.folder(),
        status.intervalMinutes(),
        status.last(),
        status.offsite(),
        status.nodes().stream().map(UnwrittenStatus::withoutNewFields).toList(),
        status.runningOn(),
        status.failure(),
        status.offsiteFailure(),
        status.comparison(),
        status.request());
  }

  private static NodeBackups withoutNewFields(NodeBackups node) {
    return new NodeBackups(
        node.name(),
        node.checkedTime(),
        node.attemptTime(),
        node.count(),
        node.newest(),
        node.problem());
  }
}
