package dev.mainstay.operator.protocol.backup;

/**
 * A backup that was restored and compared with the live cluster.
 *
 * @param name such as etcd-20261227T091500Z-cp-2; the files are NAME.db and NAME.info
 * @param time when the save began, RFC 3339 in UTC, in whole seconds
 * @param restoreMillis from the file to the first linearizable read
 * @param proveMillis of the comparison
 */
public record ProvenBackup(
    String name,
    String time,
    String member,
    long revision,
    long keys,
    long bytes,
    String sha256,
    long saveMillis,
    long restoreMillis,
    long proveMillis,
    long keysCompared) {}
