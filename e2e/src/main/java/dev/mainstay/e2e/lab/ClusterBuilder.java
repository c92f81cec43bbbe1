package dev.mainstay.e2e.lab;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Describes a lab cluster and starts it. */
public final class ClusterBuilder {
  private static final Logger LOG = LoggerFactory.getLogger(KubeadmCluster.class);

  static final int API_PORT = 6443;

  /** Names that have a shutdown hook. Two hooks for one name would disturb each other. */
  private static final Set<String> REMOVED_AT_EXIT = ConcurrentHashMap.newKeySet();

  private final String name;
  private int apiPort = API_PORT;
  private int controlPlaneNodes = 3;
  private int workers;
  private String nodeImage = LabDocker.NODE_IMAGE;
  private List<String> images = List.of();
  private Subnet wanted =
      Subnet.parse(System.getenv().getOrDefault("MAINSTAY_SUBNET", "172.30.0.0/24"));
  private Families families = Families.IPV4;
  private boolean readyForIpv6;
  private boolean keepRunning;
  private boolean kubernetes = true;
  private boolean namesVirtualIps = true;

  ClusterBuilder(String name) {
    if (!name.matches("[a-z0-9]([a-z0-9-]{0,30}[a-z0-9])?")) {
      throw new IllegalArgumentException("a cluster's name is a DNS label, not " + name);
    }
    this.name = name;
  }

  /** Sets the number of nodes with etcd and an API server, 1 to 7. The default is 3. */
  public ClusterBuilder controlPlaneNodes(int count) {
    if (count < 1 || count > 7) {
      throw new IllegalArgumentException("1 to 7 control-plane nodes, not " + count);
    }
    this.controlPlaneNodes = count;
    return this;
  }

  /**
   * Sets the port of the API servers. The default is 6443. No later run can attach to the cluster.
   */
  public ClusterBuilder apiPort(int port) {
    this.apiPort = port;
    return this;
  }

  /** Sets the number of worker nodes, 0 to 20. The default is 0. */
  public ClusterBuilder workers(int count) {
    if (count < 0 || count > 20) {
      throw new IllegalArgumentException("0 to 20 workers, not " + count);
    }
    this.workers = count;
    return this;
  }

  /** Sets the images that are copied from the Docker engine to every node. */
  public ClusterBuilder images(List<String> names) {
    this.images = List.copyOf(names);
    return this;
  }

  /** Sets another image for the nodes. It must be made from {@link Images#NODE}. */
  public ClusterBuilder nodeImage(String image) {
    this.nodeImage = image;
    return this;
  }

  /** Sets the preferred network. If it is in use, the cluster gets the next free one. */
  public ClusterBuilder subnet(String cidr) {
    this.wanted = Subnet.parse(cidr);
    return this;
  }

  /** Sets the address families of nodes, pods and Services. The default is IPv4. */
  public ClusterBuilder families(Families value) {
    this.families = value;
    return this;
  }

  /**
   * Prepares an IPv4 cluster for {@link KubeadmCluster#addIpv6}. The API servers' certificate
   * covers the IPv6 virtual IPs. The nodes have {@code ::1}, so that operator and agents need no
   * restart.
   */
  public ClusterBuilder readyForIpv6() {
    this.readyForIpv6 = true;
    return this;
  }

  /** Keeps the cluster running after this process. Without this, it is removed at the end. */
  public ClusterBuilder keepRunning() {
    this.keepRunning = true;
    return this;
  }

  /** Creates the API servers' certificate without the virtual addresses. */
  public ClusterBuilder certificateWithoutVirtualIps() {
    this.namesVirtualIps = false;
    return this;
  }

  /** Starts the machines without Kubernetes. The caller runs kubeadm. */
  public ClusterBuilder withoutKubernetes() {
    this.kubernetes = false;
    return this;
  }

  /** Attaches to a running cluster of this name and reloads the images, or starts one. */
  public KubeadmCluster attachOrStart() {
    var running = KubeadmCluster.attach(name);
    if (running.isEmpty()) {
      return start();
    }
    if (running.get().families() != families) {
      throw new LabException(
          "Cluster %s runs with the families %s, not %s. Remove it first, or choose another name."
              .formatted(name, running.get().families().word(), families.word()));
    }
    running.get().loadImages(images);
    return running.get();
  }

