package dev.mainstay.operator.runtime;

import dev.mainstay.operator.etcd.journal.RepairJournal;
import dev.mainstay.operator.kube.EventRecorder;
import dev.mainstay.operator.kube.LoopGuard;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Publishes this replica's repairs during one API session, whether or not the replica leads. */
final class JournalWriter implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread;

  JournalWriter(RepairJournal journal, KubernetesClient client, EventRecorder events) {
    thread =
        Thread.ofVirtual()
            .name("repair journal")
            .start(() -> repeat(() -> journal.publish(client, events)));
  }

  private void repeat(Runnable publish) {
    var guard = new LoopGuard("repair journal");
    try {
      while (!closed.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS)) {
        guard.run(publish);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Gives a write some time, because an Event is not tried again once its status line is written.
   */
  @Override
  public void close() {
    closed.countDown();
    try {
      var _ = thread.join(PAUSE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    thread.interrupt();
  }
}
