package dev.mainstay.operator.runtime.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ReconcileThreadsTest {
  private final ReconcileThreads threads = new ReconcileThreads();
  private final List<String> happened = new CopyOnWriteArrayList<>();
  private final CountDownLatch begun = new CountDownLatch(1);

  @Test
  void reconcileEndsBeforeTheCachesAreEmptied() throws InterruptedException {
    // Given
    threads.open();
    reconcile(Duration.ofMillis(200));
    begun.await();

    // When
    threads.close(Duration.ofMinutes(1));

    // Then
    assertThat(happened).containsExactly("ended");
  }

  @Test
  void reconcileThatHangsIsInterrupted() throws InterruptedException {
    // Given
    threads.open();
    Thread hanging = reconcile(Duration.ofHours(1));
    begun.await();

    // When
    threads.close(Duration.ZERO);
    hanging.join();

    // Then
    assertThat(happened).containsExactly("interrupted");
  }

  @Test
  void noReconcileRunsBeforeTheStartOrAfterTheStop() throws InterruptedException {
    // Given
    Thread early = reconcile(Duration.ZERO);
    threads.close(Duration.ZERO);

    // When
    threads.open();
    reconcile(Duration.ZERO).join();
    early.join();

    // Then
    assertThat(happened).isEmpty();
  }

  private Thread reconcile(Duration time) {
    Thread thread =
        threads.newThread(
            () -> {
              begun.countDown();
              try {
                Thread.sleep(time);
                happened.add("ended");
              } catch (InterruptedException e) {
                happened.add("interrupted");
              }
            });
    thread.start();
    return thread;
  }
}
