package dev.mainstay.operator.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link ResyncTest} shows that a job is repeated, also after an error. */
class PeriodicTaskTest {
  private final AtomicBoolean started = new AtomicBoolean();
  private final CompletableFuture<String> end = new CompletableFuture<>();

  @ParameterizedTest
  @CsvSource({"PT0.3S, PT1M, finished", "PT1H, PT0S, interrupted"})
  void runningJobIsInterruptedOnlyAfterTheGrace(Duration work, Duration grace, String expected) {
    // Given
    var task = new PeriodicTask("test", Duration.ZERO, () -> Duration.ofHours(1), () -> job(work));
    await().untilTrue(started);

    // When
    task.close(grace);

    // Then
    assertThat(end).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(expected);
  }

  private void job(Duration work) {
    started.set(true);
    try {
      Thread.sleep(work);
      end.complete("finished");
    } catch (InterruptedException e) {
      end.complete("interrupted");
    }
  }
}
