package dev.mainstay.e2e.lab;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A real kubeadm cluster with stacked etcd. Each node is a container, and all are on one bridge.
 * The machine that runs Docker is on the same layer 2, so it reaches all addresses, including
 * virtual IPs.
 *
 * <p>Safe for concurrent use. Every call has a time limit and throws {@link LabException} after it.
 */
public final class KubeadmCluster {
  private static final Duration EXEC_LIMIT = Duration.ofSeconds(60);
  private static final Duration FORGET_LIMIT = Duration.ofMinutes(2);
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(2);

  private final String name;
  private final NodeSetup setup;
  private final boolean kept;
  private final ApiReader reader = new ApiReader(this);
  private volatile List<LabNode> nodes;
  private volatile @Nullable LabNode avoided;

  KubeadmCluster(NodeSetup setup, boolean kept, List<LabNode> nodes) {
    this.name = setup.cluster();
    this.setup = setup;
    this.kept = kept;
    this.nodes = List.copyOf(nodes);
  }

  /** Starts the description of a cluster. The name is a DNS label and unique on this engine. */
  public static ClusterBuilder named(String name) {
    return new ClusterBuilder(name);
  }

  /** Finds a running cluster. It keeps running after this process. */
  public static Optional<KubeadmCluster> attach(String name) {
    List<LabNode> nodes = NodeContainers.find(name);
    Subnet subnet = NodeContainers.network(name);
    if (nodes.isEmpty() || subnet == null) {
      return Optional.empty();
    }
    Families families = NodeContainers.families(name);
    var setup =
        new NodeSetup(
            name,
            LabDocker.NODE_IMAGE,
            subnet,
            families,
            families.has(Family.IPV6),
            ClusterBuilder.API_PORT);
    return Optional.of(new KubeadmCluster(setup, true, nodes));
  }

  /** Removes a cluster with its volumes and networks. Does nothing if there is none. */
  public static void remove(String name) {
    NodeContainers.remove(name);
  }

  /** Returns the name of the cluster. */
  public String name() {
    return name;
  }

  /** Returns all nodes in the order in which they joined, control-plane nodes first. */
  public List<LabNode> nodes() {
    return nodes;
  }

  /** Returns the nodes that run etcd and an API server. */
  public List<LabNode> controlPlaneNodes() {
    return nodes.stream().filter(LabNode::controlPlane).toList();
  }

  /** Returns the node of this name. */
  public LabNode node(String nodeName) {
    return nodes.stream()
        .filter(n -> n.name().equals(nodeName))
        .findFirst()
        .orElseThrow(() -> new LabException("cluster " + name + " has no node " + nodeName));
  }

  /** Returns all nodes except this one. */
  public List<LabNode> others(LabNode node) {
    return nodes.stream().filter(n -> !n.name().equals(node.name())).toList();
  }

  /**
   * Returns one of eight free addresses that the API servers' certificate covers. {@code i} is 0 to
   * 7.
   */
  public String virtualIp(int i) {
    return virtualIp(families().first(), i);
  }

  /** Like the other method, which uses the cluster's first family. */
  public String virtualIp(Family family, int i) {
    return ClusterBuilder.virtualIps(subnet(), family).get(i);
  }

  /** Returns the families of the Node objects, pods and Services. */
  public Families families() {
    return setup.families();
  }

  /**
   * Gives the nodes of an IPv4 cluster and this machine IPv6 addresses, which Kubernetes does not
   * use. All nodes must be running. See {@link ClusterBuilder#readyForIpv6}.
   */
  public void addIpv6() {
    HostBridge.addIpv6(name, subnet());
    Parallel.each(nodes, node -> setup.setIpv6(node, true));
  }

  /** Ends {@link #addIpv6}: turns IPv6 off on the nodes' interface. All nodes must be running. */
  public void removeIpv6() {
    Parallel.each(nodes, node -> setup.setIpv6(node, false));
  }

  /** Returns the network of the nodes. The machine that runs Docker has the first address in it. */
  public Subnet subnet() {
    return setup.subnet();
  }

  /** Runs a command on a node as root, for at most a minute. */
  public ExecResult exec(LabNode node, String... command) {
    return exec(node, EXEC_LIMIT, command);
  }

  /** Runs a command on a node as root. After {@code limit} it is ended with exit code 124. */
  public ExecResult exec(LabNode node, Duration limit, String... command) {
    return LabDocker.exec(node.containerId(), limit, List.of(command));
  }

  /** Writes a text file on a node. */
  public void write(LabNode node, String path, String content) {
    LabDocker.write(node.containerId(), path, content);
  }

  /** Writes several text files, by their paths. */
  public void write(LabNode node, Map<String, String> files) {
    LabDocker.write(node.containerId(), files);
  }

  /** Copies a file of this machine into a folder of a node. */
  public void copy(LabNode node, Path file, String folder) {
    LabDocker.copy(node.containerId(), file, folder);
  }

