package dev.mainstay.operator.runtime.election;

import dev.mainstay.operator.runtime.config.Settings;
import dev.mainstay.operator.status.RootCause;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfigBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElector;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes part in the leader election during one API session. JOSDK's own election ends the process
 * when the lease is lost. This one only stops the reconcilers.
 */
public final class LeaderElection implements AutoCloseable {
  static final String LEASE = "mainstay";
  private static final Logger LOG = LoggerFactory.getLogger(LeaderElection.class);

  private final LeaseTimes times;
  private final Supplier<AutoCloseable> reconcilers;
  private final SeenLease lease;
  private final LeaderElector elector;
  private final CompletableFuture<?> election;
  private final Thread deadline =
      Thread.ofPlatform().daemon().name("renew deadline").unstarted(this::keepDeadline);
  private volatile @Nullable Term term;
  private volatile boolean over;

  /**
   * Starts to compete for the lease at once.
   *
   * @param onLease gets the result of each read of the lease
   * @param reconcilers see {@link Term}
   */
  public LeaderElection(
      KubernetesClient client,
      Settings settings,
      LeaseTimes times,
      Executor threads,
      Consumer<Optional<LeaderElectionRecord>> onLease,
      Supplier<AutoCloseable> reconcilers) {
    this.times = times;
    this.reconcilers = reconcilers;
    lease = new SeenLease(settings.namespace(), LEASE, settings.pod(), times, onLease);
    var config =
        new LeaderElectionConfigBuilder()
            .withName(LEASE)
            .withLock(lease)
            .withLeaseDuration(times.duration())
            .withRenewDeadline(times.renewDeadline())
            .withRetryPeriod(times.retry())
            // The library would release the lease before the reconcilers have stopped.
            .withReleaseOnCancel(false)
            .withLeaderCallbacks(
                new LeaderCallbacks(
                    this::start,
                    this::end,
                    leader -> LOG.atInfo().addKeyValue("name", leader).log("leader elected")))
            .build();
    elector = new LeaderElector(client, config, threads);
    election = elector.start();
  }

  /** Does not block, although starting and stopping the reconcilers may take seconds. */
  public boolean leading() {
    Term now = term;
    return now != null && now.started();
  }

  /**
   * Whether this object can no longer lead, because the lease or the API server was lost, or the
   * reconcilers did not start.
   */
  public boolean lost() {
    Term now = term;
    return over || election.isDone() || lease.serverLost() || (now != null && now.failed());
  }

  /**
   * Stops the reconcilers and then releases the lease. In this order, two replicas never write at
   * the same time.
   */
  @Override
  public void close() {
    end();
    deadline.interrupt();
    election.cancel(true);
    if (overdue()) {
      return; // the lease expires by itself, and the API server may not answer
    }
    try {
      elector.release();
    } catch (KubernetesClientException e) {
      LOG.atWarn().addKeyValue("error", RootCause.of(e)).log("lease not released");
    }
  }

  private synchronized void start() {
    if (!over && term == null) {
      term = new Term(reconcilers);
      deadline.start();
    }
  }

  private synchronized void end() {
    over = true;
    Term ending = term;
    term = null;
    if (ending != null) {
      ending.close();
    }
  }

  /**
   * Stops the reconcilers when a renewal takes too long. The library checks the time only after a
   * renewal has returned. If the request hangs longer than the lease lasts, another replica already
   * leads.
   */
  private void keepDeadline() {
    try {
      // If the lease has this replica's name from an earlier session, the first write is to come.
      if (!lease.wasWritten()) {
        Thread.sleep(times.retry());
      }
      while (!over) {
        Duration left = times.renewDeadline().minus(lease.sinceRenewal()).plusMillis(1);
        Thread.sleep(left.compareTo(times.retry()) < 0 ? left : times.retry());
        if (!over && overdue()) {
          LOG.warn("the lease could not be renewed in time");
          end();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean overdue() {
    return lease.sinceRenewal().compareTo(times.renewDeadline()) > 0;
  }

  /**
   * The time in which this replica leads and its reconcilers run. They start on a thread of their
   * own, because the election calls back on the thread that renews the lease, and a start may take
   * longer than the lease lasts.
   */
  private static final class Term implements AutoCloseable {
    private final Thread start;
    private volatile @Nullable AutoCloseable reconcilers;
    private volatile boolean failed;

    /**
     * Returns at once.
     *
     * @param starter starts the reconcilers and returns an object that stops them. If it is
     *     interrupted, it must return soon and leave nothing running.
     */
    Term(Supplier<AutoCloseable> starter) {
      start = Thread.ofVirtual().name("reconcilers start").start(() -> start(starter));
    }

    private void start(Supplier<AutoCloseable> starter) {
      LOG.info("became leader: starting the reconcilers");
      try {
        reconcilers = starter.get();
      } catch (RuntimeException e) {
        failed = true;
        LOG.atWarn().addKeyValue("error", RootCause.of(e)).log("reconcilers did not start");
      }
    }

    boolean started() {
      return reconcilers != null;
    }

    boolean failed() {
      return failed;
    }

    /** Interrupts a start that is not finished. Returns when no reconciler runs any more. */
    @Override
    public void close() {
      LOG.info("lost leadership: stopping the reconcilers");
      start.interrupt();
      try {
        start.join();
        AutoCloseable started = reconcilers;
        if (started != null) {
          started.close();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (Exception e) {
        LOG.atWarn().addKeyValue("error", RootCause.of(e)).log("reconcilers did not stop cleanly");
      }
    }
  }
}
