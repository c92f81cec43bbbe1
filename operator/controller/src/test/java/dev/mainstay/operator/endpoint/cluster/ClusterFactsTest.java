package dev.mainstay.operator.endpoint.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.mainstay.operator.protocol.net.IpPrefix;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses an HTTP server that answers like an API server. */
class ClusterFactsTest {
  private static final String SLICES =
      "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices";
  private static final String RANGES = "/apis/networking.k8s.io/v1/servicecidrs";
  private static final String SERVICE = "/api/v1/namespaces/default/services/kubernetes";

  /** Kubernetes 1.31 and 1.32 serve ServiceCIDRs only if that is enabled. */
  @ParameterizedTest(name = "ServiceCIDRs are served: {0}")
  @CsvSource({"true, 10.96.0.0/16", "false, 10.96.0.1/32"})
  void serviceAddressOfApiServerIsKnownWithoutServiceCidrs(boolean served, IpPrefix range)
      throws IOException {
    // Given
    String ranges = "{\"items\":[{\"spec\":{\"cidrs\":[\"10.96.0.0/16\"]}}]}";
    Map<String, String> answers =
        Map.of(
            SLICES,
            "{\"items\":[{\"ports\":[{\"port\":6443}]}]}",
            SERVICE,
            "{\"kind\":\"Service\",\"apiVersion\":\"v1\",\"spec\":{\"clusterIPs\":[\"10.96.0.1\"]}}",
            served ? RANGES : "/not-served",
            ranges);
    HttpServer server = server(answers);

    // When
    ClusterFacts.Facts facts;
    try (var client = client(server)) {
      facts = new ClusterFacts(client, () -> 0).now(Optional::empty);
    } finally {
      server.stop(0);
    }

    // Then
    assertThat(facts.apiPort()).isEqualTo(6443);
    assertThat(facts.serviceRanges()).containsExactly(range);
  }

  /**
   * The time is monotonic. With the system clock, a clock that was set back would stop the reads.
   */
  @Test
  void factsAreReadAgainAfterFiveMinutes() throws IOException {
    // Given
    Map<String, String> answers = new ConcurrentHashMap<>();
    answers.put(RANGES, "{\"items\":[]}");
    HttpServer server = server(answers);
    var nanos = new AtomicLong(Long.MAX_VALUE);

    try (var client = client(server)) {
      var facts = new ClusterFacts(client, nanos::get);
      List<Integer> ports = new ArrayList<>();

      // When
      for (int seconds : new int[] {0, 299, 2}) {
        nanos.addAndGet(Duration.ofSeconds(seconds).toNanos()); // overflows, as it may
        answers.put(
            SLICES, "{\"items\":[{\"ports\":[{\"port\":%d}]}]}".formatted(6443 + ports.size()));
        ports.add(facts.now(Optional::empty).apiPort());
      }

      // Then
      assertThat(ports).containsExactly(6443, 6443, 6445);
    } finally {
      server.stop(0);
    }
  }

  private static HttpServer server(Map<String, String> answers) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> answer(exchange, answers));
    server.start();
    return server;
  }

  private static KubernetesClient client(HttpServer server) {
    var config =
        new ConfigBuilder()
            .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
            .withRequestRetryBackoffLimit(0)
            .build();
    return new KubernetesClientBuilder().withConfig(config).build();
  }

  private static void answer(HttpExchange exchange, Map<String, String> answers)
      throws IOException {
    String answer = answers.get(exchange.getRequestURI().getPath());
    byte[] body = (answer == null ? "{\"kind\":\"Status\",\"code\":404}" : answer).getBytes(UTF_8);
    exchange.getResponseHeaders().add("Content-Type", "application/json");
    exchange.sendResponseHeaders(answer == null ? 404 : 200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }
}
