package dev.mainstay.operator.pool.cluster;

import dev.mainstay.api.v1alpha1.AddressPool;
import dev.mainstay.api.v1alpha1.AddressPoolStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Probe;
import dev.mainstay.operator.kube.StatusWriter;
import dev.mainstay.operator.status.Timestamps;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The AddressPools themselves: their status and their finalizer. */
public final class PoolResources implements AutoCloseable {
  private static final String FINALIZER = "mainstay.dev/addresses-in-use";

  /** Rounds are at most half a minute apart, so the time is renewed about once a minute. */
  private static final Duration RENEWED_AFTER = Duration.ofSeconds(45);

  private final KubernetesClient client;
  private final Clock clock;
  private final SharedIndexInformer<AddressPool> informer;
  private final OwnWrites<AddressPool> written = new OwnWrites<>();

  public PoolResources(KubernetesClient client, Clock clock, Runnable onChange) {
    this.client = client;
    this.clock = clock;
    informer = Informers.started(client.resources(AddressPool.class), onChange);
  }

  public boolean listed() {
    return informer.hasSynced();
  }

  /** Oldest first. */
  public List<AddressPool> list() {
    return written.over(informer.getStore().list());
  }

  /** Writes the status if it has changed or is old. Returns whether the pool has it now. */
  public boolean write(AddressPool pool, AddressPoolStatus status) {
    AddressPoolStatus old = pool.getStatus();
    Instant now = clock.instant();
    if (old != null && old.with(null).equals(status) && isRecent(old.probe(), now)) {
      return true;
    }
    var carrier = new AddressPool();
    carrier.setMetadata(StatusWriter.identity(pool));
    carrier.getMetadata().setResourceVersion(pool.getMetadata().getResourceVersion());
    carrier.setStatus(status.with(new Probe(Timestamps.format(now))));
    return change(pool, () -> StatusWriter.apply(client, carrier));
  }

  /** A pool that is deleted stays while it is in use, so that its status can say who uses it. */
  public boolean protect(AddressPool pool, boolean inUse) {
    if (pool.hasFinalizer(FINALIZER) == inUse || (inUse && pool.isMarkedForDeletion())) {
      return true;
    }
    List<String> finalizers = new ArrayList<>(pool.getFinalizers());
    if (!finalizers.remove(FINALIZER)) {
      finalizers.add(FINALIZER);
    }
    return change(pool, () -> MergePatch.finalizers(client, pool, finalizers));
  }

  private boolean change(AddressPool pool, Supplier<@Nullable AddressPool> write) {
    try {
      Optional.ofNullable(write.get()).ifPresent(result -> written.add(pool, result));
      return true;
    } catch (KubernetesClientException e) {
      if (MergePatch.isOutdated(e)) {
        return false;
      }
      throw e;
    }
  }

  private static boolean isRecent(@Nullable Probe probe, Instant now) {
    return probe != null && Timestamps.within(probe.time(), RENEWED_AFTER, now);
  }

  @Override
  public void close() {
    informer.close();
  }
}