  /** Runs kubectl as cluster-admin on a control-plane node whose API server answers. */
  public ExecResult kubectl(String... args) {
    List<String> command = new ArrayList<>(List.of("kubectl"));
    command.addAll(List.of(args));
    return exec(liveControlPlaneNode(), command.toArray(String[]::new));
  }

  /** Like {@code kubectl get --raw}, and cheap enough for polling. */
  public ExecResult read(String path) {
    return reader.read(path);
  }

  /** Returns the certificates with which this process is cluster-admin. */
  public SSLContext adminTls() {
    Config config = Config.fromKubeconfig(kubeconfig(apiServer(nodes.getFirst())));
    try {
      return SSLUtils.sslContext(SSLUtils.keyManagers(config), SSLUtils.trustManagers(config));
    } catch (IOException | GeneralSecurityException e) {
      throw new LabException("cannot use the kubeconfig of cluster " + name, e);
    }
  }

  /** Returns the names of the nodes whose kernel has this address. */
  public List<String> kernelHolders(String address, List<LabNode> alive) {
    String family = Family.of(address).ipOption();
    return alive.stream()
        .filter(n -> exec(n, "ip", family, "-o", "addr").stdout().contains(address + "/"))
        .map(LabNode::name)
        .toList();
  }

  /** Applies manifests with server-side apply. */
  public void apply(String yaml) {
    LabNode node = liveControlPlaneNode();
    write(node, "/etc/lab/apply.yaml", yaml);
    exec(node, "kubectl", "apply", "--server-side", "-f", "/etc/lab/apply.yaml")
        .orThrow("kubectl apply");
  }

  /**
   * Returns the first control-plane node that runs and whose API server answers a request. An open
   * port is not enough, because a frozen node still accepts connections.
   *
   * <p>An API server without its etcd member is the last choice. It fails {@code /livez} and still
   * answers {@code /version}, but each request for an object hangs for a minute.
   */
  public LabNode liveControlPlaneNode() {
    return firstThatAnswers("/livez")
        .or(() -> firstThatAnswers("/version"))
        .orElseThrow(() -> new LabException("no API server of cluster " + name + " answers"));
  }

  /** A node that half works may pass the test of {@link #liveControlPlaneNode}, and then hang. */
  void avoid(@Nullable LabNode node) {
    avoided = node;
  }

  private Optional<LabNode> firstThatAnswers(String path) {
    return controlPlaneNodes().stream()
        .filter(n -> !n.equals(avoided))
        .filter(n -> LabDocker.running(n.containerId()) && answers(n.address(), path))
        .findFirst();
  }

  private boolean answers(String address, String path) {
    try (var attempt = new HttpAttempt(address, setup.apiPort(), true, path, ANSWER_LIMIT)) {
      return attempt.run().failure() == null;
    }
  }

  /** Returns a cluster-admin kubeconfig for a control-plane node that is up. */
  public String kubeconfig() {
    return kubeconfig(apiServer(liveControlPlaneNode()));
  }

  /** Returns the URL of the API server on a control-plane node. */
  public String apiServer(LabNode node) {
    return "https://" + Family.hostPort(node.address(), setup.apiPort());
  }

  /** Returns a cluster-admin kubeconfig for this server, for example a virtual IP. */
  public String kubeconfig(String server) {
    LabNode any =
        controlPlaneNodes().stream()
            .filter(n -> LabDocker.running(n.containerId()))
            .findFirst()
            .orElseThrow(() -> new LabException("no control-plane node of " + name + " runs"));
    return exec(any, "cat", "/etc/kubernetes/admin.conf")
        .orThrow("reading admin.conf")
        .replaceAll("(?m)^(\\s*server:).*$", "$1 " + server);
  }

  /**
   * Writes {@link #kubeconfig()} to {@code e2e/target/lab/NAME.kubeconfig} and returns the file.
   */
  public Path kubeconfigFile() {
    return LabFiles.write(name + ".kubeconfig", kubeconfig());
  }

  /** Returns the faults that can be caused on the nodes. */
  public Faults faults() {
    return new Faults(this);
  }

  /** Copies images from the Docker engine to all running nodes. Replaces older versions of them. */
  public void loadImages(List<String> images) {
    Images.load(images, nodes.stream().filter(n -> LabDocker.running(n.containerId())).toList());
  }

  /**
   * Waits until the node's kubelet is healthy and its Node object is Ready, for at most two
   * minutes.
   */
  public void awaitReady(LabNode node) {
    LabNode server = node.controlPlane() ? node : controlPlaneNodes().getFirst();
    setup.awaitReady(node, server);
  }

  /** Adds a control-plane node with these images and returns when the node is Ready. */
  public LabNode addControlPlaneNode(List<String> images) {
    int index =
        IntStream.rangeClosed(1, 19)
            .filter(i -> nodes.stream().noneMatch(n -> n.index() == i))
            .findFirst()
            .orElseThrow(() -> new LabException("cluster " + name + " has 19 control-plane nodes"));
    LabNode node = addMachine(index, images);
    setup.join(node);
    awaitReady(node);
    return node;
  }

