package dev.mainstay.operator.protocol.backup;

/**
 * etcd's hash of all keys up to a revision. Two hashes can be compared only if all else is equal.
 *
 * @param compactRevision 0 if there was no compaction
 * @param hash unsigned, 32 bits
 */
public record KeyHash(String etcdVersion, long revision, long compactRevision, long hash) {}
