package dev.mainstay.operator.runtime.api;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.TokenAnswer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds an API server that works. It tries the one on this node first, then those on other nodes,
 * and at last the cluster's Service address, which may lead to a dead server for some seconds.
 *
 * @param nodeAddresses addresses of all nodes, this node's first
 * @param excluded addresses of the nodes whose API server has the data of another cluster
 * @param threads starts one virtual thread per task; the clients use them
 * @param json used by all clients, because it remembers much about the classes that it has read
 */
public record ApiServers(
    Config base,
    Supplier<List<IpAddress>> nodeAddresses,
    Supplier<Set<IpAddress>> excluded,
    int port,
    Executor threads,
    KubernetesSerialization json) {

  /**
   * An answer on the LAN takes milliseconds, but /readyz reads from etcd, which may take two
   * seconds.
   */
  static final Duration TIMEOUT = Duration.ofMillis(2500);

  private static final Pattern KEY_ID = Pattern.compile("\"kid\":\\s*\"([^\"]+)\"");

  /**
   * The addresses to try, from those of each node. A server's certificate usually has only the
   * node's primary address, so the family of the very first address comes first.
   */
  public static List<IpAddress> inOrder(Collection<List<IpAddress>> nodes) {
    List<IpAddress> all = nodes.stream().flatMap(List::stream).toList();
    return all.stream()
        .sorted(Comparator.comparing(address -> address.family() != all.getFirst().family()))
        .toList();
  }

  /** Returns a client of the first server that is ready. The caller closes it. */
  public Optional<KubernetesClient> connect() throws InterruptedException {
    return firstReady(Stream.concat(nodeUrls(), Stream.of(base.getMasterUrl())));
  }

  /** Whether {@link #connect} would now do without the Service. */
  boolean anyNodeReady() throws InterruptedException {
    Optional<KubernetesClient> client = firstReady(nodeUrls());
    client.ifPresent(KubernetesClient::close);
    return client.isPresent();
  }

  boolean isService(String server) {
    return nodeUrls().noneMatch(server::equals);
  }

  private Stream<String> nodeUrls() {
    return nodeAddresses.get().stream().map(this::url);
  }

  private Optional<KubernetesClient> firstReady(Stream<String> urls) throws InterruptedException {
    for (String url : urls.distinct().filter(server -> !isExcluded(server)).toList()) {
      KubernetesClient client = client(url);
      try {
        if (ready(client)) {
          return Optional.of(client);
        }
      } catch (InterruptedException e) {
        client.close();
        throw e;
      }
      client.close();
    }
    return Optional.empty();
  }

  /**
   * Whether a URL may lead to another cluster. A replica would find another Lease there, and become
   * a second leader. The Service may lead to any server.
   */
  public boolean isExcluded(String server) {
    Set<IpAddress> addresses = excluded.get();
    return !addresses.isEmpty()
        && nodeAddresses.get().stream()
            .filter(address -> !addresses.contains(address))
            .map(this::url)
            .noneMatch(server::equals);
  }

  private String url(IpAddress address) {
    return "https://" + address.withPort(port) + "/";
  }

  /** Whether the client's server answers and can read from etcd. */
  static boolean ready(KubernetesClient client) throws InterruptedException {
    return get(client, "readyz").filter(answer -> answer.code() == 200).isPresent();
  }

  /**
   * Asks for the public keys, which every service account may read by default. Empty if the server
   * is silent or fails.
   */
  public Optional<TokenAnswer> tryToken(IpAddress server) {
    try (KubernetesClient client = client(url(server))) {
      return get(client, "openid/v1/jwks")
          .filter(answer -> Set.of(200, 401, 403, 404).contains(answer.code()))
          .map(
              answer ->
                  new TokenAnswer(answer.code() != 401, keyIds(String.valueOf(answer.body()))));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private static Set<String> keyIds(String page) {
    return KEY_ID.matcher(page).results().map(id -> id.group(1)).collect(Collectors.toSet());
  }

  private static Optional<HttpResponse<String>> get(KubernetesClient client, String path)
      throws InterruptedException {
    HttpRequest request =
        client
            .getHttpClient()
            .newHttpRequestBuilder()
            .uri(client.getMasterUrl() + path)
            .timeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
            .build();
    var answer = client.getHttpClient().sendAsync(request, String.class);
    try {
      return Optional.of(answer.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
    } catch (ExecutionException | TimeoutException e) {
      answer.cancel(true);
      return Optional.empty();
    }
  }

  /**
   * Uses HTTP/1.1 with short timeouts. With HTTP/2 a dead connection would stay unnoticed, because
   * the JDK's client sends no pings. It uses no proxy, which would be one more thing that can fail.
   */
  public KubernetesClient client(String url) {
    return client(url, Duration.ofSeconds(5));
  }

  /** The same with another time limit for a request. */
  public KubernetesClient client(String url, Duration timeout) {
    Config config =
        new ConfigBuilder(base)
            .withMasterUrl(url)
            .withHttp2Disable(true)
            .withConnectionTimeout(2000)
            .withRequestTimeout(Math.toIntExact(timeout.toMillis()))
            .withRequestRetryBackoffLimit(2)
            .withWatchReconnectInterval(1000)
            .build();
    // After build(), which reads the variables again. Fabric8 throws on some usual values of them.
    config.setHttpProxy(null);
    config.setHttpsProxy(null);
    return new KubernetesClientBuilder()
        .withConfig(config)
        .withKubernetesSerialization(json)
        .withTaskExecutor(threads)
        .withHttpClientFactory(new ApiClientFactory(threads, config))
        .build();
  }
}
