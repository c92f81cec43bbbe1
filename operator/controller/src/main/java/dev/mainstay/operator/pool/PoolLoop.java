package dev.mainstay.operator.pool;

import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.kube.Nodes;
import dev.mainstay.operator.kube.Pace;
import dev.mainstay.operator.kube.PeriodicTask;
import dev.mainstay.operator.pool.cluster.AgentPoller;
import dev.mainstay.operator.protocol.report.PollPhase;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Reconciles the pools while this replica leads: after each change, and twice a minute at rest. */
public final class PoolLoop implements AutoCloseable {
  /** Changes that come together are handled in one round. */
  private static final Duration BETWEEN_ROUNDS = Duration.ofMillis(200);

  private final Semaphore changes = new Semaphore(0);
  private final PoolReconciler reconciler;
  private final Thread thread;
  private final PeriodicTask polls;
  private volatile boolean closed;

  /** Starts at once. */
  public PoolLoop(
      PoolDependencies on,
      KubernetesClient client,
      Nodes nodes,
      EventRecorder events,
      Supplier<Optional<String>> secretRefusal,
      Metrics metrics) {
    var agents = new AgentPoller(on.agents());
    reconciler =
        new PoolReconciler(on, client, nodes, events, agents, secretRefusal, this::changed);
    thread =
        Thread.ofVirtual().name("pools").start(() -> reconcile(new Rounds(metrics), on.pace()));
    Supplier<Duration> pause = () -> PollPhase.REPLICA.after(on.clock().instant());
    polls = new PeriodicTask("agents of the pools", pause.get(), pause, () -> poll(agents));
  }

  private void changed() {
    if (changes.availablePermits() == 0) {
      changes.release();
    }
  }

  private void reconcile(Rounds rounds, Pace pace) {
    try {
      while (!closed) {
        changes.drainPermits();
        Duration pause = reconciler.listed() ? rounds.run(reconciler::round) : Rounds.WHILE_BUSY;
        Thread.sleep(BETWEEN_ROUNDS);
        var _ = changes.tryAcquire(pace.of(pause).toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      reconciler.close();
    }
  }

  private void poll(AgentPoller agents) {
    if (agents.poll()) {
      changed();
    }
  }

  /** A round that is cut off does no harm: each write names the version that it has read. */
  @Override
  public void close() {
    closed = true;
    thread.interrupt();
    polls.close();
  }
}
