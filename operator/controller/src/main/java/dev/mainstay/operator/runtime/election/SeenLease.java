package dev.mainstay.operator.runtime.election;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The lease with times of this replica's clock only. The time in the lease was written by the clock
 * of another node. So a record counts as renewed when this replica first saw it, as in Go's client.
 *
 * <p>The requests for the lease also show whether the API server works, because each of them needs
 * etcd. So nothing else has to ask it.
 */
final class SeenLease extends LeaseLock {
  private static final int MAX_FAILURES = 2;

  private final LeaseTimes times;
  private final String namespace;
  private final String name;
  private final Consumer<Optional<LeaderElectionRecord>> onRead;
  private @Nullable Lease lease;

  /** Whether {@link #lease} is what this replica wrote last. */
  private boolean own;

  private @Nullable LeaderElectionRecord last;
  private long lastSeen;
  private volatile long renewed;
  private volatile long answered;
  private volatile int failures;

  SeenLease(
      String namespace,
      String name,
      String identity,
      LeaseTimes times,
      Consumer<Optional<LeaderElectionRecord>> onRead) {
    super(namespace, name, identity);
    this.namespace = namespace;
    this.name = name;
    this.times = times;
    this.onRead = onRead;
    answered = times.now();
  }

  /** Time since this replica began its last successful write of the lease. */
  Duration sinceRenewal() {
    return Duration.ofNanos(times.now() - renewed);
  }

  /** Whether this object has ever written the lease. */
  boolean wasWritten() {
    return renewed != 0;
  }

  /** Whether the API server no longer answers, or cannot reach etcd. */
  boolean serverLost() {
    return failures >= MAX_FAILURES || times.now() - answered > times.patience().toNanos();
  }

  /**
   * Sends no request while this replica has the lease. If another one has taken it, the next write
   * fails, because it contains the version.
   */
  @Override
  public synchronized @Nullable LeaderElectionRecord get(KubernetesClient client) {
    if (!own) {
      lease = sent(() -> client.leases().inNamespace(namespace).withName(name).get());
    }
    onRead.accept(Optional.ofNullable(lease).map(this::toRecord));
    if (lease == null) {
      return null;
    }
    LeaderElectionRecord now = toRecord(lease);
    if (!now.equals(last)) {
      last = now;
      lastSeen = times.now();
    }
    // The caller compares the result with the wall clock of this node, which may have been changed.
    return now.toBuilder()
        .renewTime(ZonedDateTime.now(ZoneOffset.UTC).minusNanos(times.now() - lastSeen))
        .build();
  }

  @Override
  public synchronized void create(KubernetesClient client, LeaderElectionRecord next) {
    write(() -> client.resource(toResource(next, getObjectMeta(null))).create());
  }

  /** Does nothing if the lease would only be renewed and is new. */
  @Override
  public synchronized void update(KubernetesClient client, LeaderElectionRecord next) {
    if (own && renews(next) && sinceRenewal().compareTo(times.fresh()) < 0) {
      return;
    }
    // The library would keep the time of an earlier session, which hides that this replica had
    // stopped.
    LeaderElectionRecord dated =
        wasWritten() ? next : next.toBuilder().acquireTime(next.getRenewTime()).build();
    String version = lease == null ? null : lease.getMetadata().getResourceVersion();
    write(
        () ->
            client
                .resource(toResource(dated, getObjectMeta(version)))
                .patch(PatchContext.of(PatchType.JSON_MERGE)));
  }

  /** Whether the record differs from the lease only in its time. A released lease is shorter. */
  private boolean renews(LeaderElectionRecord next) {
    return last != null
        && last.getHolderIdentity().equals(next.getHolderIdentity())
        && last.getLeaseDuration().equals(next.getLeaseDuration());
  }

  private synchronized void write(Supplier<Lease> request) {
    long begun = times.now();
    own = false; // until the answer is here, nobody knows who has the lease
    lease = sent(request);
    own = true;
    renewed = begun;
  }

  private synchronized <T extends @Nullable Object> T sent(Supplier<T> request) {
    try {
      T answer = request.get();
      answered();
      return answer;
    } catch (KubernetesClientException e) {
      // Without an answer, the code is -1.
      if (e.getCode() <= 0 || e.getCode() >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
        failures++;
      } else {
        answered();
      }
      throw e;
    }
  }

  private synchronized void answered() {
    failures = 0;
    answered = times.now();
  }
}
