package dev.mainstay.operator.kube;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class LoopGuardTest {
  private final LoopGuard guard = new LoopGuard("test");

  @Test
  void errorIsLoggedWithItsCauseAndWithoutAToken() {
    assertThat(
            LoopGuard.described(
                new IllegalArgumentException("Bearer secret", new IOException("disk full"))))
        .contains("disk full")
        .startsWith("java.lang.IllegalArgumentException at ")
        .doesNotContain("secret");
  }

  @Test
  void loopGoesOnAfterError() {
    assertThat(guard.run(LoopGuardTest::fail)).isFalse();
    assertThat(guard.run(() -> {})).isTrue();
  }

  private static void fail() {
    throw new IllegalStateException();
  }
}
