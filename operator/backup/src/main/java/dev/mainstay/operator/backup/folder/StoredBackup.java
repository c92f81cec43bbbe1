package dev.mainstay.operator.backup.folder;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A proven backup on a node, as far as it matters for how long it stays.
 *
 * @param chosen when somebody last requested or restored it; null if nobody has
 * @param limitable see {@link BackupInfo#limitable}
 */
public record StoredBackup(
    String name,
    Instant time,
    String clusterId,
    long revision,
    long bytes,
    @Nullable Instant chosen,
    boolean limitable) {}
