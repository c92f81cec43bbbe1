package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * Runs the real HAProxy in a container whose limit of open files is too low for all connections.
 */
class FileLimitTest extends ImageTestBase {
  private static final String START =
      DataPlaneImage.CA
          + """
      mkdir -p /etc/mainstay/lb
      cp /check/haproxy.cfg /etc/mainstay/lb/
      ulimit -n "$FILES"
      timeout 2 haproxy -db -f /etc/mainstay/lb/haproxy.cfg
      echo "without the entrypoint: $?"
      timeout 10 lb-entrypoint.sh &
      bash -c '
        for i in {1..50}; do exec 3<>/dev/tcp/127.0.0.1/9441 && break; sleep 0.1; done 2>/dev/null
        printf "GET /metrics HTTP/1.0\\r\\n\\r\\n" >&3
        grep -a "^haproxy_process_max_connections\\|^haproxy_frontend_limit_sessions" <&3'
      kill %1
      wait
      """;

  /**
   * HAProxy needs two files for each connection and 200 for itself. It reserves 800 connections for
   * its own pages.
   */
  @Test
  void connectionLimitFitsTheLimitOfOpenFiles() throws IOException {
    assertThat(start(2000))
        .contains("Cannot raise FD limit to 17632, limit is 2000", "without the entrypoint: 1")
        .contains("8000 connections need 17800 open files, 2000 are allowed: taking 100")
        .contains("haproxy_process_max_connections 900")
        .contains("haproxy_frontend_limit_sessions{proxy=\"api\"} 100");
  }

  @Test
  void reserveForSmallClientsShrinksFirst() throws IOException {
    assertThat(start(18_000))
        .contains("taking 100 of 1000 connections")
        .contains("haproxy_frontend_limit_sessions{proxy=\"api\"} 8100")
        .doesNotContain("8000 connections need");
  }

  @Test
  void containerThatMayOpenTooFewFilesFailsAndSaysWhatItNeeds() throws IOException {
    assertThat(start(400))
        .contains("400 open files are too few for a load balancer: allow 17800")
        .doesNotContain("haproxy_process_max_connections");
  }

  private String start(int files) throws IOException {
    Files.copy(
        Path.of("../golden/haproxy/three-nodes/haproxy.cfg"), directory.resolve("haproxy.cfg"));
    return DataPlaneImage.check(directory, "FILES=" + files + "\n" + START).output();
  }
}
