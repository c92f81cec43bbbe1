package dev.mainstay.operator.runtime.reconcile;

import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.monitoring.micrometer.MicrometerMetrics;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.config.MeterFilterReply;
import io.micrometer.core.instrument.distribution.DistributionStatisticConfig;

/** Durations and errors of the reconciles, as the Java Operator SDK measures them. */
public final class ReconcileMetrics {
  private static final String SDK = "operator.sdk.";
  private static final String EXECUTIONS = SDK + "controllers.execution.";

  private ReconcileMetrics() {}

  /** Call it once for each registry. */
  @SuppressWarnings("removal") // MicrometerMetricsV2 has other names, and ours are released.
  public static Metrics of(MeterRegistry registry) {
    registry.config().meterFilter(new OnlyExecutions());
    return MicrometerMetrics.withoutPerResourceMetrics(registry);
  }

  /** Keeps only the metrics of reconciles, without percentiles, which need much memory. */
  private static final class OnlyExecutions implements MeterFilter {
    @Override
    public MeterFilterReply accept(Meter.Id id) {
      return id.getName().startsWith(SDK) && !id.getName().startsWith(EXECUTIONS)
          ? MeterFilterReply.DENY
          : MeterFilterReply.NEUTRAL;
    }

    @Override
    public DistributionStatisticConfig configure(Meter.Id id, DistributionStatisticConfig config) {
      return id.getName().startsWith(EXECUTIONS)
          ? DistributionStatisticConfig.builder()
              .percentilesHistogram(false)
              .percentiles()
              .build()
              .merge(config)
          : config;
    }
  }
}
