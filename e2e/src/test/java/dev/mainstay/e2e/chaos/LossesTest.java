package dev.mainstay.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LossesTest {
  @Test
  void missingWriteFails() {
    assertThatThrownBy(Losses.writes(Set.of("a", "b"), "cp-2", Set.of("b", "c"))::orThrow)
        .hasMessage("cp-2 lacks 1 of 2 acknowledged writes, such as [a]");
  }

  @Test
  void runWithoutWritesFails() {
    assertThat(Losses.writes(Set.of(), "cp-2", Set.of()).lines())
        .containsExactly("no write was acknowledged");
  }

  @Test
  void storedWriteNeedsNoAcknowledgement() {
    assertThat(Losses.writes(Set.of("a"), "cp-2", Set.of("a", "b")).lines()).isEmpty();
  }

  @Test
  void removedMemberFailsAlsoIfAnotherHasItsName() {
    assertThat(Losses.members(Map.of("a1", "cp-1"), Map.of("b2", "cp-1")).lines())
        .containsExactly("the living member cp-1 (a1) was removed");
  }

  @Test
  void deadMemberMayStillBeListed() {
    assertThat(Losses.members(Map.of("a1", "cp-1"), Map.of("a1", "cp-1", "b2", "cp-2")).lines())
        .isEmpty();
  }
}
