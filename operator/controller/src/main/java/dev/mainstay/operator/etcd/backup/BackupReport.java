package dev.mainstay.operator.etcd.backup;

import dev.mainstay.api.v1alpha1.BackupStatus;
import org.jspecify.annotations.Nullable;

/**
 * The backups' part of a status.
 *
 * @param status null while no backups are taken
 * @param conditions null while backups are off
 */
public record BackupReport(
    @Nullable BackupStatus status, @Nullable BackupConditions conditions, BackupHealth health) {}
