package dev.mainstay.e2e.clients;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Changes a ConfigMap at a fixed pace. It does not wait for earlier requests, so their timeouts are
 * not part of a gap.
 */
public final class Writer extends Client {
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());

  Writer(Api api, String configMap, Duration pace) {
    var _ =
        timer.scheduleWithFixedDelay(
            () -> write(api, configMap), 0, pace.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void write(Api api, String configMap) {
    var _ =
        api.send(
                "PATCH",
                Api.NAMESPACE + "configmaps/" + configMap,
                "{\"data\":{\"value\":\"%d\"}}".formatted(System.nanoTime()))
            .thenAccept(
                answer -> {
                  if (answer.statusCode() == 200) {
                    succeeded();
                  }
                });
  }

  @Override
  void stop() {
    timer.shutdownNow();
  }
}
