package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Kind;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverRun;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverStatus;
import dev.mainstay.operator.endpoint.cluster.Drift;
import dev.mainstay.operator.endpoint.observe.FailoverHistory.Cause;
import dev.mainstay.operator.endpoint.observe.Transition;
import dev.mainstay.operator.kube.PodRefusal;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how observations from Kubernetes are translated into texts and facts of the endpoint. */
class EndpointEdgesTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:01:00Z");

  @ParameterizedTest(name = "{0} covered by {1}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"a":1}                         | {"a":1,"default":true}                          | true
          {"a":{"b":"x"}}                 | {"a":{"b":"y"}}                                 | false
          {"a":["x","y"]}                 | {"a":["x","y"]}                                 | true
          {"a":["x","y"]}                 | {"a":["x","z"]}                                 | false
          {"c":[{"name":"p","image":"i"}]}| {"c":[{"name":"q"},{"name":"p","image":"i"}]}   | true
          {"c":[{"name":"p","image":"i"}]}| {"c":[{"name":"p","image":"other"}]}            | false
          {"a":1}                         | {}                                              | false
          """)
  void changedOrMissingFieldOfOursIsDrift(String wanted, String live, boolean covered)
      throws IOException {
    // Given
    var json = new ObjectMapper();

    // Then
    assertThat(Drift.covers(json.readTree(wanted), json.readTree(live))).isEqualTo(covered);
  }

  @Test
  void podRefusalHasRemedyAndNoRandomName() {
    // When
    String text =
        PodRefusal.explained(
            "Error creating: pods \"mainstay-main-vip-x7k2p\" is forbidden: violates PodSecurity"
                + " \"baseline:latest\": host namespaces (hostNetwork=true)",
            "mainstay-system");

    // Then
    assertThat(text)
        .isEqualTo(
            "it is forbidden: violates PodSecurity \"baseline:latest\": host namespaces"
                + " (hostNetwork=true). Label namespace mainstay-system with"
                + " pod-security.kubernetes.io/enforce=privileged.");
    assertThat(
            PodRefusal.explained(
                "Error creating: pods \"a\" is forbidden: exceeded quota: few", "ns"))
        .contains("ResourceQuota of namespace ns");
  }

  @ParameterizedTest(name = "{0} to {1} after {2} s: switchover {3}")
  @CsvSource({"a, b, 2, true", "a, c, 2, false", "c, b, 2, false", "a, b, 30, false"})
  void onlyPlannedMoveIsSwitchover(String from, String to, int seconds, boolean planned) {
    // Given
    var status = new SwitchoverStatus(null, run("2026-01-01T00:01:10Z"));
    var move = new Transition(ip("192.0.2.100"), from, to, NOW.plusSeconds(seconds), 0, 0, "d");

    // Then
    assertThat(MoveCause.switchover(status, move).isPresent()).isEqualTo(planned);
    if (planned) {
      assertThat(MoveCause.switchover(status, move))
          .contains(new Cause(Kind.Switchover, "Cordoned"));
    }
  }

  @Test
  void lateMoveIsNotPartOfOpenSwitchover() {
    var open = new SwitchoverStatus(null, run(null));
    var move = new Transition(ip("192.0.2.100"), "a", "b", NOW.plusSeconds(66), 0, 0, "d");

    assertThat(MoveCause.switchover(open, move)).isEmpty();
  }

  @Test
  void twoHoldersAreExpectedDuringSwitchover() {
    // Given
    var going = new SwitchoverStatus(null, run(null));
    var ended = new SwitchoverStatus(null, run("2026-01-01T00:01:10Z"));

    // Then
    assertThat(excused(going, "192.0.2.100", "b", 1)).isTrue();
    assertThat(excused(going, "192.0.2.100", "c", 1)).isFalse();
    assertThat(excused(going, "192.0.2.101", "b", 1)).isFalse();
    assertThat(excused(ended, "192.0.2.100", "b", 1)).isFalse();
    assertThat(excused(null, "192.0.2.100", "b", 1)).isFalse();
    // A paused or blocked endpoint may leave the switchover open for hours.
    assertThat(excused(going, "192.0.2.100", "b", 66)).isFalse();
  }

  private static boolean excused(
      @Nullable SwitchoverStatus status, String address, String other, int seconds) {
    return MoveCause.excuses(
        status, Map.of(ip(address), Set.of("a", other)), NOW.plusSeconds(seconds));
  }

  private static SwitchoverRun run(@Nullable String endedAt) {
    return new SwitchoverRun(
        "b", List.of("a"), List.of("192.0.2.100"), "Cordoned", NOW.toString(), endedAt, null, null);
  }
}
