package dev.mainstay.operator.agent.node;

import static dev.mainstay.operator.agent.node.ConfigBuilder.keepalived;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentConfigTest {
  @ParameterizedTest(name = "{0} ms: {1} ms")
  @CsvSource({"0, 1000", "600, 1000", "1200, 1200", "6000, 6000"})
  void graceIsAtLeastOneSecond(int takeover, int grace) {
    assertThat(keepalived().takeover(takeover).config().graceMillis()).isEqualTo(grace);
  }
}
