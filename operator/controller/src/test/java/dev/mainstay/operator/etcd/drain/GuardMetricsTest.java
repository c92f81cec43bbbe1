package dev.mainstay.operator.etcd.drain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.operator.etcd.drain.io.GuardSamples;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class GuardMetricsTest {
  @Test
  void metricsShowPermitAndWaitingDrain() {
    assertThat(after(GuardSamples.AT_REST, GuardSamples.WAITING))
        .containsExactly(
            "guarded{node=cp-1,topology=main} 0.0",
            "guarded{node=cp-2,topology=main} 1.0",
            "permit{node=cp-1,step=Released,topology=main} 1.0",
            "waiting_timestamp_seconds{node=cp-2,reason=PermitTaken,topology=main} 120.0");
  }

  @Test
  void drainThatHasEndedLeavesNoSeries() {
    assertThat(after(GuardSamples.WAITING, GuardSamples.AT_REST))
        .containsExactly(
            "guarded{node=cp-1,topology=main} 1.0", "guarded{node=cp-2,topology=main} 1.0");
    assertThat(after(GuardSamples.WAITING, null)).isEmpty();
  }

  private static List<String> after(GuardStatus first, @Nullable GuardStatus second) {
    var page = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    var tagged = new CompositeMeterRegistry().add(page);
    tagged.config().commonTags("topology", "main");
    var metrics = new GuardMetrics(tagged);
    metrics.show(first);
    metrics.show(second);
    return page.scrape()
        .lines()
        .filter(line -> !line.startsWith("#"))
        .map(line -> line.replace("mainstay_etcd_drain_", "").replace("\"", ""))
        .toList();
  }
}
