package dev.mainstay.operator.backup.etcd;

/**
 * A key of etcd. Only a digest of its value is kept, which saves memory and keeps secrets out of
 * messages.
 *
 * @param key see {@link KeyText}
 * @param bytes size of the value
 */
public record Entry(String key, long modRevision, long version, String valueSha256, int bytes) {}
