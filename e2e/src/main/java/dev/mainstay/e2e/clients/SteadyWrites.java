package dev.mainstay.e2e.clients;

import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Changes a ConfigMap ten times a second, and counts the requests that fail. */
public final class SteadyWrites implements AutoCloseable {
  private final Api api;
  private final Writer writer;

  /** Writes through the API server of this node. */
  public SteadyWrites(KubeadmCluster cluster, LabNode node) {
    api = Api.direct(cluster, node);
    api.create("configmaps", "{\"metadata\":{\"name\":\"steady\"}}");
    writer = new Writer(api, "steady", Duration.ofMillis(100));
  }

  /** Such as "0 of 300". */
  public String failures() {
    return new Writes(writer.writes().stream().map(CompletableFuture::join).toList()).failures();
  }

  @Override
  public void close() {
    writer.stop();
    api.close();
  }
}
