package dev.mainstay.operator.runtime.api;

import static dev.mainstay.operator.testing.Addresses.ips;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.mainstay.operator.kube.KubeJson;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.runtime.config.Settings;
import dev.mainstay.operator.training.StandInCluster;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
@Isolated("sets system properties that every client reads")
class ApiServersTest {
  /** The stand-in listens on 127.0.0.1 only. */
  @Test
  void unusableAddressIsSkipped(@TempDir Path folder) throws Exception {
    assertThat(connected(folder, "localhost", ips("::1", "127.0.0.1"), Set.of()))
        .contains("127.0.0.1");
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # OWN NODE,        OTHER NODE,        ORDER
          192.0.2.2,         192.0.2.1,         192.0.2.2 192.0.2.1
          192.0.2.2 fd00::2, 192.0.2.1 fd00::1, 192.0.2.2 192.0.2.1 fd00::2 fd00::1
          fd00::2 192.0.2.2, 192.0.2.1 fd00::1, fd00::2 fd00::1 192.0.2.2 192.0.2.1
          """)
  void primaryFamilyIsTriedFirst(String own, String other, String order) {
    assertThat(ApiServers.inOrder(List.of(ips(own.split(" ", -1)), ips(other.split(" ", -1)))))
        .isEqualTo(ips(order.split(" ", -1)));
  }

  /** The Service leads to the stand-in, and may lead to any server. */
  @ParameterizedTest(name = "without {0}")
  @CsvSource(
      textBlock =
          """
          # NODE,    EXCLUDED,  CONNECTED
          127.0.0.1, ::1,       127.0.0.1
          127.0.0.1, 127.0.0.1,
          ::1,       ::1,
          ::1,       ,          127.0.0.1
          """)
  void serverOfAnotherClusterIsNotUsed(
      IpAddress node, IpAddress excluded, String connected, @TempDir Path folder) throws Exception {
    assertThat(
            connected(
                folder, "127.0.0.1", List.of(node), excluded == null ? Set.of() : Set.of(excluded)))
        .isEqualTo(Optional.ofNullable(connected));
  }

  @Test
  void sessionLeavesTheServiceAsSoonAsANodeIsReady(@TempDir Path folder) throws Exception {
    try (var cluster = new StandInCluster(folder)) {
      // Given
      var nodes = new AtomicReference<>(ips("::1"));
      ApiServers servers = servers(cluster, "127.0.0.1", nodes::get, Set.of());
      KubernetesClient client = servers.connect().orElseThrow();
      client.close();
      String server = client.getMasterUrl().toString();
      try (var search = new DirectServerSearch(servers, server, Duration.ofMillis(1))) {
        assertThat(servers.anyNodeReady()).isFalse();
        assertThat(search.found()).isFalse();

        // When
        nodes.set(ips("127.0.0.1"));

        // Then
        await().atMost(Duration.ofSeconds(30)).until(search::found);
      }
    }
  }

  /** While the API is down, a replica tries several new clients a second. */
  @Test
  void closedClientEndsWithoutTheGarbageCollector(@TempDir Path folder) throws Exception {
    try (var cluster = new StandInCluster(folder)) {
      // Given
      KubernetesClient client =
          servers(cluster, "127.0.0.1", List::of, Set.of()).connect().orElseThrow();
      var jdk = (HttpClient) assertThat(client.getHttpClient()).extracting("httpClient").actual();

      // When
      client.close();

      // Then
      assertThat(jdk.awaitTermination(Duration.ofSeconds(30))).isTrue();
    }
  }

  @Test
  void clientPrefersChaCha20AndStillOffersAes(@TempDir Path folder) throws Exception {
    try (var cluster = new StandInCluster(folder);
        var client = servers(cluster, "127.0.0.1", List::of, Set.of()).connect().orElseThrow()) {
      var jdk = (HttpClient) assertThat(client.getHttpClient()).extracting("httpClient").actual();

      assertThat(jdk.sslParameters().getCipherSuites())
          .startsWith("TLS_CHACHA20_POLY1305_SHA256")
          .contains("TLS_AES_128_GCM_SHA256", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256");
      assertThat(jdk.sslParameters().getProtocols()).containsExactly("TLSv1.3", "TLSv1.2");
    }
  }

  /** Otherwise every session would end after a few seconds. */
  @ParameterizedTest
  @CsvSource({"127.0.0.1, https://127.0.0.1:443/", "::1, https://[::1]:443/"})
  void urlOfANodesClientIsNotTheService(IpAddress node, String url) {
    var servers =
        new ApiServers(
            Config.empty(),
            () -> List.of(node),
            Set::of,
            443,
            Thread::startVirtualThread,
            new KubeJson());

    try (KubernetesClient client = servers.client(url)) {
      assertThat(servers.isService(client.getMasterUrl().toString())).isFalse();
    }
  }

  /** Fabric8 reads these properties in the same place as HTTPS_PROXY, ALL_PROXY and NO_PROXY. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # PROPERTY  | PROXY                | EXCEPTIONS
          https.proxy | http://127.0.0.1:1   | localhost,*.example.com
          https.proxy | http://127.0.0.1:1   | localhost
          https.proxy | http://127.0.0.1     | localhost
          all.proxy   | socks5://127.0.0.1:1 | localhost
          """)
  void clientHasNoProxy(String property, String proxy, String exceptions) {
    // Given
    Map<String, String> properties =
        Map.of(
            property,
            proxy,
            "no.proxy",
            exceptions,
            Config.KUBERNETES_AUTH_TRYKUBECONFIG_SYSTEM_PROPERTY,
            "false",
            Config.KUBERNETES_AUTH_TRYSERVICEACCOUNT_SYSTEM_PROPERTY,
            "false");
    properties.forEach(System::setProperty);

    // When
    try (KubernetesClient client =
        new ApiServers(
                Config.autoConfigure(null),
                List::of,
                Set::of,
                1,
                Thread::startVirtualThread,
                new KubeJson())
            .client("https://127.0.0.1:1/")) {
      // Then: without any selector, the JDK's client would use the proxy of the JVM
      assertThat(client.getHttpClient())
          .extracting("httpClient")
          .isInstanceOfSatisfying(
              HttpClient.class,
              jdk -> assertThat(jdk.proxy()).contains(HttpClient.Builder.NO_PROXY));
    } finally {
      properties.keySet().forEach(System::clearProperty);
    }
  }

  private static Optional<String> connected(
      Path folder, String service, List<IpAddress> nodes, Set<IpAddress> excluded)
      throws Exception {
    try (var cluster = new StandInCluster(folder)) {
      Optional<KubernetesClient> client =
          servers(cluster, service, () -> nodes, excluded).connect();
      client.ifPresent(KubernetesClient::close);
      return client.map(open -> open.getMasterUrl().getHost());
    }
  }

  private static ApiServers servers(
      StandInCluster cluster,
      String service,
      Supplier<List<IpAddress>> nodes,
      Set<IpAddress> excluded) {
    Map<String, String> env = cluster.environment();
    int port = Settings.from(env).apiPort();
    Config base =
        new ConfigBuilder(Config.empty())
            .withMasterUrl("https://" + service + ":" + port)
            .withCaCertFile(env.get("KUBERNETES_CERTS_CA_FILE"))
            .build();
    return new ApiServers(
        base, nodes, () -> excluded, port, Thread::startVirtualThread, new KubeJson());
  }
}
