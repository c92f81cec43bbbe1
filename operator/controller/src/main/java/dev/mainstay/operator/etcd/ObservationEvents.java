package dev.mainstay.operator.etcd;

import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.Disruption;
import dev.mainstay.operator.etcd.drain.io.DrainGuard;
import dev.mainstay.operator.etcd.monitor.EtcdSource;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Starts a reconcile when an observation changes the status, or the drain guard asks for one. */
final class ObservationEvents extends SimpleInboundEventSource<EtcdTopology> {
  private final EtcdSource source;
  private final DrainGuard drains;
  private Runnable stopDrains = () -> {};
  private Runnable stopListening = () -> {};
  private final Map<String, Disruption> answers = new ConcurrentHashMap<>();

  ObservationEvents(EtcdSource source, DrainGuard drains) {
    super("etcd-prober");
    this.source = source;
    this.drains = drains;
  }

  @Override
  public synchronized void start() {
    super.start();
    stopListening = source.listen(this::observed);
    stopDrains =
        drains.listen(
            name -> {
              if (isRunning()) {
                propagateEvent(new ResourceID(name));
              }
            });
  }

  @Override
  public synchronized void stop() {
    stopListening.run();
    stopDrains.run();
    super.stop();
  }

  private void observed(EtcdObservation seen) {
    Disruption now = source.factory(seen.topology()).answer(seen);
    Disruption before = answers.put(seen.topology(), now);
    // The first round is written only after the second one has confirmed it.
    if (seen.changed() || seen.firstConfirmed() || !now.equals(before)) {
      propagateEvent(new ResourceID(seen.topology()));
    }
  }
}
