package dev.mainstay.operator.protocol.backup;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The task of one backup pod. Every pod puts the restore script and etcd's tools on its node, and
 * reports the backups there. It travels as JSON in the variable {@link PodLayout#ORDER}.
 *
 * @param stacked whether the members run on the nodes
 * @param clusterId of etcd, 16 hexadecimal digits
 * @param members their names come from etcd, and may contain any character
 * @param keep number of backups that stay on the node, at least 2
 * @param snapshot null if the pod takes no backup
 * @param offsite whether the newest proven backup of the node is encrypted and sent
 * @param keys whether the cluster's keys are sent too
 * @param keepDays for which older backups stay too; 0 if none do
 * @param requested whether somebody has asked for this backup
 * @param provenTools checksums of the tools that have restored a backup on some node
 * @param maxDiskPercent of a shared disk, at which the history stops growing; 0 for no limit
 * @param store null if there is no off-site Secret
 * @param newerStore a later version of it that some node has reported
 */
public record BackupOrder(
    String topology,
    String node,
    boolean stacked,
    String clusterId,
    List<Peer> members,
    int keep,
    @Nullable Snapshot snapshot,
    boolean offsite,
    boolean keys,
    int keepDays,
    boolean requested,
    List<String> provenTools,
    int maxDiskPercent,
    @Nullable StoreVersion store,
    @Nullable StoreVersion newerStore) {

  /** A member of etcd with its first peer URL. */
  public record Peer(String name, String url) {}

  /**
   * Where the snapshot comes from.
   *
   * @param member name of the member that sends it
   * @param url its client URL
   * @param witnessUrl of another member, to compare with; the same if there is none
   * @param compareWith hash of the backup before, if another member has sent that one
   */
  public record Snapshot(
      String member, String url, String witnessUrl, @Nullable KeyHash compareWith) {}
}
