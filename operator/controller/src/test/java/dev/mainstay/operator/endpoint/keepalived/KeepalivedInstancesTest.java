package dev.mainstay.operator.endpoint.keepalived;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.mainstay.operator.endpoint.Plans;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.vrrp.plan.Timing;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Candidate;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Instance;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeepalivedInstancesTest {
  @ParameterizedTest(name = "priority {0}, router id {1}, advertisements {2} ms, peer {3}")
  @CsvSource({
    "0,   51, 100, 192.0.2.12",
    "255, 51, 100, 192.0.2.12",
    "254,  0, 100, 192.0.2.12",
    "254, 51,   5, 192.0.2.12",
    "254, 51, 105, 192.0.2.12",
    "254, 51, 100, 192.0.2.11",
    "254, 51, 100, 2001:db8::12",
  })
  void refusesValuesThatKeepalivedWouldChangeOrMisread(
      int priority, int routerId, int millis, String peer) {
    // Given
    EndpointPlan plan =
        plan(
            routerId,
            new Candidate("cp-1", "eth0", ip("192.0.2.11"), priority, false),
            new Candidate("cp-2", "eth0", ip(peer), 170, false));

    // When and Then
    assertThatThrownBy(() -> NodeTexts.config(plan, "cp-1", 1, new Timing(millis)).text())
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void omitsLabelThatDoesNotFitAfterInterfaceName() {
    // Given
    EndpointPlan plan =
        plan(51, new Candidate("cp-1", "enx001122334455", ip("192.0.2.11"), 254, false));

    // When
    String text = NodeTexts.config(plan, "cp-1", 1, new Timing(100)).text();

    // Then
    assertThat(text).contains("192.0.2.100/32 dev enx001122334455\n");
  }

  private static EndpointPlan plan(int routerId, Candidate... candidates) {
    return Plans.of(
        Specs.with("port: 8443"), new Instance(ip("192.0.2.100"), routerId, List.of(candidates)));
  }
}
