package dev.mainstay.operator.protocol.backup;

import java.util.List;

/**
 * What a node has to know of the off-site Secret to notice that a restore has rolled it back.
 *
 * @param time when the Secret was last written, in RFC 3339
 * @param targets a digest of each recipient, and one of the place in the store
 */
public record StoreVersion(String time, List<String> targets) {}
