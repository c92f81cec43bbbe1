package dev.mainstay.operator.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.pool.Services;
import dev.mainstay.operator.status.Reason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnknownAnnotationsTest implements EventRecorder {
  private final List<String> warnings = new ArrayList<>();
  private final UnknownAnnotations annotations =
      new UnknownAnnotations(this, Labels.ADDRESSES, Labels.POOL);

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          ANNOTATION,                 WARNINGS
          mainstay.dev/address,       1
          mainstay.dev/Pool,          1
          mainstay.dev/switchover,    1
          mainstay.io/pool,           1
          mainstay.dev/pool,          0
          example.com/pool,           0
          mainstay.example.com/owner, 0
          """)
  void warnsOnlyOfWhatIsMeantForMainstay(String key, int count) {
    // When
    annotations.check(Services.of("web", key + "=x"));

    // Then
    assertThat(warnings).hasSize(count);
  }

  @Test
  void warnsAgainOnlyIfTheMistakeReturns() {
    // When
    Stream.of("mainstay.dev/pol=a", "mainstay.dev/pol=b", "", "mainstay.dev/pol=a")
        .forEach(words -> annotations.checkAll(List.of(Services.of("web", words))));

    // Then
    assertThat(warnings)
        .hasSize(2)
        .containsOnly(
            "Service web: Mainstay ignores mainstay.dev/pol in metadata.annotations. Remove that, or"
                + " correct it to mainstay.dev/addresses or mainstay.dev/pool.");
  }

  @Test
  void manyMistakesAreSpreadOverSeveralCalls() {
    var services =
        IntStream.range(0, 30)
            .mapToObj(i -> Services.of("web-" + i, "mainstay.dev/pol=a"))
            .toList();

    assertThat(annotations.checkAll(services)).isFalse();
    assertThat(warnings).hasSize(20);
    assertThat(annotations.checkAll(services)).isTrue();
    assertThat(warnings).hasSize(30).doesNotHaveDuplicates();
  }

  @Override
  public void normal(HasMetadata on, Reason reason, String message) {
    throw new AssertionError(message);
  }

  @Override
  public void warning(HasMetadata on, Reason reason, String message) {
    warnings.add(message);
  }
}