  /**
   * Starts a machine for {@link #join}. It has the name and the address after those of the newest
   * control-plane node, and not those of a node that was just removed.
   */
  public LabNode addNextMachine(List<String> images) {
    return addMachine(controlPlaneNodes().getLast().index() % 19 + 1, images);
  }

  /** Starts a machine for the control plane, which has not joined yet. */
  LabNode addMachine(int index, List<String> images) {
    LabNode node = setup.create(setup.seed(index, true), kept);
    List<LabNode> all = new ArrayList<>(nodes);
    all.add(controlPlaneNodes().size(), node); // workers use the API server of the first node
    nodes = List.copyOf(all);
    setup.boot(List.of(node), nodes);
    setup.refresh(nodes);
    Images.load(images, List.of(node));
    return node;
  }

  /**
   * Removes a control-plane node as an administrator does, with its etcd member and its Node
   * object. Then removes the machine.
   */
  public void removeControlPlaneNode(LabNode node) {
    NodeSetup.reset(node);
    nodes = others(node);
    kubectl("delete", "node", node.name()).orThrow("kubectl delete node");
    LabDocker.remove(node.containerId());
    setup.refresh(nodes);
  }

  /**
   * Destroys the machine of a control-plane node and deletes its Node object. Its etcd member is
   * not removed, so etcd still counts it.
   */
  public void loseControlPlaneNode(LabNode node) {
    faults().killNode(node);
    forgetControlPlaneNode(node);
  }

  /** Deletes the Node object and the machine of a control-plane node that is switched off. */
  public void forgetControlPlaneNode(LabNode node) {
    nodes = others(node);
    Waiting.until(
        "Node " + node.name() + " is deleted",
        FORGET_LIMIT,
        Duration.ofSeconds(2),
        () -> kubectl("delete", "node", node.name(), "--ignore-not-found").exitCode() == 0);
    LabDocker.remove(node.containerId());
    setup.refresh(nodes);
  }

  /**
   * Destroys all control-plane machines with their disks. Returns as many new ones without
   * Kubernetes, which have other names and addresses. The workers keep running, but are not among
   * the result's nodes.
   */
  public KubeadmCluster onNewMachines(List<String> images) {
    List<LabNode> lost = controlPlaneNodes();
    Parallel.each(lost, node -> LabDocker.remove(node.containerId()));
    KubeadmCluster fresh = machines(lost.stream().map(n -> n.index() + lost.size()).toList());
    fresh.loadImages(images);
    return fresh;
  }

  /** Starts the machine cp-19 without Kubernetes on the nodes' network. */
  public KubeadmCluster spareMachine() {
    return machines(List.of(19));
  }

  private KubeadmCluster machines(List<Integer> indexes) {
    List<LabNode> fresh = Parallel.map(indexes, i -> setup.create(setup.seed(i, true), kept));
    setup.boot(fresh, fresh);
    return new KubeadmCluster(setup, kept, fresh);
  }

  /** Resets a running control-plane node and lets it join again without its old data. */
  public void rejoin(LabNode node) {
    reset(node);
    join(node);
  }

  /** Runs {@code kubeadm reset} on a running node. */
  public void reset(LabNode node) {
    NodeSetup.reset(node);
  }

  /** Lets a new or reset machine join, and returns when its Node is Ready. */
  public void join(LabNode node) {
    // A node without an API server uses the first node in its list. So a node whose API server
    // answers must be the first one.
    LabNode server = liveControlPlaneNode();
    setup.tell(node, Stream.concat(Stream.of(server), others(server).stream()).toList());
    setup.join(node);
    setup.tell(node, nodes);
    awaitReady(node);
  }

  /**
   * Adds a machine with this IPv4 or IPv6 address to the nodes' network. It does not belong to the
   * cluster.
   */
  public Stranger stranger(String address) {
    return Stranger.at(name, address);
  }

  /**
   * Adds a router with this address to the nodes' network.
   *
   * @param virtualIp address outside the nodes' subnet that the nodes announce
   * @param port on which the router forwards clients to it
   * @param nodesAsn autonomous system of the nodes
   */
  public Router router(String address, String virtualIp, int port, long nodesAsn) {
    return Router.start(name, address, virtualIp, port, nodesAsn, nodes);
  }

  /** Starts a Prometheus with this address on the nodes' network. */
  public Prometheus prometheus(String address, String configuration) {
    return Prometheus.start(name, address, configuration);
  }

  /** Connects all nodes to a second network. */
  public SecondNetwork secondNetwork() {
    return SecondNetwork.connect(name, nodes);
  }

  /**
   * Starts the description of an external etcd on the nodes' network. It is removed with the
   * cluster at the latest.
   *
   * @param etcd name of the etcd, unique in the cluster
   */
  public ExternalEtcdBuilder externalEtcd(String etcd) {
    return new ExternalEtcdBuilder(name, kept, subnet()::address, etcd);
  }
}
