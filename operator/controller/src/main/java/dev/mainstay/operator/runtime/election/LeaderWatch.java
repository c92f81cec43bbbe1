package dev.mainstay.operator.runtime.election;

import dev.mainstay.api.v1alpha1.AddressPool;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.operator.kube.KubeEventRecorder;
import dev.mainstay.operator.kube.Pace;
import dev.mainstay.operator.kube.PeriodicTask;
import dev.mainstay.operator.kube.StaleStatusReporter;
import dev.mainstay.operator.runtime.api.ApiServers;
import dev.mainstay.operator.runtime.config.Settings;
import dev.mainstay.operator.status.RootCause;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Withdraws the status of all resources while no replica leads. It outlives the API sessions,
 * because slow writes end each of them within seconds. It sends no request while there is a leader.
 */
public final class LeaderWatch {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderWatch.class);
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Duration AFTER_ROUND = Duration.ofSeconds(5);

  /** The API server gives a write up after 34 s. */
  private static final Duration SLOWEST_WRITE = Duration.ofSeconds(40);

  private final Settings settings;
  private final Clock clock;
  private final LongSupplier nanos;
  private LeaderAbsence absence;

  /** By UID, during one absence. */
  private final Map<String, Seen> statuses = new HashMap<>();

  /** {@code due}: monotonic nanoseconds from which this status may be withdrawn. */
  private record Seen(@Nullable Object status, long due) {}

  public LeaderWatch(Settings settings, Clock clock, LongSupplier nanos) {
    this.settings = settings;
    this.clock = clock;
    this.nanos = nanos;
    absence = LeaderAbsence.none(nanos.getAsLong());
  }

  /** Takes the result of each read of the Lease. */
  public synchronized void saw(Optional<LeaderElectionRecord> lease) {
    absence = absence.next(lease.orElse(null), nanos.getAsLong());
  }

  private synchronized boolean nobodyLeads() {
    return absence.tooLong(nanos.getAsLong());
  }

  /** {@code leading}: whether this replica leads. */
  public PeriodicTask start(Supplier<ApiServers> servers, BooleanSupplier leading, Pace pace) {
    return new PeriodicTask(
        "status without a leader",
        PAUSE,
        () -> pace.of(nobodyLeads() ? AFTER_ROUND : PAUSE),
        () -> {
          if (!nobodyLeads()) {
            statuses.clear();
          } else if (!leading.getAsBoolean()) {
            round(servers.get());
          }
        });
  }

  private void round(ApiServers servers) {
    try (KubernetesClient reader = servers.connect().orElse(null)) {
      if (reader == null) {
        return;
      }
      List<CustomResource<?, ?>> due = resources(reader).stream().filter(this::isDue).toList();
      // After the lists: what a leader writes from now on makes our write fail.
      var _ =
          new SeenLease(
                  settings.namespace(),
                  LeaderElection.LEASE,
                  settings.pod(),
                  LeaseTimes.DEFAULT,
                  this::saw)
              .get(reader);
      if (nobodyLeads()) {
        try (var writer = servers.client(reader.getMasterUrl().toString(), SLOWEST_WRITE);
            var writes = Executors.newVirtualThreadPerTaskExecutor()) {
          due.forEach(resource -> writes.execute(() -> withdraw(writer, resource)));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private List<CustomResource<?, ?>> resources(KubernetesClient client) {
    List<CustomResource<?, ?>> all = new ArrayList<>();
    all.addAll(client.resources(EtcdTopology.class).list().getItems());
    all.addAll(client.resources(ControlPlaneEndpoint.class).list().getItems());
    if (settings.pools().isPresent()) {
      try {
        all.addAll(client.resources(AddressPool.class).list().getItems());
      } catch (KubernetesClientException e) {
        // Their CRD may be missing, which must not keep the other kinds green.
        LOG.atWarn().addKeyValue("error", RootCause.of(e)).log("address pools not listed");
      }
    }
    return all;
  }

  /** What a new leader has written gets its own time, also if that leader is not steady yet. */
  private boolean isDue(CustomResource<?, ?> resource) {
    long now = nanos.getAsLong();
    Seen seen =
        statuses.merge(
            resource.getMetadata().getUid(),
            new Seen(resource.getStatus(), now),
            (old, next) ->
                Objects.equals(old.status(), next.status())
                    ? old
                    : new Seen(next.status(), now + LeaderAbsence.LIMIT.toNanos()));
    return now - seen.due() >= 0;
  }

  private void withdraw(KubernetesClient client, CustomResource<?, ?> resource) {
    String message =
        """
        The operator has had no leader for %d s, so this status is unknown. Probably writes to \
        the Lease %s/%s are slow or refused: check the admission webhooks and etcd's disks. For the current \
        state, run on a control-plane node: curl -s 127.0.0.1:%d. See docs/troubleshooting.md."""
            .formatted(
                LeaderAbsence.LIMIT.toSeconds(),
                settings.namespace(),
                LeaderElection.LEASE,
                settings.httpPort());
    var events = new KubeEventRecorder(client, settings.pod(), clock);
    try {
      new StaleStatusReporter(client, events, clock).leaderless(resource, message);
    } catch (KubernetesClientException e) {
      LOG.atWarn()
          .addKeyValue("kind", resource.getKind())
          .addKeyValue("name", resource.getMetadata().getName())
          .addKeyValue("error", RootCause.of(e))
          .log("the operator has no leader, and the status could not be set to Unknown");
    }
  }
}
