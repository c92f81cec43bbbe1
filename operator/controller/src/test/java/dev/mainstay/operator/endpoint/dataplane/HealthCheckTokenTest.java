package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.node.HttpResponses;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the real HAProxy in front of fake API servers, with and without anonymous access. {@code
 * servers.sh} has their kinds.
 */
class HealthCheckTokenTest extends FakeServersTestBase {
  /** CHECKS are the answers to HAProxy's own checks, AGENT those on {@code /check/NAME}. */
  @ParameterizedTest(name = "{0}; token: {1}")
  @CsvSource(
      textBlock =
          """
          # SERVERS,                  TOKEN,   UP,    CHECKS,      AGENT,       HEADER TO, ROUTE
          open open open,             valid,   1 2 3, 200 200 200, 200 200 200, -,         200
          closed closed closed,       valid,   1 2 3, 200 200 200, 200 200 200, 1 2 3,     200
          closed closed closed,       missing, 1 2 3, 401 401 401, 401 401 401, -,         200
          closed closed closed,       revoked, 1 2 3, 401 401 401, 401 401 401, 1 2 3,     200
          closed closed closed,       a\\nb,   1 2 3, 401 401 401, 401 401 401, -,         200
          open closed failing,        valid,   1 2,   200 200 500, 200 200 500, 1 2 3,     200
          open closed dead,           missing, 1 2,   200 401 0,   200 401 503, -,         200
          closed forbidding impostor, valid,   1,     200 403 0,   200 403 503, 1 2,       200
          failing failing dead,       valid,   -,     500 500 0,   500 500 503, 1 2,       503
          hardened hardened dead,     valid,   -,     403 403 0,   403 403 503, -,         200
          """)
  void serverThatAnswers401IsUpUntilTheTokenShowsThatItFails(
      String servers, String token, String up, String checks, String agent, String to, int route)
      throws IOException {
    // Given
    String expected = state(up, checks, agent, to, route);

    // When
    String output =
        run(
            "servers %s; token '%s'; load_balancer; await '%s'"
                .formatted(servers, token, expected));

    // Then
    assertThat(output.strip()).isEqualTo(expected);
  }

  @Test
  void runningProcessFollowsTheTokenAndNeverShowsIt() throws IOException {
    // Given
    String unknown = "401 401 401";
    String known = "200 200 500";
    List<String> states =
        List.of(
            state("1 2 3", unknown, unknown, "-", 200),
            state("1 2", known, known, "1 2 3", 200),
            state("1 2 3", unknown, unknown, "1 2 3", 200));

    // When
    String output =
        run(
            """
            servers closed closed failing; token ''; load_balancer; await '%s'
            token valid; await '%s'; disclosed >/check/disclosed
            token missing; await '%s'
            cat /check/disclosed
            """
                .formatted(states.toArray()));

    // Then
    assertThat(output.lines().limit(states.size())).containsExactlyElementsOf(states);
    assertThat(output).contains("backendsUp").doesNotContain("Bearer", " valid");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"open, 200 200 200, false", "closed, 401 401 401, true"})
  void statusPageTellsTheAgentOfA401(String kind, String answers, boolean told) throws IOException {
    // When
    String output =
        run(
            "servers %1$s %1$s %1$s; load_balancer; await '%2$s'; get 9441 /status"
                .formatted(kind, state("1 2 3", answers, answers, "-", 200)));

    // Then
    assertThat(output).contains("\"backendsUp\":3");
    assertThat(HttpResponses.hasUnusualCheck(output)).isEqualTo(told);
  }

  /**
   * With a server that is up, the virtual IP answers, the pod is ready and its own check passes.
   */
  private static String state(String up, String checks, String agent, String to, int route) {
    return "up: %s | checks: %s | agent: %s | header to: %s | route: %d | served: %s"
        .formatted(up, checks, agent, to, route, up.equals("-") ? "503 503" : "200 200 true");
  }
}
