package dev.mainstay.operator.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import io.javaoperatorsdk.operator.processing.event.source.ResourceAction;
import io.javaoperatorsdk.operator.processing.event.source.controller.ResourceEvent;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends an event for every cached resource at fixed intervals, so that a lost event delays a
 * resource only by that time. JOSDK 5.5 loses events in two cases. If a resource is deleted and
 * created again during a reconcile, JOSDK takes the new one for the deleted one and drops its
 * state. If an informer lists again, the new resource looks like an update without a new
 * generation.
 */
public final class Resync<P extends HasMetadata> extends AbstractEventSource<Void, P> {

  private final Supplier<List<P>> cached;
  private final Duration every;
  private @Nullable PeriodicTask loop;

  public Resync(EventSourceContext<P> context, Duration every) {
    this(() -> context.getPrimaryCache().list(p -> true).toList(), every);
  }

  Resync(Supplier<List<P>> cached, Duration every) {
    super(Void.class, "resync");
    this.cached = cached;
    this.every = every;
  }

  @Override
  public synchronized void start() {
    super.start();
    loop = new PeriodicTask(name(), every, this::tell);
  }

  @Override
  public synchronized void stop() {
    if (loop != null) {
      loop.close();
      loop = null;
    }
    super.stop();
  }

  /**
   * Sends events of the resource itself, because JOSDK drops all others if it has lost the state.
   */
  private void tell() {
    for (P resource : cached.get()) {
      getEventHandler()
          .handleEvent(
              new ResourceEvent(
                  ResourceAction.UPDATED, ResourceID.fromResource(resource), resource));
    }
  }

  @Override
  public Set<Void> getSecondaryResources(P primary) {
    return Set.of();
  }
}
