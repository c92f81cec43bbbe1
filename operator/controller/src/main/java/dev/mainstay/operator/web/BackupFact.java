package dev.mainstay.operator.web;

import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.ProtectionStatus;
import dev.mainstay.operator.status.Timestamps;
import dev.mainstay.operator.web.StatusView.Fact;
import dev.mainstay.operator.web.StatusView.Mark;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * State and age of the backups. Without the API the state is not renewed, so the age counts too.
 */
final class BackupFact {
  static final String OFF = "off";

  private BackupFact() {}

  static Fact of(EtcdTopologyStatus status, Instant now) {
    ProtectionStatus protection = status.protection();
    Optional<BackupStatus> backups = Optional.ofNullable(status.backup());
    Optional<Duration> age =
        backups.map(BackupStatus::last).flatMap(last -> Timestamps.age(last.time(), now));
    String newest = age.map(time -> ", the newest is " + minutes(time) + " old").orElse("");
    Duration allowed =
        Duration.ofMinutes(2L * backups.map(BackupStatus::intervalMinutes).orElse(0));
    return switch (protection == null ? ProtectionStatus.UNKNOWN : protection.backups()) {
      case ProtectionStatus.WORKING ->
          age.filter(time -> time.compareTo(allowed) <= 0).isPresent()
              ? new Fact("working" + newest, Mark.GOOD)
              : new Fact("late" + newest, Mark.WARNING);
      case ProtectionStatus.FAILING -> new Fact("failing" + newest, Mark.BAD);
      case ProtectionStatus.OFF -> new Fact(OFF, Mark.WARNING);
      case ProtectionStatus.STARTING -> new Fact("starting", Mark.UNKNOWN);
      default -> new Fact("not known" + newest, Mark.UNKNOWN);
    };
  }

  private static String minutes(Duration time) {
    return time.toHours() < 1 ? Math.max(1, time.toMinutes()) + " min" : Timestamps.span(time);
  }
}
