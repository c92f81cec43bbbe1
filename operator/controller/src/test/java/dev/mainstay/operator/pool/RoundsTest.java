package dev.mainstay.operator.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.pool.Rounds.Outcome;
import dev.mainstay.operator.runtime.reconcile.ReconcileMetrics;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundsTest {
  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          ROUNDS,                                           PAUSES,           FAILURES
          done busy done,                                   30 1 30,          0
          throws throws throws throws throws throws throws, 1 2 4 8 16 30 30, 7
          refused refused refused done refused,             1 2 4 30 1,       4
          refused refused refused+busy refused,             1 2 1 8,          4
          """)
  void failuresAreCountedAndDoubleThePause(String results, String pauses, double failures) {
    // Given
    var registry = new SimpleMeterRegistry();
    var rounds = new Rounds(ReconcileMetrics.of(registry));

    // When
    String seconds =
        Stream.of(results.split(" ", -1))
            .map(result -> Long.toString(rounds.run(() -> round(result)).toSeconds()))
            .collect(Collectors.joining(" "));

    // Then
    assertThat(seconds).isEqualTo(pauses);
    var counters = registry.find("operator.sdk.controllers.execution.reconcile.failure").counters();
    assertThat(counters.stream().mapToDouble(Counter::count).sum()).isEqualTo(failures);
  }

  private static Outcome round(String result) {
    var error = new IllegalStateException("on purpose");
    if (result.equals("throws")) {
      throw error;
    }
    return new Outcome(
        result.contains("busy"),
        result.contains("refused") ? Optional.of(error) : Optional.empty());
  }
}
