package dev.mainstay.e2e.clients;

import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Changes a ConfigMap ten times a second, and counts the requests that fail. */
public final class SteadyWrites implements AutoCloseable {
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
  private final AtomicInteger ended = new AtomicInteger();
  private final AtomicInteger failed = new AtomicInteger();
  private final Api api;

  /** Writes through the API server of this node. */
  public SteadyWrites(KubeadmCluster cluster, LabNode node) {
    api = Api.direct(cluster, node);
    api.create("configmaps", "{\"metadata\":{\"name\":\"steady\"}}");
    var _ = timer.scheduleAtFixedRate(this::write, 0, 100, TimeUnit.MILLISECONDS);
  }

  private void write() {
    var _ =
        api.send(
                "PATCH",
                Api.NAMESPACE + "configmaps/steady",
                "{\"data\":{\"value\":\"%d\"}}".formatted(System.nanoTime()))
            .whenComplete(
                (answer, _) -> {
                  failed.addAndGet(answer != null && answer.statusCode() == 200 ? 0 : 1);
                  ended.incrementAndGet();
                });
  }

  /** Such as "0 of 300". */
  public String failures() {
    return failed.get() + " of " + ended.get();
  }

  @Override
  public void close() {
    timer.shutdownNow();
    api.close();
  }
}
