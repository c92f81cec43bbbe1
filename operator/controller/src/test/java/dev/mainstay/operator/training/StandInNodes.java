package dev.mainstay.operator.training;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import dev.mainstay.operator.kube.Names;
import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.net.PortSlot;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Simulates up to eight nodes: cp-1 on 127.0.0.1, and so on. Every pod of a DaemonSet is ready at
 * once, and keepalived loads each configuration at once. cp-1 answers on the virtual IP, whichever
 * program moves it.
 */
final class StandInNodes implements AutoCloseable {
  static final String NAMESPACE = "mainstay-system";
  static final String VIRTUAL_IP = "127.0.0.9";
  static final String ENDPOINTS = "/apis/mainstay.dev/v1alpha1/controlplaneendpoints";
  static final String TOPOLOGIES = "/apis/mainstay.dev/v1alpha1/etcdtopologies";
  private static final String NAMESPACED = "/namespaces/" + NAMESPACE + "/";
  private static final String CONFIG_MAPS = "/api/v1" + NAMESPACED + "configmaps";
  private static final String DAEMON_SETS = "/apis/apps/v1" + NAMESPACED + "daemonsets";
  private static final String PODS = "/api/v1" + NAMESPACED + "pods";
  private static final String LEASES = "/apis/coordination.k8s.io/v1" + NAMESPACED + "leases";

  /** Of the provider KubeVip, for the only network. */
  private static final String KUBE_VIP = "mainstay-main-vip-0";

  private static final Duration SLOT_LIMIT = Duration.ofMinutes(2);

  private final ObjectStore objects;
  private final int count;
  private final List<StandInClientPort> clients;
  private final List<HttpServer> servers = new ArrayList<>();
  private final Set<Integer> configured = ConcurrentHashMap.newKeySet();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private volatile Consumer<ObjectNode> edit = report -> {};

  StandInNodes(ObjectStore objects, int count, int apiPort, int etcdPort)
      throws IOException, GeneralSecurityException, InterruptedException {
    this.objects = objects;
    this.count = count;
    objects.watch(this::onChange);
    objects.put(
        "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices",
        """
        {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice",
         "metadata": {"name": "kubernetes", "labels": {"kubernetes.io/service-name": "kubernetes"}},
         "addressType": "IPv4", "endpoints": [], "ports": [{"name": "https", "port": %d}]}"""
            .formatted(apiPort));
    objects.put(
        "/apis/networking.k8s.io/v1/servicecidrs",
        """
        {"apiVersion": "networking.k8s.io/v1", "kind": "ServiceCIDR", "metadata": {"name": "kubernetes"},
         "spec": {"cidrs": ["10.96.0.0/12"]}}""");
    for (int i = 1; i <= count; i++) {
      objects.put(
          "/api/v1/nodes",
          """
          {"apiVersion": "v1", "kind": "Node",
           "metadata": {"name": "cp-%1$d", "labels": {"node-role.kubernetes.io/control-plane": ""}},
           "spec": {"podCIDR": "10.244.%1$d.0/24", "podCIDRs": ["10.244.%1$d.0/24"]},
           "status": {"addresses": [{"type": "InternalIP", "address": "127.0.0.%1$d"}],
                      "conditions": [{"type": "Ready", "status": "True"}]}}"""
              .formatted(i));
      objects.put(
          PODS,
          """
          {"apiVersion": "v1", "kind": "Pod",
           "metadata": {"name": "mainstay-operator-%1$d", "namespace": "mainstay-system",
                        "labels": {"app.kubernetes.io/name": "mainstay", "mainstay.dev/component": "operator"}},
           "spec": {"nodeName": "cp-%1$d"}, "status": {"hostIP": "127.0.0.%1$d"}}"""
              .formatted(i));
    }
    // The second one is for tests that change spec.port.
    clients =
        List.of(new StandInClientPort(VIRTUAL_IP, 8443), new StandInClientPort(VIRTUAL_IP, 8444));
    int slot = serve();
    // The agents answer from the start, so the endpoint must already have their ports. A new
    // endpoint would not get these ports, because another program uses them.
    objects.put(
        CONFIG_MAPS,
        """
        {"apiVersion": "v1", "kind": "ConfigMap",
         "metadata": {"name": "mainstay-main-vip", "namespace": "mainstay-system",
                      "labels": {"app.kubernetes.io/name": "mainstay", "mainstay.dev/endpoint": "main"},
                      "annotations": {"mainstay.dev/allocation":
                          "{\\"slot\\":%d,\\"instances\\":{\\"127.0.0.9\\":{\\"routerId\\":51,\\"seats\\":{}}}}"}}}"""
            .formatted(slot));
    objects.put(
        ENDPOINTS,
        """
        {"apiVersion": "mainstay.dev/v1alpha1", "kind": "ControlPlaneEndpoint", "metadata": {"name": "main"},
         "spec": {"virtualIPs": [{"address": "127.0.0.9"}], "port": 8443},
         "status": {"observedGeneration": -1}}""");
    objects.put(
        TOPOLOGIES,
        """
        {"apiVersion": "mainstay.dev/v1alpha1", "kind": "EtcdTopology", "metadata": {"name": "main"},
         "spec": {"topology": "Stacked", "stacked": {"clientPort": %d}},
         "status": {"observedGeneration": -1}}"""
            .formatted(etcdPort));
  }

  @Override
  public void close() throws IOException {
    for (StandInClientPort port : clients) {
      port.close();
    }
    stop();
    threads.shutdownNow();
  }

  /** Changes each report before it is sent. */
  void editReports(Consumer<ObjectNode> change) {
    edit = change;
  }

