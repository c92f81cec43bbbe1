package dev.mainstay.operator.training;

import dev.mainstay.operator.etcd.client.TestTls;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;

/** A simulated API server on a free port, without objects and without a cluster. */
public final class StandInApi implements AutoCloseable {
  private final Path folder;
  private final StandInApiServer server;

  /** {@code folder}: where the certificates are written. */
  public StandInApi(Path folder) throws IOException, GeneralSecurityException {
    this.folder = folder;
    TestTls.place(folder, "ca", "client", "client");
    server = new StandInApiServer(new ObjectStore(), TestTls.server());
  }

  /** A new client; the caller closes it. */
  public KubernetesClient client() {
    Config config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl("https://127.0.0.1:" + server.port())
            .withCaCertFile(folder.resolve("ca.crt").toString())
            .build();
    return new KubernetesClientBuilder().withConfig(config).build();
  }

  /** Such requests get the status 403, until the result is closed. */
  public Refusal forbid(String method, String resources) {
    return refuse(method, resources, 403);
  }

  /** The same with another status. */
  public Refusal refuse(String method, String resources, int status) {
    var refusal = new Refusal(method, resources, status, Integer.MAX_VALUE);
    server.refuse(refusal);
    return refusal;
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
