package dev.mainstay.operator.etcd;

import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.Disruption;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Starts a reconcile when an observation changes the status. */
final class Observations extends SimpleInboundEventSource<EtcdTopology> {
  private final EtcdSource source;
  private Runnable stopListening = () -> {};
  private final Map<String, Disruption> answers = new ConcurrentHashMap<>();

  Observations(EtcdSource source) {
    super("etcd-prober");
    this.source = source;
  }

  @Override
  public synchronized void start() {
    super.start();
    stopListening = source.listen(this::observed);
  }

  @Override
  public synchronized void stop() {
    stopListening.run();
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
