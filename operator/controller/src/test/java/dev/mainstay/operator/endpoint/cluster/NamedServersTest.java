package dev.mainstay.operator.endpoint.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import dev.mainstay.operator.endpoint.LocalServer;
import dev.mainstay.operator.endpoint.LocalServer.Page;
import dev.mainstay.operator.endpoint.facts.EndpointFacts.NamedServer;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Uses an HTTP server that answers like an API server. */
class NamedServersTest {
  private static final String KUBEADM_CONFIG =
      """
      {"kind": "ConfigMap", "apiVersion": "v1",
       "data": {"ClusterConfiguration": "controlPlaneEndpoint: 192.0.2.100:6443"}}
      """;

  @AutoClose private final LocalServer server = new LocalServer(0, "/", this::answer);
  @AutoClose private final KubernetesClient client = server.kubernetesClient();
  private volatile int status = 200;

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

  private Page answer(HttpExchange exchange) {
    boolean known = exchange.getRequestURI().getPath().endsWith("/kubeadm-config");
    int code = status == 200 && !known ? 404 : status;
    return new Page(
        code, code == 200 ? KUBEADM_CONFIG : "{\"kind\":\"Status\",\"code\":%d}".formatted(code));
  }
}
