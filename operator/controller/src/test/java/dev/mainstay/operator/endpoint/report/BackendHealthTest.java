package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.endpoint.Plans;
import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EndpointReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the answers of cp-1, cp-2 and cp-3 to the two load balancers of a node mean. */
class BackendHealthTest {
  private static final List<String> NODES = List.of("cp-1", "cp-2", "cp-3");
  private final SnapshotBuilder seen = new SnapshotBuilder(Specs.with(""));
  private Duration forbidden = Duration.ofSeconds(15);

  @ParameterizedTest(name = "{0} and {1}: {3}")
  @CsvSource(
      textBlock =
          """
          # LB-A,      LB-B,        STATUS,  REASON,                 MESSAGE
          200 200 200, 200 200 200, TRUE,    ALL_ANSWER,             Every API server
          401 401 401, 401 401 401, UNKNOWN, ANONYMOUS_ACCESS_OFF,   Secret mainstay-health-check
          200 401 200, 200 401 200, UNKNOWN, ANONYMOUS_ACCESS_OFF,   servers of cp-2 answer 401
          401 401 200, 401 401 200, UNKNOWN, ANONYMOUS_ACCESS_OFF,   --anonymous-auth=true
          401 200 200, 200 200 200, TRUE,    ALL_ANSWER,             Every API server
          401 200 200, stopped,     UNKNOWN, ANONYMOUS_ACCESS_OFF,   readiness is unknown
          401 401 500, 401 401 500, FALSE,   SOME_DO_NOT_ANSWER,     not cp-3
          200 403 200, 200 403 200, FALSE,   HEALTH_CHECK_FORBIDDEN, servers of cp-2 answer 403
          403 403 403, 403 403 403, FALSE,   HEALTH_CHECK_FORBIDDEN, spec.healthCheck.path
          200 403 500, 200 403 500, FALSE,   SOME_DO_NOT_ANSWER,     1 of 3
          """)
  void refusedCheckIsToldFromFailingServer(
      String a, String b, ConditionStatus conditionStatus, EndpointReason reason, String message) {
    // When
    ConditionResult line = health(report(a, b));

    // Then
    assertThat(line)
        .extracting(ConditionResult::status, ConditionResult::reason)
        .containsExactly(conditionStatus, reason);
    assertThat(line.message()).contains(message);
  }

  @Test
  void newLeaderKeepsTheReasonOfALastingRefusal() {
    forbidden = Duration.ZERO;
    seen.status(
        EndpointSamples.status(
            null, new Condition("BackendsHealthy", "False", "HealthCheckForbidden", "", 1, "")));

    assertThat(health(report("200 403 200", "200 403 200")).reason())
        .isEqualTo(EndpointReason.HEALTH_CHECK_FORBIDDEN);
  }

  @Test
  void serverThatStartsIsNotBlamedOnRbac() {
    forbidden = Duration.ofSeconds(14);

    assertThat(health(report("200 403 200", "200 403 200")).reason())
        .isEqualTo(EndpointReason.SOME_DO_NOT_ANSWER);
  }

  @ParameterizedTest
  @CsvSource({
    "200 200 200, 2 of 3 API servers are usable.",
    "200 503 200, 2 of 3 API servers are usable.",
    "200 200 503, 1 of 3 API servers are usable; not cp-3"
  })
  void serverWithARefusedCertificateCountsAsDown(String answers, String count) {
    // Given
    seen.refusedCertificates.put("cp-2", "has expired");

    // When
    ConditionResult line = health(report(answers, answers));

    // Then
    assertThat(line.reason()).isEqualTo(EndpointReason.CERTIFICATE_REFUSED);
    assertThat(line.message()).contains("on cp-2 has expired", count);
  }

  @Test
  void excludedServerIsToldFromFailingServer() {
    // When
    ConditionResult line =
        health(report("200 200 500", "200 200 500").withExcluded(List.of("cp-3")));

    // Then
    assertThat(line.reason()).isEqualTo(EndpointReason.OTHER_CLUSTER);
    assertThat(line.message()).contains("member of cp-3", "Service kubernetes");
  }

  @ParameterizedTest(name = "{0}, {1} and {2}")
  @CsvSource({
    "200 503 503, 503 200 503, 503 503 200, check the firewalls",
    "200 503 503, 503 200 503, 503 503 503, 1 of 3 API servers answer",
    "200 200 503, 200 200 503, stopped, not cp-3"
  })
  void firewallBetweenTheNodesIsToldFromFailingServers(
      String first, String second, String third, String message) {
    // When
    ConditionResult line =
        health(report(first, first), report(second, second), report(third, third));

    // Then
    assertThat(line.reason()).isEqualTo(EndpointReason.SOME_DO_NOT_ANSWER);
    assertThat(line.message()).contains(message);
  }

  @Test
  void serverOfARemovedNodeHidesNoneThatIsDown() {
    // Given: the load balancers still have cp-3
    NODES.subList(0, 2).forEach(node -> seen.node(node, ip("192.0.2.1"), false));
    seen.report("cp-1", report("200 500 200", "200 500 200"));

    // Then
    assertThat(seen.build().backendsUp()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"500 500 200, SOME_DO_NOT_ANSWER", "500 500 500, NONE_ANSWERS"})
  void serverThatIsKeptForItsClientsStillAnswers(String codes, EndpointReason reason) {
    // Given: cp-3 is no longer selected
    List<String> left = NODES.subList(0, 2);
    left.forEach(node -> seen.node(node, ip("192.0.2.1"), false));
    seen.report("cp-1", report(codes, codes));

    // When
    ConditionResult line = BackendHealth.of(seen.build(), Plans.balancing(left), forbidden);

    // Then
    assertThat(line.reason()).isEqualTo(reason);
  }

  @Test
  void serverOfARemovedNodeIsNotCounted() {
    // Given: the load balancers still have cp-3
    List<String> left = NODES.subList(0, 2);
    left.forEach(node -> seen.node(node, ip("192.0.2.1"), false));
    seen.report("cp-1", report("200 200 200", "200 200 200"));

    // When
    ConditionResult line = BackendHealth.of(seen.build(), Plans.balancing(left), forbidden);

    // Then
    assertThat(line.reason()).isEqualTo(EndpointReason.ALL_ANSWER);
  }

  private static NodeReport report(String a, String b) {
    var pair = Map.of("a", loadBalancer(a), "b", loadBalancer(b));
    return new NodeReport("cp-1", null, null, pair, null, null, false, null);
  }

  private ConditionResult health(NodeReport... reports) {

    NODES.forEach(node -> seen.node(node, ip("192.0.2.1"), false));
    for (int i = 0; i < reports.length; i++) {
      seen.report(NODES.get(i), reports[i]);
    }
    return BackendHealth.of(seen.build(), Plans.balancing(NODES), forbidden);
  }

  private static LoadBalancer loadBalancer(String answers) {
    if (answers.equals("stopped")) {
      return new LoadBalancer(false, 0, "", null, Map.of(), List.of());
    }
    Map<String, Integer> codes = new TreeMap<>();
    List<String> down = new ArrayList<>();
    for (int i = 0; i < NODES.size(); i++) {
      int code = Integer.parseInt(answers.split(" ", -1)[i]);
      if (code != 200) {
        codes.put(NODES.get(i), code);
      }
      if (code != 200 && code != 401) {
        down.add(NODES.get(i));
      }
    }
    return new LoadBalancer(true, NODES.size() - down.size(), "h", true, codes, down);
  }
}
