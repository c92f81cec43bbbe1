package dev.mainstay.operator.endpoint.observe;

import static dev.mainstay.operator.status.ControlPlaneComponent.SCHEDULER;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.ComponentState;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.ControlPlaneComponent;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComponentWatchTest implements ComponentWatch.Source {
  private long nanos;
  private boolean answering;
  private Optional<ComponentWatch.Page> peer = Optional.empty();
  private final ComponentWatch watch = new ComponentWatch("cp-1", this, () -> nanos);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          CHECKS  | STATE
          +       | UP
          +--     | RESTARTING
          +--+--  | RESTARTING
          +---    | DOWN
          +---+-+ | DOWN
          +---++  | UP
          --      | AWAITED
          --+     | UP
          ---     | NEVER_ANSWERED
          ---++   | UP
          """)
  void stateFollowsChecksThatAreTenSecondsApart(String checks, ComponentState state) {
    // When
    checks
        .chars()
        .forEach(
            check -> {
              answering = check == '+';
              pass(10);
            });

    // Then
    assertThat(watch.page().states()).containsEntry(SCHEDULER, state);
  }

  @ParameterizedTest
  @CsvSource({"cp-2, 30, FALSE", "cp-2, 32, UNKNOWN", "another, 0, UNKNOWN"})
  void pageCountsForItsOwnNodeAndForHalfAMinute(String node, int silence, ConditionStatus runs) {
    // Given
    peer = Optional.of(new ComponentWatch.Page(node, Map.of(SCHEDULER, ComponentState.DOWN)));
    pass(2);

    // When
    peer = Optional.empty();
    pass(silence);

    // Then
    assertThat(watch.health().runs(SCHEDULER, "cp-2")).isEqualTo(runs);
  }

  @Test
  void anotherReplicaReadsThePage() throws IOException {
    // Given
    pass(2);

    // When
    String text = new ObjectMapper().writeValueAsString(watch.page());

    // Then
    assertThat(JsonPages.read(text)).contains(watch.page());
  }

  private void pass(int seconds) {
    for (int i = 0; i < seconds; i += 2) {
      nanos += Duration.ofSeconds(2).toNanos();
      watch.refresh(Map.of("cp-2", IpAddress.of("192.0.2.12")));
    }
  }

  @Override
  public boolean answers(ControlPlaneComponent component) {
    return answering;
  }

  @Override
  public Optional<ComponentWatch.Page> pageAt(IpAddress node) {
    return peer;
  }
}
