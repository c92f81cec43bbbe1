package dev.mainstay.operator.agent.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the agent reads from the answers of a load balancer. */
class HttpResponsesTest {
  private static final String OK = "HTTP/1.1 200 OK\r\ncontent-type: application/json\r\n\r\n";
  private static final LoadBalancer SILENT =
      new LoadBalancer(false, 0, "", null, Map.of(), List.of());

  @Test
  void readsStateOfLoadBalancer() {
    // Given
    String status =
        """
        {"twin":"a","backendsUp":2,"backends":[{"name":"cp-1","up":true},\
        {"name":"cp-2.example","up":false}],"passes":true,"configHash":"0123456789"}
        """;
    String checks =
        OK
            + """
            haproxy_server_check_code{proxy="apiservers",server="cp-1"} 200
            haproxy_server_check_code{proxy="apiservers",server="cp-2.example"} 401
            haproxy_server_check_code{proxy="apiservers",server="cp-3"} 0
            haproxy_server_check_code{proxy="itself",server="api"} 503
            """;

    // Then
    assertThat(HttpResponses.loadBalancer(Optional.of(status), checks))
        .isEqualTo(
            new LoadBalancer(
                true, 2, "0123456789", true, Map.of("cp-2.example", 401), List.of("cp-2.example")));
  }

  /** A load balancer with an older configuration makes no request to itself. */
  @Test
  void missingFieldsAreNoProblem() {
    assertThat(HttpResponses.loadBalancer(Optional.of("{\"backendsUp\":3}"), ""))
        .isEqualTo(new LoadBalancer(true, 3, "", null, Map.of(), List.of()));
  }

  @Test
  void drainedServerCountsAsUp() {
    String status = "{\"backendsUp\":0,\"backends\":[{\"name\":\"cp-1\",\"up\":true}]}";

    assertThat(HttpResponses.loadBalancer(Optional.of(status), "").backendsUp()).isEqualTo(1);
  }

  @Test
  void loadBalancerWithoutAnswerDoesNotWork() {
    assertThat(HttpResponses.loadBalancer(Optional.empty(), OK)).isEqualTo(SILENT);
  }

  @Test
  void textOfAnotherProgramIsNotTakenOver() {
    // Given
    String hostile = "{\"configHash\":\"<b>\",\"backendsUp\":-1,{\"name\":\"\\n\",\"up\":false}";

    // Then
    assertThat(HttpResponses.loadBalancer(Optional.of(hostile), OK + hostile))
        .isEqualTo(new LoadBalancer(true, 0, "", null, Map.of(), List.of()));
  }

  @ParameterizedTest(name = "{0} up, another answers {1}: {2}")
  @CsvSource({"1, 500, true", "0, 403, true", "0, 500, false"})
  void routeNeedsServerThatIsUpOrOnlyForbidsTheCheck(int up, int code, boolean allowed) {
    var state = new LoadBalancer(true, up, "", true, Map.of("cp-2", code), List.of("cp-2"));

    assertThat(HttpResponses.allowsRoute(state)).isEqualTo(allowed);
  }
}
