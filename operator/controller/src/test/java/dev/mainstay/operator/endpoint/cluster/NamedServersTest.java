package dev.mainstay.operator.endpoint.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.mainstay.operator.endpoint.facts.Snapshot.NamedServer;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Uses an HTTP server that answers like an API server. */
class NamedServersTest {
  private static final String KUBEADM_CONFIG =
      """
      {"kind": "ConfigMap", "apiVersion": "v1",
       "data": {"ClusterConfiguration": "controlPlaneEndpoint: 192.0.2.100:6443"}}
      """;

  private HttpServer server;
  private KubernetesClient client;
  private volatile int status = 200;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    var config =
        new ConfigBuilder()
            .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
            .withRequestRetryBackoffLimit(0)
            .build();
    client = new KubernetesClientBuilder().withConfig(config).build();
  }

  @AfterEach
  void stop() {
    client.close();
    server.stop(0);
  }

  /** A removal would take the address away from a cluster that uses it. */
  @Test
  void failedFirstReadDoesNotMeanThatNoServerIsNamed() {
    // Given
    var servers = new NamedServers(client, () -> 0);
    status = 500;
    assertThatThrownBy(servers::now).isInstanceOf(KubernetesClientException.class);

    // When
    status = 200;

    // Then
    assertThat(servers.now())
        .containsExactly(new NamedServer(NamedServer.KUBEADM, "192.0.2.100:6443"));
  }

  /** Without the right to read them, the operator serves the endpoint all the same. */
  @Test
  void forbiddenConfigMapsNameNoServer() {
    // Given
    status = 403;

    // Then
    assertThat(new NamedServers(client, () -> 0).now()).isEmpty();
  }

  private void answer(HttpExchange exchange) throws IOException {
    boolean known = exchange.getRequestURI().getPath().endsWith("/kubeadm-config");
    int code = status == 200 && !known ? 404 : status;
    byte[] body =
        (code == 200 ? KUBEADM_CONFIG : "{\"kind\":\"Status\",\"code\":%d}".formatted(code))
            .getBytes(UTF_8);
    exchange.getResponseHeaders().add("Content-Type", "application/json");
    exchange.sendResponseHeaders(code, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }
}
