package dev.mainstay.operator.endpoint.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.facts.PodFacts;
import dev.mainstay.operator.vrrp.plan.Component;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RolloutReadinessTest {
  private long nanos;
  private final RolloutReadiness fitness =
      new RolloutReadiness(
          new SnapshotBuilder(Specs.with("")).build(),
          "keepalived",
          Set.of(Component.VIP),
          Map.of(),
          "",
          new RolloutReadiness.PodTimers(() -> nanos));

  @Test
  void podIsOverdueAfterTimeLimitUntilItIsBack() {
    assertThat(fitness.overdue("a", Component.LB_A, true)).isFalse();
    pass(RolloutReadiness.BOUND);
    assertThat(fitness.overdue("b", Component.LB_A, true)).isFalse();
    assertThat(fitness.overdue("a", Component.LB_A, true)).isTrue();
    assertThat(fitness.overdue("a", Component.LB_A, false)).isFalse();
    assertThat(fitness.overdue("a", Component.LB_A, true)).isFalse();
  }

  /** The time in the pod's status comes from the clock of its node, which may be wrong. */
  @ParameterizedTest
  @ValueSource(strings = {"2000-01-01T00:00:00Z", "2100-01-01T00:00:00Z"})
  void readyPodIsProvenAfterFixedTimeByOurClock(String readySince) {
    assertThat(settled("uid-1", readySince)).isFalse();
    pass(RolloutReadiness.SETTLED.minusMillis(1));
    assertThat(settled("uid-1", readySince)).isFalse();
    pass(Duration.ofMillis(1));
    assertThat(settled("uid-1", readySince)).isTrue();
  }

  @Test
  void newOrRestartedPodMustBeProvenAgain() {
    // Given
    settled("uid-1", "2026-01-01T00:00:00Z");
    pass(RolloutReadiness.SETTLED);

    // Then
    assertThat(settled("uid-1", "2026-01-01T00:00:00Z")).isTrue();
    assertThat(settled("uid-1", "2026-01-01T00:00:04Z")).isFalse();
    assertThat(settled("uid-2", "2026-01-01T00:00:04Z")).isFalse();
  }

  private boolean settled(String uid, String readySince) {
    String yaml =
        """
        metadata: {uid: %s}
        status: {conditions: [{type: Ready, status: "True", lastTransitionTime: "%s"}]}
        """
            .formatted(uid, readySince);
    Pod pod = Serialization.unmarshal(yaml, Pod.class);
    return fitness.settled(PodFacts.readyStart(pod).orElseThrow());
  }

  private void pass(Duration time) {
    nanos += time.toNanos();
  }
}