  /**
   * Starts the cluster. First removes an old cluster with the same name and the leftovers of
   * crashed runs.
   */
  public KubeadmCluster start() {
    long started = System.nanoTime();
    if (!LabDocker.hasImage(LabDocker.NODE_IMAGE)) {
      throw new LabException("Docker has no image " + LabDocker.NODE_IMAGE + ". Run: make lab");
    }
    for (String leftover : NodeContainers.removeLeftovers()) {
      LOG.info("lab {}: removed the leftover cluster {}", name, leftover);
    }
    NodeContainers.remove(name);
    if (!keepRunning && REMOVED_AT_EXIT.add(name)) {
      Runtime.getRuntime().addShutdownHook(new Thread(() -> NodeContainers.remove(name)));
    }
    Subnet subnet = NodeContainers.createNetwork(NodeContainers.networkName(name), name, wanted);
    try {
      KubeadmCluster cluster = start(subnet);
      LOG.info("lab {}: ready after {} s", name, seconds(started));
      return cluster;
    } catch (RuntimeException e) {
      Evidence.keep();
      // A cluster with keepRunning() stays for inspection. The next start removes it.
      if (!keepRunning) {
        NodeContainers.remove(name);
      }
      throw e;
    }
  }

  private KubeadmCluster start(Subnet subnet) {
    long started = System.nanoTime();
    if (families.has(Family.IPV6)) {
      HostBridge.addIpv6(name, subnet);
    }
    var setup =
        new NodeSetup(
            name, nodeImage, subnet, families, readyForIpv6 || families.has(Family.IPV6), apiPort);
    List<LabNode> nodes = Parallel.map(seeds(setup), seed -> setup.create(seed, keepRunning));
    setup.boot(nodes, nodes);
    LOG.info(
        "lab {}: {} nodes run, {} ({} s)",
        name,
        nodes.size(),
        families.join(subnet::cidr),
        seconds(started));

    var cluster = new KubeadmCluster(setup, keepRunning, nodes);
    if (!kubernetes) {
      cluster.loadImages(images);
      return cluster;
    }
    try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
      var loading = executor.submit(() -> cluster.loadImages(images));
      setup.init(nodes.getFirst(), namesVirtualIps ? certifiedIps(setup) : List.of());
      LOG.info("lab {}: {} initialised ({} s)", name, nodes.getFirst().name(), seconds(started));
      // One after the other, because etcd accepts only one new member at a time.
      for (LabNode node : cluster.controlPlaneNodes().subList(1, controlPlaneNodes)) {
        setup.join(node);
        LOG.info("lab {}: {} joined ({} s)", name, node.name(), seconds(started));
      }
      Parallel.each(nodes.stream().filter(n -> !n.controlPlane()).toList(), setup::join);
      Parallel.result(loading);
    }
    Parallel.each(nodes, cluster::awaitReady);
    return cluster;
  }

  private List<LabNode> seeds(NodeSetup setup) {
    return Stream.concat(
            IntStream.rangeClosed(1, controlPlaneNodes).mapToObj(i -> setup.seed(i, true)),
            IntStream.range(0, workers)
                .mapToObj(i -> setup.seed(NodeSetup.FIRST_WORKER + i, false)))
        .toList();
  }

  private static List<String> certifiedIps(NodeSetup setup) {
    return Stream.of(Family.values())
        .filter(family -> family == Family.IPV6 ? setup.ipv6() : setup.families().has(family))
        .flatMap(family -> virtualIps(setup.subnet(), family).stream())
        .toList();
  }

  static List<String> virtualIps(Subnet subnet, Family family) {
    return IntStream.range(100, 108).mapToObj(host -> subnet.address(family, host)).toList();
  }

  private static long seconds(long sinceNanos) {
    return Duration.ofNanos(System.nanoTime() - sinceNanos).toSeconds();
  }
}
