package dev.mainstay.operator.protocol.backup;

import org.jspecify.annotations.Nullable;

/**
 * The termination message of the container {@code send}, as JSON.
 *
 * @param backup name of the backup that was stored and read back; null if there is none
 * @param millis of all uploads and downloads
 */
public record SendResult(@Nullable String backup, long millis, @Nullable BackupFailure failure) {}
