package dev.mainstay.operator.runtime.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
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

  @Test
  void eventDuringTheStopIsDropped() throws InterruptedException {
    // Given
    threads.open();
    ExecutorService executor = threads.executor();
    executor.execute(() -> happened.add("before"));
    executor.shutdown();

    // When
    executor.execute(() -> happened.add("after"));

    // Then
    assertThat(executor.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    assertThat(happened).containsExactly("before");
  }

  private Thread reconcile(Duration time) {
    Runnable reconcile =
        () -> {
          begun.countDown();
          try {
            Thread.sleep(time);
            happened.add("ended");
          } catch (InterruptedException e) {
            happened.add("interrupted");
          }
        };
    return Thread.startVirtualThread(() -> threads.run(reconcile));
  }
}
