package dev.mainstay.e2e.clients;

import dev.mainstay.e2e.clients.Writes.Write;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Changes a ConfigMap at a fixed pace, or several in turn. It does not wait for earlier requests,
 * so their timeouts are not part of a gap.
 */
public final class Writer extends Client {
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
  private final Queue<CompletableFuture<Write>> writes = new ConcurrentLinkedQueue<>();
  private final AtomicInteger turns = new AtomicInteger();

  Writer(Api api, String configMap, Duration pace) {
    this(api, List.of(configMap), pace, Api.TIMEOUT);
  }

  Writer(Api api, List<String> configMaps, Duration pace, Duration timeout) {
    var _ =
        timer.scheduleWithFixedDelay(
            () -> write(api, configMaps, timeout), 0, pace.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void write(Api api, List<String> configMaps, Duration timeout) {
    String configMap = configMaps.get(turns.getAndIncrement() % configMaps.size());
    Instant sent = Instant.now();
    String change = "{\"data\":{\"value\":\"%d\"}}".formatted(System.nanoTime());
    writes.add(
        api.send("PATCH", Api.NAMESPACE + "configmaps/" + configMap, change, timeout)
            .thenApply(this::answered)
            // The request's own timeout ends with the head of the answer.
            .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
            .exceptionally(Throwable::toString)
            .thenApply(failure -> new Write(configMaps.getFirst(), sent, Instant.now(), failure)));
  }

  /** Returns the failure, or an empty text. */
  private String answered(HttpResponse<String> answer) {
    if (answer.statusCode() != 200) {
      return answer.statusCode() + " " + answer.body().strip();
    }
    succeeded();
    return "";
  }

  /** Returns all writes so far. Each completes normally within the timeout. */
  List<CompletableFuture<Write>> writes() {
    return List.copyOf(writes);
  }

  @Override
  void stop() {
    timer.shutdownNow();
  }
}
