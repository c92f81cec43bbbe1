package dev.mainstay.operator.training;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.mainstay.operator.etcd.client.FakeEtcd;
import dev.mainstay.operator.etcd.client.FakeMetricsPort;
import dev.mainstay.operator.etcd.client.TestTls;
import dev.mainstay.operator.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Simulates the parts of a cluster that one operator replica on cp-1 needs to become leader, roll
 * out an endpoint and watch etcd. Everything runs in this process, on loopback addresses.
 */
public final class StandInCluster implements AutoCloseable {
  private final Path folder;
  private final ObjectStore objects = new ObjectStore();
  private final StandInApiServer api;
  private final FakeEtcd etcd;
  private final FakeMetricsPort etcdMetrics;
  private final StandInHealthPort components = new StandInHealthPort();
  private final StandInNodes nodes;
  private final int httpPort;

  /** {@code folder}: where the operator's files are written: state, certificates, token. */
  public StandInCluster(Path folder)
      throws IOException, GeneralSecurityException, InterruptedException {
    this(folder, 3);
  }

  /** {@code count}: number of nodes, each with an etcd member. */
  StandInCluster(Path folder, int count)
      throws IOException, GeneralSecurityException, InterruptedException {
    this.folder = folder;
    api = new StandInApiServer(objects, TestTls.server());
    etcd = FakeEtcd.of(Collections.nCopies(count, FakeEtcd.Mode.UP).toArray(FakeEtcd.Mode[]::new));
    etcdMetrics = new FakeMetricsPort(count);
    nodes = new StandInNodes(objects, count, api.port(), etcd.port());
    TestTls.place(Files.createDirectories(folder.resolve("etcd")), "ca", "client", "client");
    Files.writeString(folder.resolve("etcd/..layout"), "KUBEADM");
    Files.writeString(folder.resolve("token"), "none");
    httpPort = FreePorts.next();
  }

  /** Objects of the API server. A test may change them as a user or a controller would. */
  public ObjectStore objects() {
    return objects;
  }

  /**
   * Makes the API server refuse the next requests of a kind.
   *
   * @param method such as PATCH
   * @param resources plural name, such as configmaps
   * @param status of the answers, such as 409
   */
  public Refusal refuse(int times, String method, String resources, int status) {
    var refusal = new Refusal(method, resources, status, times);
    api.refuse(refusal);
    return refusal;
  }

  /** Changes each report of an agent before it is sent. */
  public void editReports(Consumer<ObjectNode> change) {
    nodes.editReports(change);
  }

  public FakeEtcd etcd() {
    return etcd;
  }

  public int httpPort() {
    return httpPort;
  }

  /** Environment variables that the chart's DaemonSet and the kubelet would set. */
  public Map<String, String> environment() {
    return Map.ofEntries(
        Map.entry("POD_NAME", "mainstay-operator-1"),
        Map.entry("POD_NAMESPACE", StandInNodes.NAMESPACE),
        Map.entry("NODE_NAME", "cp-1"),
        Map.entry("HOST_IP", "127.0.0.1"),
        Map.entry("MAINSTAY_DATAPLANE_IMAGE", "mainstay/dataplane:dev"),
        Map.entry("MAINSTAY_KUBE_VIP_IMAGE", "kube-vip:v1.2.1"),
        Map.entry("MAINSTAY_HTTP_PORT", String.valueOf(httpPort)),
        Map.entry("MAINSTAY_API_PORT", String.valueOf(api.port())),
        Map.entry("MAINSTAY_STATE_DIR", folder.resolve("state").toString()),
        Map.entry("MAINSTAY_ETCD_CERT_DIR", folder.resolve("etcd").toString()),
        Map.entry("MAINSTAY_ETCD_METRICS_PORT", String.valueOf(etcdMetrics.port())),
        Map.entry("MAINSTAY_SCHEDULER_PORT", components.port()),
        Map.entry("MAINSTAY_CONTROLLER_MANAGER_PORT", components.port()),
        Map.entry("KUBERNETES_AUTH_TRYKUBECONFIG", "false"), // it would name a real cluster
        Map.entry("KUBERNETES_SERVICE_HOST", "127.0.0.1"),
        Map.entry("KUBERNETES_SERVICE_PORT", String.valueOf(api.port())),
        Map.entry("KUBERNETES_CERTS_CA_FILE", folder.resolve("etcd/ca.crt").toString()),
        Map.entry("KUBERNETES_AUTH_SERVICEACCOUNT_TOKEN", folder.resolve("token").toString()));
  }

  /** Work that the operator has not completed yet; empty if everything is done. */
  Optional<String> missing() {
    String ready = condition(StandInNodes.ENDPOINTS, "Ready");
    String tolerant = condition(StandInNodes.TOPOLOGIES, "FaultTolerant");
    return ready.startsWith("True") && tolerant.startsWith("True")
        ? Optional.empty()
        : Optional.of(
            "ControlPlaneEndpoint main: Ready is %s; EtcdTopology main: FaultTolerant is %s"
                .formatted(ready, tolerant));
  }

  private String condition(String collection, String type) {
    ObjectNode object = objects.get(collection, "main").orElseThrow();
    for (JsonNode condition : object.at("/status/conditions")) {
      if (condition.path("type").asText().equals(type)) {
        return condition.path("status").asText() + ", " + condition.path("message").asText();
      }
    }
    return "not written";
  }

  @Override
  public void close() throws IOException, InterruptedException {
    api.close();
    nodes.close();
    etcd.close();
    etcdMetrics.close();
    components.close();
  }
}
