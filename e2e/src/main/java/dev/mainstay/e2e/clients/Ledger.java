package dev.mainstay.e2e.clients;

import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import io.fabric8.kubernetes.api.model.ConfigMapList;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * Writes numbered entries through client-go, on each {@link Route}, and remembers those that were
 * acknowledged. Unlike in {@link WriteLoad}, no write replaces an earlier one, so a loss stays
 * visible.
 */
public final class Ledger {
  private static final String CONFIG_MAPS = Api.NAMESPACE + "configmaps";
  private static final Duration PACE = Duration.ofMillis(300);

  /** Entries of one ConfigMap. etcd stores all of them again with each write. */
  private static final int PAGE = 100;

  private final KubeadmCluster cluster;
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final Map<Route, Instant> lastSuccess = new ConcurrentHashMap<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());

  /** Writes until this process ends. {@code node} must keep running. */
  public Ledger(KubeadmCluster cluster, LabNode node, String virtualIp, int port) {
    this.cluster = cluster;
    var clients = RealClients.on(cluster, node, virtualIp, port, cluster.liveControlPlaneNode());
    for (Route route : Route.values()) {
      Api api = clients.connect(route).client().api();
      var next = new AtomicInteger();
      var _ =
          timer.scheduleWithFixedDelay(
              () -> write(api, route, next.getAndIncrement()),
              0,
              PACE.toMillis(),
              TimeUnit.MILLISECONDS);
    }
  }

  private void write(Api api, Route route, int number) {
    String page = "ledger-" + route.name().toLowerCase(Locale.ROOT) + "-" + number / PAGE;
    String entry = route + "-" + number;
    String json =
        """
        {"metadata": {"name": "%s", "labels": {"ledger": "page"}}, "data": {"%s": "written"}}
        """
            .formatted(page, entry);
    var _ =
        api.send("PATCH", CONFIG_MAPS + "/" + page, json)
            .thenCompose(
                answer ->
                    answer.statusCode() == 404
                        ? api.send("POST", CONFIG_MAPS, json)
                        : CompletableFuture.completedFuture(answer))
            .thenAccept(
                answer -> {
                  if (answer.statusCode() == 200 || answer.statusCode() == 201) {
                    acknowledged.add(entry);
                    lastSuccess.put(route, Instant.now());
                  }
                });
  }

  public Set<String> acknowledged() {
    return Set.copyOf(acknowledged);
  }

  /** Whether a write on this route was acknowledged in the last five seconds. */
  public boolean works(Route route) {
    return lastSuccess.getOrDefault(route, Instant.MIN).isAfter(Instant.now().minus(Api.TIMEOUT));
  }

  /** Returns the entries that the API server of this node has. */
  public Set<String> storedOn(LabNode node) {
    try (Api api = Api.direct(cluster, node)) {
      return Serialization.unmarshal(
              api.get(CONFIG_MAPS + "?labelSelector=ledger"), ConfigMapList.class)
          .getItems()
          .stream()
          .flatMap(page -> page.getData().keySet().stream())
          .collect(Collectors.toSet());
    }
  }
}
