package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.testing.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * HAProxy's runtime sockets and its statistics page can change its state. So no host on the network
 * may reach one, and no ordinary user of the node.
 */
class RuntimeSocketTest {
  private static final String REQUESTS =
      DataPlaneImage.CA
          + """
          haproxy -db -n 100 -f /check/haproxy.cfg 2>/dev/null >&2 &
          for request in "GET /healthz" "GET /admin" "POST /admin" "GET /admin;csv" "GET /admin/"; do
            for i in {1..100}; do exec 3<>/dev/tcp/127.0.0.1/9441 && break; sleep 0.1; done 2>/dev/null
            printf "%s HTTP/1.0\\r\\n\\r\\n" "$request" >&3
            read -r _ status _ <&3
            echo "$request $status"
          done
          """;

  @Test
  void loadBalancersHaveOnlyAPrivateRuntimeSocketAndOneStatisticsPage() throws IOException {
    assertThat(lines(line -> line.contains(" stats ")))
        .containsOnly(
            "global: stats socket \"unix@/dev/shm/mainstay-runtime-${MAINSTAY_HEALTH_PORT}\" mode 600 level admin",
            "backend admin: stats uri /admin",
            "backend admin: stats admin if TRUE");
  }

  @Test
  void onlyTheHealthPortOnLoopbackLeadsToTheStatisticsPage() throws IOException {
    assertThat(lines(line -> line.contains("_backend admin")))
        .containsOnly("frontend health: default_backend admin");
    assertThat(lines(line -> line.startsWith("frontend health: bind ")))
        .isNotEmpty()
        .allMatch(line -> line.startsWith("frontend health: bind \"127.0.0.1:"));
  }

  @Test
  @Tag("daemons")
  void statisticsPageRefusesAnUnprivilegedPort(@TempDir Path directory) throws IOException {
    // Given
    DataPlaneImage.assumeThere();
    Files.copy(
        Path.of("../golden/haproxy/three-nodes/haproxy.cfg"), directory.resolve("haproxy.cfg"));

    // When
    String answers = DataPlaneImage.check(directory, REQUESTS).output();

    // Then
    assertThat(answers.lines())
        .containsSequence(
            "GET /healthz 200",
            "GET /admin 404",
            "POST /admin 404",
            "GET /admin;csv 404",
            "GET /admin/ 404");
  }

  /** Returns the matching lines of all golden configurations, as "section: line". */
  private static List<String> lines(Predicate<String> wanted) throws IOException {
    List<String> found = new ArrayList<>();
    for (var file : Golden.files("haproxy").toList()) {
      String section = "";
      for (String line : Files.readAllLines(file)) {
        if (line.startsWith(" ")) {
          found.add(section + ": " + line.strip());
        } else {
          section = line;
        }
      }
    }
    return found.stream().filter(wanted).toList();
  }
}
