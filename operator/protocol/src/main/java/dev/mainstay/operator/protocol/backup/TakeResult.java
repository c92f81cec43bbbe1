package dev.mainstay.operator.protocol.backup;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The termination message of the container {@code take}, as JSON.
 *
 * @param failure why the ordered backup was not taken, or the tools were not installed
 * @param newest the newest proven backup on the node, which may be from an earlier pod
 * @param count number of proven backups on the node
 * @param hash of the backup that this pod took
 * @param membersAgree null if the hash of the order could not be compared
 * @param sealFailure why something is missing in the outbox
 * @param oldestTime of the oldest proven backup on the node
 * @param provenTools checksum of the tools, if they have restored a backup in this pod
 * @param cannotRestore whether the failure is that etcd's image has no program for a restore
 * @param historyShortened whether lack of space has cost the node a backup within the last day
 * @param keyChanges at most one for each key; null if the pod could not tell
 * @param oldData the node's path of the oldest data that the restore script has set aside; null if
 *     there is none, or the pod could not tell
 * @param historyLimited whether the node lacks backups because of its limit on a shared disk
 * @param keysDigest changes with the node's key files; null if the pod could not tell
 * @param newerStore a later version of the off-site Secret than the order's, if the node knows one
 * @param certificates the certificate and the CA that expire first; null if they were not read
 */
public record TakeResult(
    @Nullable BackupFailure failure,
    @Nullable ProvenBackup newest,
    int count,
    @Nullable KeyHash hash,
    @Nullable Boolean membersAgree,
    @Nullable BackupFailure sealFailure,
    @Nullable String oldestTime,
    @Nullable String provenTools,
    boolean cannotRestore,
    boolean historyShortened,
    @Nullable List<KeyChange> keyChanges,
    @Nullable String oldData,
    boolean historyLimited,
    @Nullable String keysDigest,
    @Nullable StoreVersion newerStore,
    @Nullable List<NodeCertificate> certificates) {}
