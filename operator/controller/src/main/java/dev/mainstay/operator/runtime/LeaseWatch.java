package dev.mainstay.operator.runtime;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hears of each renewal of a lease, which costs less than to ask for it. It may be silent without
 * reason, for example because its connection is dead.
 */
final class LeaseWatch implements Watcher<Lease>, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LeaseWatch.class);

  /** Time between two attempts, because the API server may refuse every one. */
  private static final Duration RETRY = Duration.ofMinutes(1);

  private final Consumer<Lease> onRenewal;
  private volatile @Nullable Watch open;
  private volatile boolean lost;
  private volatile long tried = System.nanoTime() - RETRY.toNanos();

  /** {@code onRenewal}: gets the lease as it is after each change. */
  LeaseWatch(Consumer<Lease> onRenewal) {
    this.onRenewal = onRenewal;
  }

  /**
   * Opens the watch. Does nothing if it is open, or if the last attempt was a short time ago. For
   * one thread.
   */
  void follow(Resource<Lease> lease) {
    if ((open != null && !lost) || System.nanoTime() - tried < RETRY.toNanos()) {
      return;
    }
    tried = System.nanoTime();
    open = null;
    lost = false;
    try {
      open = lease.watch(this);
    } catch (KubernetesClientException e) {
      LOG.atInfo().addKeyValue("error", e.getMessage()).log("the lease cannot be watched");
    }
  }

  @Override
  public void eventReceived(Action action, Lease lease) {
    if (action == Action.ADDED || action == Action.MODIFIED) {
      onRenewal.accept(lease);
    }
  }

  /** The client itself opens the watch again in most cases. In the others it calls this. */
  @Override
  public void onClose(WatcherException cause) {
    lost = true;
  }

  /** The next call of {@link #follow} opens it again. */
  @Override
  public void close() {
    Watch ended = open;
    open = null;
    if (ended != null) {
      ended.close();
      tried = System.nanoTime() - RETRY.toNanos();
    }
  }
}
