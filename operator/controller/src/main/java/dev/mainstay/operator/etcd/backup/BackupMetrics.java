package dev.mainstay.operator.etcd.backup;

import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import dev.mainstay.api.v1alpha1.BackupStatus.Failure;
import dev.mainstay.api.v1alpha1.BackupStatus.NodeBackups;
import dev.mainstay.api.v1alpha1.BackupStatus.Upload;
import dev.mainstay.operator.status.Timestamps;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** The backups in the status as metrics. There are none without backups. For one thread. */
public final class BackupMetrics {
  private final Map<MultiGauge, Function<BackupStatus, List<Row<?>>>> gauges =
      new LinkedHashMap<>();
  private final MeterRegistry registry;
  private @Nullable BackupStatus shown;

  public BackupMetrics(MeterRegistry registry) {
    this.registry = registry;
    single(
        "last.success.timestamp.seconds",
        "When the newest verified backup was taken; 0 if there is none",
        s -> seconds(last(s).map(Backup::time)));
    single(
        "offsite.timestamp.seconds",
        "When the newest off-site backup was taken; 0 if there is none",
        s -> seconds(upload(s).map(Upload::time)));
    single("interval.seconds", "Time between two backups", s -> s.intervalMinutes() * 60.0);
    single(
        "size.bytes",
        "Size of the newest verified backup",
        s -> last(s).map(Backup::bytes).orElse(0L));
    add("duration.seconds", "How long a phase of the newest backup took", BackupMetrics::durations);
    add(
        "failures",
        "Consecutive failures",
        s -> List.of(failures("node", s.failure()), failures("offsite", s.offsiteFailure())));
    add(
        "copies",
        "Verified backups on a node",
        s -> s.nodes().stream().<Row<?>>map(BackupMetrics::copies).toList());
    add(
        "history.shortened",
        "1 if a node deleted a backup for lack of space within the last day",
        s -> s.nodes().stream().<Row<?>>map(BackupMetrics::shortened).toList());
  }

  /** {@code status}: null without backups. */
  public void show(@Nullable BackupStatus status) {
    if (!Objects.equals(status, shown)) {
      shown = status;
      gauges.forEach(
          (gauge, rows) -> gauge.register(status == null ? List.of() : rows.apply(status), true));
    }
  }

  private void single(String name, String what, ToDoubleFunction<BackupStatus> value) {
    add(name, what, s -> List.of(Row.of(Tags.empty(), value.applyAsDouble(s))));
  }

  private void add(String name, String what, Function<BackupStatus, List<Row<?>>> rows) {
    gauges.put(
        MultiGauge.builder("mainstay.etcd.backup." + name).description(what).register(registry),
        rows);
  }

  private static List<Row<?>> durations(BackupStatus status) {
    List<Row<?>> rows = new ArrayList<>();
    last(status)
        .ifPresent(
            b ->
                rows.addAll(
                    List.of(
                        phase("save", b.saveMillis()),
                        phase("restore", b.restoreMillis()),
                        phase("prove", b.proveMillis()))));
    upload(status).ifPresent(u -> rows.add(phase("upload", u.uploadMillis())));
    return rows;
  }

  private static Row<?> phase(String name, long millis) {
    return Row.of(Tags.of("phase", name), millis / 1000.0);
  }

  private static Row<?> failures(String place, @Nullable Failure failure) {
    return Row.of(Tags.of("place", place), failure == null ? 0 : failure.count());
  }

  private static Row<?> copies(NodeBackups node) {
    return Row.of(Tags.of("node", node.name()), node.count());
  }

  private static Row<?> shortened(NodeBackups node) {
    return Row.of(Tags.of("node", node.name()), NodeProblem.of(node).historyShortened() ? 1 : 0);
  }

  private static Optional<Backup> last(BackupStatus status) {
    return Optional.ofNullable(status.last());
  }

  private static Optional<Upload> upload(BackupStatus status) {
    return Optional.ofNullable(status.offsite());
  }

  private static double seconds(Optional<String> time) {
    return time.flatMap(Timestamps::parse).map(Instant::getEpochSecond).orElse(0L);
  }
}
