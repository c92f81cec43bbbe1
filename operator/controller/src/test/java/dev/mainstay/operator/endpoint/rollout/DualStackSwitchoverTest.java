package dev.mainstay.operator.endpoint.rollout;

import static dev.mainstay.operator.endpoint.DualStack.FOUR;
import static dev.mainstay.operator.endpoint.DualStack.SIX;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.observe.Drain;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DualStackSwitchoverTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      useHeadersInDisplayName = true,
      delimiter = '|',
      textBlock =
          """
          CASE             | HOLDER_OF_IPV4 | LACKS       | RESULT  | MOVES
          both move        | cp-1           | ''          | Running | 192.0.2.100 fd00::100
          IPv4 moves alone | cp-1           | fd00::100   | Running | 192.0.2.100
          IPv6 moves alone | cp-1           | 192.0.2.100 | Running | fd00::100
          nothing can move | cp-2           | fd00::100   | Refused | ''
          """)
  void requestMovesTheFamiliesThatTheTargetHas(
      String name, String holder, String lacks, String result, String moves) {
    // Given
    var target =
        new Switchovers.Candidate(
            "cp-2", true, false, "", true, true, Set.copyOf(IpAddress.parseAll(List.of(lacks))));
    var in =
        new Switchovers.Input(
            "main",
            SnapshotBuilder.NOW,
            Optional.of("cp-2"),
            null,
            Optional.empty(),
            Map.of(FOUR, Optional.of(holder), SIX, Optional.of("cp-1")),
            List.of(target),
            Drain.NONE);

    // When
    Switchovers.Decision decision = Switchovers.decide(in);

    // Then
    assertThat(decision.status().request().result()).hasToString(result);
    assertThat(decision.run().map(run -> String.join(" ", run.addresses())).orElse(""))
        .isEqualTo(moves);
  }
}
