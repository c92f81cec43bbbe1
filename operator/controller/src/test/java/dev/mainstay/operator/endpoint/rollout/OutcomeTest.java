package dev.mainstay.operator.endpoint.rollout;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.Plans;
import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.dataplane.Rendering;
import dev.mainstay.operator.endpoint.facts.Snapshot;
import dev.mainstay.operator.endpoint.observe.EndpointView.AddressView;
import dev.mainstay.operator.endpoint.observe.NodeSight;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.vrrp.rollout.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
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
    Snapshot seen =
        new SnapshotBuilder(Specs.with(""))
            .node("cp-1", ip("192.0.2.1"), false)
            .sight(holder("cp-1", failures))
            .answer(ip("192.0.2.100"), new AddressView("cp-1", down == null, NOW, since))
            .build();

    // Then
    assertThat(pause(seen)).hasSeconds(seconds);
  }

  @Test
  void firstSightOfTwoHoldersIsFollowedByNextLookSoon() {
    // Given
    Snapshot seen =
        new SnapshotBuilder(Specs.with(""))
            .node("cp-1", ip("192.0.2.1"), false)
            .node("cp-2", ip("192.0.2.2"), false)
            .sight(holder("cp-1", 0))
            .sight(holder("cp-2", 0))
            .build();

    // Then
    assertThat(pause(seen)).hasSeconds(1);
  }

  @Test
  void lateProbeIsFollowedByNextLookSoon() {
    // Given
    Snapshot seen =
        new SnapshotBuilder(Specs.with(""))
            .node("cp-1", ip("192.0.2.1"), false)
            .sight(holder("cp-1", 0))
            .answer(ip("192.0.2.100"), new AddressView("cp-1", true, NOW.minusSeconds(3), null))
            .build();

    // Then
    assertThat(pause(seen)).hasSeconds(1);
  }

  private static NodeSight holder(String node, int failures) {
    var vrrp = new NodeReport.Vrrp(ip("192.0.2.100"), "eth0", "MASTER", null, true);
    var report =
        new NodeReport(node, List.of(vrrp), null, Map.of(), List.of(), List.of(), true, null);
    return new NodeSight(node, report, NOW, failures);
  }

  private static Duration pause(Snapshot seen) {
    var plan = Plans.of(seen.spec());
    return new Outcome(plan, Rendering.NONE, new Step.Done(), null).pause(seen);
  }
}
