package dev.mainstay.e2e.clients;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.mainstay.e2e.lab.Family;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/** Sends requests to the Kubernetes API from this process. It never repeats one by itself. */
final class Api implements AutoCloseable {
  static final String NAMESPACE = "/api/v1/namespaces/default/";
  static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Duration RETRY = Duration.ofMillis(200);

  private final HttpClient http;
  private final String server;

  private Api(HttpClient.Builder http, String server) {
    this.http = http.proxy(HttpClient.Builder.NO_PROXY).build();
    this.server = server;
  }

  /** Connects as cluster-admin to the API server of one node, without the virtual IP. */
  static Api direct(KubeadmCluster cluster, LabNode node) {
    return new Api(HttpClient.newBuilder().sslContext(cluster.adminTls()), cluster.apiServer(node));
  }

  /** Connects to a {@code kubectl proxy}. */
  static Api proxy(LabNode node, int port) {
    return new Api(
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1),
        "http://" + Family.hostPort(node.address(), port));
  }

  /** Sends a request. The result fails if there is no answer within five seconds. */
  CompletableFuture<HttpResponse<String>> send(String method, String path, String json) {
    return send(method, path, json, TIMEOUT);
  }

  CompletableFuture<HttpResponse<String>> send(
      String method, String path, String json, Duration timeout) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(server + path))
            .method(
                method, json.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(json))
            .header(
                "Content-Type",
                method.equals("PATCH") ? "application/merge-patch+json" : "application/json")
            .timeout(timeout)
            .build();
    return http.sendAsync(request, BodyHandlers.ofString());
  }

  /** Returns the body of the answer. Tries again for a minute while the request fails. */
  String get(String path) {
    return Waiting.untilSeen(
        server + path + " answers",
        LIMIT,
        Duration.ofMillis(50),
        () ->
            send("GET", path, "")
                .handle(
                    (answer, _) ->
                        answer != null && answer.statusCode() == 200 ? answer.body() : "")
                .join(),
        body -> !body.isEmpty());
  }

  /**
   * Creates an object unless it exists. A new attempt does not wait for the earlier ones, because a
   * write that went to a dead leader of etcd fails only after seven seconds.
   */
  void create(String resource, String json) {
    var exists = new CompletableFuture<Boolean>();
    var refusal = new AtomicReference<>("no answer");
    long end = System.nanoTime() + LIMIT.toNanos();
    do {
      if (System.nanoTime() > end) {
        throw new LabException("%s did not create %s: %s".formatted(server, json, refusal.get()));
      }
      var _ =
          send("POST", NAMESPACE + resource, json)
              .whenComplete(
                  (answer, failure) -> {
                    if (answer == null) {
                      refusal.set(String.valueOf(failure));
                    } else if (answer.statusCode() == 201 || answer.statusCode() == 409) {
                      exists.complete(true);
                    } else {
                      refusal.set(answer.body());
                    }
                  });
    } while (!exists.copy().completeOnTimeout(false, RETRY.toMillis(), MILLISECONDS).join());
  }

  /** Deletes an object at once, if the API answers. What is left disturbs no later client. */
  void delete(String resource, String name) {
    var _ =
        send("DELETE", NAMESPACE + resource + "/" + name + "?gracePeriodSeconds=0", "")
            .handle((_, _) -> true)
            .join();
  }

  /** Opens a request whose answer does not end, such as a watch. */
  HttpResponse<InputStream> stream(String path) throws IOException, InterruptedException {
    return http.send(
        HttpRequest.newBuilder(URI.create(server + path)).build(), BodyHandlers.ofInputStream());
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
