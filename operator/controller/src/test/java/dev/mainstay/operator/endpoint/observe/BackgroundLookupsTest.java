package dev.mainstay.operator.endpoint.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.status.ComponentHealth;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when BackgroundLookups asks again. The question is empty, so no host is contacted. */
class BackgroundLookupsTest {
  private final AtomicLong nanos = new AtomicLong();
  private final AtomicInteger questions = new AtomicInteger();
  private final BackgroundLookups lookups =
      new BackgroundLookups(
          task -> {
            questions.incrementAndGet();
            task.run();
          },
          nanos::get,
          new CertificateWatch(6443, served -> List.of(), nanos::get),
          () -> ComponentHealth.NONE,
          Optional::empty,
          endpoint -> {});

  /** Only monotonic time counts, so changes of the system clock have no effect. */
  @ParameterizedTest(name = "after {0} s: {1} questions")
  @CsvSource({"54, 1", "59, 2"})
  void findingsAreRefreshedAfterOneMinute(int seconds, int wanted) {
    // Given
    var question =
        new BackgroundLookups.Question(Map.of(), 6443, Set.of(), Set.of(), 8443, Set.of());
    lookups.latest("main", question);

    // When
    nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
    lookups.latest("main", question);

    // Then
    assertThat(questions).hasValue(wanted);
  }
}
