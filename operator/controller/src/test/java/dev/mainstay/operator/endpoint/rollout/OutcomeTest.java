package dev.mainstay.operator.endpoint.rollout;

import static dev.mainstay.operator.testing.Addresses.VIP;
import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.endpoint.Plans;
import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.dataplane.Rendering;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.observe.EndpointView.AddressView;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutcomeTest {
  private static final Instant NOW = SnapshotBuilder.NOW;

  /** No event tells when an outage or a silence has lasted long enough to count. */
  @ParameterizedTest(name = "down for {0} s, polls of a node failed {1} times: {2} s")
  @CsvSource({", 0, 45", "2, 0, 1", ", 1, 1"})
  void endpointIsLookedAtOftenWhileTroubleBegins(
      @Nullable Integer down, int failures, int seconds) {
    // Given
    Instant since = down == null ? null : NOW.minusSeconds(down);
    EndpointFacts seen =
        holders(1, failures).answer(VIP, new AddressView("cp-1", down == null, NOW, since)).build();

    // Then
    assertThat(pause(seen)).hasSeconds(seconds);
  }

  @Test
  void firstSightOfTwoHoldersIsFollowedByNextLookSoon() {
    // Given
    EndpointFacts seen = holders(2, 0).build();

    // Then
    assertThat(pause(seen)).hasSeconds(1);
  }

  @Test
  void lateProbeIsFollowedByNextLookSoon() {
    // Given
    EndpointFacts seen =
        holders(1, 0).answer(VIP, new AddressView("cp-1", true, NOW.minusSeconds(3), null)).build();

    // Then
    assertThat(pause(seen)).hasSeconds(1);
  }

  /** The nodes cp-1 to cp-n, which all report that they have the address. */
  private static SnapshotBuilder holders(int count, int failures) {
    var vrrp = new NodeReport.Vrrp(VIP, "eth0", "MASTER", null, true);
    var builder = new SnapshotBuilder(Specs.with(""));
    for (int i = 1; i <= count; i++) {
      var report = EndpointSamples.speakingVrrp("cp-" + i, Map.of(), vrrp);
      builder.node(report.node(), ip("192.0.2." + i), false);
      builder.sight(new NodeObservation(report.node(), report, NOW, failures));
    }
    return builder;
  }

  private static Duration pause(EndpointFacts seen) {
    var plan = Plans.of(seen.spec());
    return new Outcome(plan, Rendering.NONE, new RolloutStep.Done(), null).pause(seen);
  }
}
