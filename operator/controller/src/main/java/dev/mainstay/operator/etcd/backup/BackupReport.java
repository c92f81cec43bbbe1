package dev.mainstay.operator.etcd.backup;

import dev.mainstay.api.v1alpha1.BackupStatus;
import org.jspecify.annotations.Nullable;

/** The backups' part of a status. {@code status} is null if the chart or spec rules them out. */
public record BackupReport(@Nullable BackupStatus status, BackupConditions conditions) {}
