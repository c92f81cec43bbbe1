package dev.mainstay.operator.etcd.report;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.etcd.repair.nospace.SpacePlan;
import dev.mainstay.operator.status.EtcdReason;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes the page's report from the latest observation, without the Kubernetes API. Thread-safe. */
public final class PageReporter implements Supplier<EtcdReport> {
  private final Supplier<Optional<EtcdObservation>> latest;
  private final StatusFactory factory;
  private final Function<TopologyView, Optional<SpacePlan>> spacePlan;
  private @Nullable EtcdTopologyStatus before;

  public PageReporter(
      Supplier<Optional<EtcdObservation>> latest,
      StatusFactory factory,
      Function<TopologyView, Optional<SpacePlan>> spacePlan) {
    this.spacePlan = spacePlan;
    this.latest = latest;
    this.factory = factory;
  }

  @Override
  public synchronized EtcdReport get() {
    Optional<EtcdObservation> seen = latest.get();
    if (seen.isEmpty()) {
      EtcdTopologyStatus nothing =
          factory.nothing(
              EtcdReason.FIRST_PROBES,
              false,
              "no EtcdTopology is known, or no etcd probe has completed yet.",
              before,
              0,
              false);
      return new EtcdReport("", factory.observer(), null, null, false, nothing, null, List.of());
    }
    EtcdObservation observation = seen.get();
    EtcdTopologyStatus status = factory.of(observation, before, 0, false);
    before = status;
    return new EtcdReport(
        observation.topology(),
        factory.observer(),
        observation.time().truncatedTo(ChronoUnit.MILLIS).toString(),
        factory.age(observation).toMillis() / 1000.0,
        factory.isStale(observation),
        status,
        spacePlan.apply(observation.view()).orElse(null),
        observation.view().cordons().nodes().stream().sorted().toList());
  }
}
