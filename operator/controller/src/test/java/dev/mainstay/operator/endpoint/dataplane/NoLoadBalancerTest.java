package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Runs three real keepalived processes. The clients use the API servers' port. If no load balancer
 * works anywhere, a node whose API server answers has to hold the virtual IP.
 */
class NoLoadBalancerTest extends ImageTestBase {
  /** The answer of Go's TLS server to a request without TLS. */
  private static final String API_SERVER =
      """
      defaults
          mode http
          timeout client 2s
      frontend api
          bind *:6443
          http-request return status 400 content-type text/plain string "Client sent an HTTP request to an HTTPS server."
      """;

  /** Health port of a load balancer that works. */
  private static final String LOAD_BALANCER =
      """
      defaults
          mode http
          timeout client 2s
      frontend all
          bind 127.0.0.1:9441
          http-request return status 200 content-type text/plain string '{"backendsUp":3}'
      """;

  @Test
  void apiServerAnswersUntilOneLoadBalancerWorksAgain() throws IOException {
    // Given
    Files.writeString(directory.resolve("api.cfg"), API_SERVER);
    Files.writeString(directory.resolve("lb.cfg"), LOAD_BALANCER);

    // When
    List<String> lines =
        DataPlaneImage.nodes(
            directory,
            "port-of-the-api-servers",
            """
                REAL_CHECK=yes
                . /check/nodes.sh
                stop_load_balancer() {
                  for pid in $(ip netns pids $1); do
                    ! grep -q lb.cfg /proc/$pid/cmdline || kill $pid
                  done
                }
                for node in cp-1 cp-2 cp-3; do
                  on $node haproxy -db -f /check/api.cfg &
                  on $node haproxy -db -f /check/lb.cfg &
                done
                account
                start cp-1 cp-2 cp-3
                echo "no load balancer on cp-1"
                stop_load_balancer cp-1
                sleep 5
                echo "none anywhere"
                stop_load_balancer cp-2 && stop_load_balancer cp-3
                sleep 6
                has_it() { ip -n $1 addr show to 192.0.2.100 | grep -q inet; }
                back=cp-1
                ! has_it cp-1 || back=cp-2
                echo "one is back"
                on $back haproxy -db -f /check/lb.cfg &
                sleep 6
                ! has_it $back || echo "its node has the address"
                """);

    // Then
    assertThat(lines)
        .startsWith("cp-1 gets", "no load balancer on cp-1", "cp-1 loses", "cp-2 gets")
        .endsWith("its node has the address");
    List<String> nowhere =
        lines.subList(lines.indexOf("none anywhere"), lines.indexOf("one is back"));
    assertThat(nowhere).last().asString().endsWith(" gets");
  }
}
