package dev.mainstay.e2e.chaos;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.Drain;
import dev.mainstay.e2e.DrainGuard;
import dev.mainstay.e2e.Guide;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.PartialFailures;
import dev.mainstay.e2e.clients.Ledger;
import dev.mainstay.e2e.clients.Route;
import dev.mainstay.e2e.lab.Etcdctl;
import dev.mainstay.e2e.lab.Family;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Store;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.services.Pools;
import dev.mainstay.e2e.services.ServiceProbe;
import dev.mainstay.e2e.services.Services;
import dev.mainstay.e2e.services.WebPods;
import dev.mainstay.e2e.services.WebService;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster with all features on, and the facts that the checks need from it. Its worker has no
 * faults, and runs the clients, kubectl drain and the Services' pod.
 *
 * @param addresses of the Services; one of them is the API's virtual IP
 */
record ChaosCluster(Mainstay mainstay, Ledger ledger, List<String> addresses) {
  static final String POOL = "lan";

  private static final String SHARED_POOL = "shared";
  private static final String WORKER = "worker-1";
  private static final int WEB_PORT = 80;
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final List<String> RESOURCES =
      List.of(
          "controlplaneendpoints/main",
          "etcdtopologies/main",
          "addresspools/" + POOL,
          "addresspools/" + SHARED_POOL);

  static ChaosCluster start(Consumer<String> progress) {
    KubeadmCluster cluster = Mainstay.threeNodes("chaos").workers(1).start();
    progress.accept("installing Mainstay with the drain guard");
    Mainstay mainstay =
        Mainstay.install(cluster, "addressPools.enabled=true", "kubernetesService.enabled=true");
    cluster.apply(mainstay.endpointSample());
    new DrainGuard(mainstay).create();
    mainstay.awaitSettled(3, 1, LIMIT);

    progress.accept("creating pools and Services");
    List<String> addresses = serve(cluster);
    progress.accept("turning off-site backups and repairs on");
    var _ = new BackupGuide(mainstay).addStore(Store.start(cluster));
    String spec =
        """
        {"spec": {"actions": {"mode": "Repair"}, "backup": {"intervalMinutes": 5}}}
        """;
    cluster
        .kubectl("patch", "etcdtopo", "main", "--type=merge", "-p", spec)
        .orThrow("patch etcdtopo");
    progress.accept("letting pods use the virtual IP");
    Guide.ROUTE_SERVICE.forEach(new Guide(cluster)::follow);
    var ledger = new Ledger(cluster, cluster.node(WORKER), mainstay.virtualIp(), Mainstay.PORT);
    return new ChaosCluster(mainstay, ledger, addresses);
  }

  private static List<String> serve(KubeadmCluster cluster) {
    var pools = new Pools(cluster);
    pools.apply(
        POOL,
        pools.range(200, 203),
        "nodeSelector: {matchLabels: {node-role.kubernetes.io/control-plane: \"\"}}");
    var _ = pools.applyFromGuide("A pool with the API's address");
    String namespace = "ingress"; // the guide's pool serves no other
    cluster.kubectl("create", "namespace", namespace).orThrow("create namespace");
    new WebPods(cluster, namespace, "web").startOn(List.of(cluster.node(WORKER)));
    var services = new Services(cluster, namespace);
    return Stream.of(POOL, SHARED_POOL)
        .map(pool -> services.serve(WebService.named(pool).from(pool).tcp(WEB_PORT)))
        .toList();
  }

  KubeadmCluster cluster() {
    return mainstay.cluster();
  }

  Drain drain(LabNode node) {
    String server = "https://" + Family.hostPort(mainstay.virtualIp(), Mainstay.PORT);
    return Drain.start(cluster(), cluster().node(WORKER), server, node);
  }

  ClusterState state() {
    Map<String, List<String>> holders = new HashMap<>();
    Map<String, JsonNode> resources = new HashMap<>();
    Map<String, Boolean> clients = new HashMap<>();
    for (String path : RESOURCES) {
      resources.put(
          path,
          await(
              path + " can be read",
              () -> cluster().read("/apis/mainstay.dev/v1alpha1/" + path).json(path)));
    }
    for (String address : addresses) {
      holders.put(address, cluster().kernelHolders(address, cluster().nodes()));
      clients.put(
          "a client of the Service at " + address,
          !new ServiceProbe(address, WEB_PORT).get().isEmpty());
    }
    for (Route route : Route.values()) {
      clients.put("the writer on the route " + route, ledger.works(route));
    }
    return new ClusterState(holders, resources, clients);
  }

  /** The kubelet may wait five minutes before it restarts an agent. */
  List<String> demoted() {
    return Waiting.untilSeen(
            "all agents answer",
            LIMIT.multipliedBy(2),
            Duration.ofSeconds(2),
            new PartialFailures(mainstay)::demoted,
            _ -> true)
        .stream()
        .map(LabNode::name)
        .toList();
  }

  /** Returns the members' names by id. Asks etcd itself, and waits for its quorum. */
  Map<String, String> members() {
    return await("etcd lists its members", this::memberList)
        .lines()
        .map(line -> line.split(", ", -1))
        .collect(Collectors.toMap(columns -> columns[0], columns -> columns[2]));
  }

  private String memberList() {
    return cluster().controlPlaneNodes().stream()
        .map(node -> Etcdctl.run(cluster(), node, "member", "list"))
        .filter(result -> result.exitCode() == 0)
        .findFirst()
        .orElseThrow(() -> new LabException("no member answers"))
        .stdout();
  }

  void awaitApiServersExcept(String name) {
    for (LabNode node : cluster().controlPlaneNodes()) {
      if (!node.name().equals(name)) {
        var _ =
            await(
                "the API server of " + node.name() + " is ready",
                () ->
                    cluster().exec(node, "kubectl", "get", "--raw", "/readyz").orThrow("/readyz"));
      }
    }
  }

  List<ProcessSample> processes() {
    return onEachNode(ProcessSample.SCRIPT).map(ProcessSample::parse).toList();
  }

  /** A JVM ends when its heap is full, so its samples alone would not show that leak. */
  Findings fullHeaps() {
    return new Findings(
        onEachNode(
                "grep -rls java.lang.OutOfMemoryError /var/log/pods/"
                    + Mainstay.NAMESPACE
                    + "_* || true")
            .map(log -> "a process ran out of memory: " + log)
            .toList());
  }

  private Stream<String> onEachNode(String script) {
    return cluster().controlPlaneNodes().stream()
        .flatMap(node -> cluster().exec(node, "bash", "-c", script).orThrow(script).lines());
  }

  /** Returns the result of the first attempt that does not fail. */
  static <T> T await(String what, Supplier<T> attempt) {
    return Waiting.untilSeen(what, LIMIT, Duration.ofSeconds(2), attempt, _ -> true);
  }
}
