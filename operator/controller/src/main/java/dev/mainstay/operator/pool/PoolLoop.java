package dev.mainstay.operator.pool;

import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.kube.LoopGuard;
import dev.mainstay.operator.kube.Nodes;
import dev.mainstay.operator.pool.cluster.AgentPoller;
import dev.mainstay.operator.protocol.report.PollPhase;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reconciles the pools while this replica leads: after each change, and twice a minute at rest. */
public final class PoolLoop implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PoolLoop.class);
  private static final Duration AT_REST = Duration.ofSeconds(30);
  private static final Duration WHILE_BUSY = Duration.ofSeconds(1);

  /** Changes that come together are handled in one round. */
  private static final Duration BETWEEN_ROUNDS = Duration.ofMillis(200);

  private final Semaphore changes = new Semaphore(0);
  private final PoolReconciler reconciler;
  private final List<Thread> threads;
  private volatile boolean closed;

  /** Starts at once. */
  public PoolLoop(PoolDependencies on, KubernetesClient client, Nodes nodes, EventRecorder events) {
    var agents = new AgentPoller(on.agents());
    reconciler = new PoolReconciler(on, client, nodes, events, agents, this::changed);
    threads =
        List.of(
            Thread.ofVirtual().name("pools").start(this::reconcile),
            Thread.ofVirtual().name("pool-agents").start(() -> poll(agents, on.clock())));
  }

  private void changed() {
    if (changes.availablePermits() == 0) {
      changes.release();
    }
  }

  private void reconcile() {
    String lastError = "";
    try {
      while (!closed) {
        changes.drainPermits();
        boolean done = false;
        try {
          done = reconciler.round();
          lastError = "";
        } catch (RuntimeException e) {
          if (!closed && !e.toString().equals(lastError)) {
            LOG.warn("the pools were not reconciled; this is tried again", e);
          }
          lastError = e.toString();
        }
        Thread.sleep(BETWEEN_ROUNDS);
        var _ = changes.tryAcquire((done ? AT_REST : WHILE_BUSY).toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      reconciler.close();
    }
  }

  private void poll(AgentPoller agents, Clock clock) {
    var guard = new LoopGuard("agents of the pools");
    try {
      while (!closed) {
        Thread.sleep(PollPhase.REPLICA.after(clock.instant()));
        guard.run(
            () -> {
              if (agents.poll()) {
                changed();
              }
            });
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** A round that is cut off does no harm: each write names the version that it has read. */
  @Override
  public void close() {
    closed = true;
    threads.forEach(Thread::interrupt);
  }
}
