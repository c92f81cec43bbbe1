package dev.mainstay.operator.endpoint.observe;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.report.NodeReport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeObservationTest {
  private static final Instant SEEN = Instant.parse("2026-01-02T00:00:00Z");

  @ParameterizedTest(name = "{0} s after its last report: fresh {1}")
  @CsvSource({"0, true", "6, true", "7, false", "-86400, false"})
  void silentNodeStaysSilentWhenClockIsSetBack(int seconds, boolean fresh) {
    // Given
    var report = EndpointSamples.report("a");
    var observation = new NodeObservation("a", report, SEEN, 600);

    // Then
    assertThat(observation.fresh(SEEN.plusSeconds(seconds)).isPresent()).isEqualTo(fresh);
  }

  /** Its last report is still fresh then. */
  @ParameterizedTest(name = "after {0} failed polls: {1}")
  @CsvSource({"0, true", "2, true", "3, false"})
  void nodeThatDoesNotAnswerCannotHoldAnAddress(int failures, boolean mayHold) {
    // Given
    var backup = new NodeReport.Vrrp(ip("192.0.2.100"), "eth0", "BACKUP", null, false);
    var twin = new NodeReport.LoadBalancer(true, 3, "", true, Map.of(), List.of());
    var report = EndpointSamples.speakingVrrp("a", Map.of("a", twin), backup);

    // Then
    assertThat(new NodeObservation("a", report, SEEN, failures).mayHold(Family.IPV4))
        .isEqualTo(mayHold);
  }
}