  private void stop() {
    servers.forEach(server -> server.stop(0));
    servers.clear();
  }

  /**
   * Serves the answers of an endpoint's agents and load balancers, and returns the endpoint's slot.
   * The ports are fixed, so several clusters on one machine need a slot each. Slot 0 stays free: a
   * second endpoint gets it, and must not find the agents of another cluster there.
   */
  private int serve() throws IOException, InterruptedException {
    long end = System.nanoTime() + SLOT_LIMIT.toNanos();
    for (int slot = 1; ; slot = slot % (PortSlot.COUNT - 1) + 1) {
      try {
        for (int i = 1; i <= count; i++) {
          int node = i;
          serve("127.0.0." + i, new PortSlot(slot).statusPort(), "/status", () -> report(node));
        }
        serve(VIRTUAL_IP, new PortSlot(slot).answerPort(), "/whoami", () -> "cp-1 3\n");
        return slot;
      } catch (BindException e) {
        stop();
        if (System.nanoTime() > end) {
          throw e;
        }
        Thread.sleep(100);
      }
    }
  }

  private void serve(String address, int port, String path, Supplier<String> page)
      throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(address, port), 0);
    server.setExecutor(threads);
    server.createContext(
        path,
        exchange -> {
          try (exchange) {
            byte[] body = page.get().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    servers.add(server);
  }

  /** Does the work of the DaemonSet controller, the scheduler and the kubelet. */
  private void onChange(String collection, ObjectNode event) {
    if (!collection.equals(DAEMON_SETS)) {
      return;
    }
    JsonNode set = event.get("object");
    if (event.path("type").asText().equals("ADDED") && isKubeVip(set)) {
      objects.put(
          LEASES,
          """
          {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
           "metadata": {"name": "%s", "namespace": "mainstay-system"}, "spec": {"holderIdentity": "cp-1"}}"""
              .formatted(KUBE_VIP));
    }
    for (int i = 1; i <= count; i++) {
      if (event.path("type").asText().equals("DELETED")) {
        objects.delete(PODS, set.at("/metadata/name").asText() + "-" + i);
        continue;
      }
      ObjectNode pod =
          ObjectStore.JSON.createObjectNode().put("apiVersion", "v1").put("kind", "Pod");
      ObjectNode metadata = pod.withObject("/metadata");
      metadata.setAll((ObjectNode) set.at("/spec/template/metadata").deepCopy());
      metadata.put("name", set.at("/metadata/name").asText() + "-" + i).put("namespace", NAMESPACE);
      pod.withObject("/spec").setAll((ObjectNode) set.at("/spec/template/spec").deepCopy());
      pod.withObject("/spec").put("nodeName", "cp-" + i);
      pod.withObject("/status")
          .put("phase", "Running")
          .put("hostIP", "127.0.0." + i)
          .putArray("conditions")
          .addObject()
          .put("type", "Ready")
          .put("status", "True");
      objects.put(PODS, pod);
    }
  }

  private static boolean isKubeVip(JsonNode set) {
    return set.at("/metadata/name").asText().startsWith(KUBE_VIP);
  }

  /** What the agent says of the virtual IP on a node with this configuration. */
  private String state(int node, String written) {
    boolean kubeVip = objects.list(DAEMON_SETS).stream().anyMatch(StandInNodes::isKubeVip);
    if (written.contains("\n# mainstay await") && kubeVip) {
      return "INIT"; // keepalived waits
    }
    boolean nobody = !written.contains("\nvrrp_instance ") && !kubeVip;
    return nobody ? "FAULT" : node == 1 ? "MASTER" : "BACKUP";
  }

  /** The id of the list of API servers, which HAProxy loads at once. */
  private String listId() {
    return objects
        .get(CONFIG_MAPS, Names.loadBalancerServers("main"))
        .map(map -> map.at("/data/servers").asText().replaceAll("(?s).*\nid (\\w+)\n.*", "$1"))
        .orElse("");
  }

  /** Report of a node's agent. */
  private String report(int node) {
    String written =
        objects
            .get(CONFIG_MAPS, Names.vip("main"))
            .map(map -> map.at("/data").path("cp-" + node + ".conf").asText(""))
            .orElse("");
    ObjectNode report = ObjectStore.JSON.createObjectNode().put("node", "cp-" + node);
    ArrayNode vrrp = report.putArray("vrrp");
    // The agent reports the address from the start, as if the resource had been recreated. Every
    // loopback address answers, so the operator would otherwise reject the virtual IP of a new
    // resource as already in use.
    if (!written.isEmpty() || !configured.contains(node)) {
      String state = written.isEmpty() ? "BACKUP" : state(node, written);
      vrrp.addObject()
          .put("address", VIRTUAL_IP)
          .put("interface", "eth0")
          .put("state", state)
          .put("present", state.equals("MASTER") || (state.equals("INIT") && node == 1));
    }
    if (!written.isEmpty()) {
      configured.add(node);
      report.putObject("config").put("generation", 1).put("hash", ConfigHash.of(written));
    }
    for (String twin : List.of("a", "b")) {
      report
          .withObject("/loadBalancers/" + twin)
          .put("healthy", true)
          .put("backendsUp", count)
          .put("configHash", listId());
    }
    report
        .putArray("interfaces")
        .addObject()
        .put("name", "eth0")
        .putArray("addresses")
        .add("127.0.0." + node + "/8");
    ArrayNode drained = report.putArray("drained");
    objects.list(TOPOLOGIES).stream()
        .map(topology -> topology.findPath("permit").path("node"))
        .filter(JsonNode::isTextual)
        .forEach(drained::add);
    edit.accept(report);
    return report.toString();
  }
}
