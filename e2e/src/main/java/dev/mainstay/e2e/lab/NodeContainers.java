package dev.mainstay.e2e.lab;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.AccessMode;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Device;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Network;
import com.github.dockerjava.api.model.Volume;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Creates, finds and removes the containers and the network of a lab cluster.
 *
 * <p>We do not use {@code GenericContainer}, because Testcontainers removes such containers when
 * the JVM ends. The cluster of the demo keeps running, and a later run can attach to it. We use
 * Testcontainers only for the connection to the engine.
 */
final class NodeContainers {
  static final String CLUSTER = "dev.mainstay.lab";
  private static final String NODE = CLUSTER + ".node";
  private static final String ADDRESS = CLUSTER + ".address";
  private static final String INDEX = CLUSTER + ".index";
  private static final String CONTROL_PLANE = CLUSTER + ".control-plane";
  private static final String FAMILIES = CLUSTER + ".families";
  private static final String KEPT = CLUSTER + ".kept";
  private static final String OWNER = CLUSTER + ".owner";

  private NodeContainers() {}

  static String networkName(String cluster) {
    return "mainstay-lab-" + cluster;
  }

  /** Creates a bridge with the wanted /24, or with the next free one, and returns its subnet. */
  static Subnet createNetwork(String name, String cluster, Subnet wanted) {
    Subnet subnet = wanted;
    for (int i = 1; ; i++) {
      try {
        LabDocker.client()
            .createNetworkCmd()
            .withName(name)
            .withDriver("bridge")
            .withCheckDuplicate(true)
            .withLabels(Map.of(CLUSTER, cluster))
            .withIpam(
                new Network.Ipam()
                    .withConfig(
                        // Docker assigns addresses from the lower quarter only. The virtual IPs are
                        // above it.
                        new Network.Ipam.Config()
                            .withSubnet(subnet.cidr())
                            .withIpRange(subnet.address(0) + "/26")
                            .withGateway(subnet.address(1))))
            .exec();
        return subnet;
      } catch (DockerException e) {
        if (i == 16) {
          throw new LabException("no free /24 among 16 from " + wanted.cidr() + " on", e);
        }
        subnet = subnet.next();
      }
    }
  }

  /** Returns the subnet of the cluster's bridge, or null if there is no such cluster. */
  static @Nullable Subnet network(String cluster) {
    try {
      return Subnet.parse(
          LabDocker.client()
              .inspectNetworkCmd()
              .withNetworkId(networkName(cluster))
              .exec()
              .getIpam()
              .getConfig()
              .getFirst()
              .getSubnet());
    } catch (NotFoundException e) {
      return null;
    }
  }

  /** Returns the families with which the cluster was started. */
  static Families families(String cluster) {
    return containers(CLUSTER + "=" + cluster).stream()
        .flatMap(c -> Families.named(label(c, FAMILIES)).stream())
        .findFirst()
        .orElse(Families.IPV4);
  }

  /**
   * Creates a stopped node. {@code seed} describes it, but has no container ID yet.
   *
   * @param ipv4 Docker gives every container an IPv4 address; a node with IPv6 only removes it
   */
  static LabNode create(
      String cluster, String image, LabNode seed, String ipv4, Families families, boolean kept) {
    CreateContainerCmd command =
        LabDocker.client()
            .createContainerCmd(image)
            .withName(networkName(cluster) + "-" + seed.name())
            .withHostName(seed.name())
            .withIpv4Address(ipv4)
            .withLabels(
                Map.of(
                    CLUSTER, cluster,
                    NODE, seed.name(),
                    ADDRESS, seed.address(),
                    INDEX, String.valueOf(seed.index()),
                    CONTROL_PLANE, String.valueOf(seed.controlPlane()),
                    FAMILIES, families.word(),
                    KEPT, String.valueOf(kept),
                    OWNER, Owner.self()))
            .withHostConfig(hostConfig(networkName(cluster)));
    return new LabNode(
        seed.name(), seed.address(), seed.index(), seed.controlPlane(), command.exec().getId());
  }

  /**
   * Creates a stopped container with an IPv4 address, or with the rights to give itself an IPv6
   * address. {@link #find} does not return it.
   */
  static String createStranger(String cluster, String address) {
    String network = networkName(cluster);
    CreateContainerCmd command =
        LabDocker.client()
            .createContainerCmd(LabDocker.NODE_IMAGE)
            .withName(network + "-stranger")
            .withEntrypoint("sleep", "3600")
            .withLabels(ownerLabels(cluster, false));
    if (Family.of(address) == Family.IPV6) {
      return command.withHostConfig(hostConfig(network)).exec().getId();
    }
    return command
        .withIpv4Address(address)
        .withHostConfig(HostConfig.newHostConfig().withNetworkMode(network))
        .exec()
        .getId();
  }

  /** Creates a stopped container with Ansible. {@link #find} does not return it. */
  static String createAnsible(String cluster) {
    return LabDocker.client()
        .createContainerCmd("mainstay/lab-ansible:dev")
        .withName(networkName(cluster) + "-ansible")
        .withEntrypoint("sleep", "3600")
        .withLabels(ownerLabels(cluster, false))
        .withHostConfig(HostConfig.newHostConfig().withNetworkMode(networkName(cluster)))
        .exec()
        .getId();
  }

  /** Creates a stopped container with Prometheus. {@link #find} does not return it. */
  static String createPrometheus(String cluster, String address) {
    return LabDocker.client()
        .createContainerCmd(LabDocker.PROMETHEUS_IMAGE)
        .withName(networkName(cluster) + "-prometheus")
        .withEntrypoint("prometheus")
        .withCmd("--config.file=/etc/prometheus/prometheus.yml", "--storage.tsdb.path=/tmp/data")
        .withIpv4Address(address)
        .withLabels(ownerLabels(cluster, false))
        .withHostConfig(HostConfig.newHostConfig().withNetworkMode(networkName(cluster)))
        .exec()
        .getId();
  }

  /** Creates a stopped container that forwards packets. {@link #find} does not return it. */
  static String createRouter(String cluster, String address) {
    return LabDocker.client()
        .createContainerCmd(LabDocker.NODE_IMAGE)
        .withName(networkName(cluster) + "-router")
        .withEntrypoint("sleep", "3600")
        .withIpv4Address(address)
        .withLabels(ownerLabels(cluster, false))
        .withHostConfig(
            HostConfig.newHostConfig()
                .withNetworkMode(networkName(cluster))
                .withCapAdd(Capability.NET_ADMIN)
                .withSysctls(
                    Map.of(
                        "net.ipv4.ip_forward",
                        "1",
                        // Each connection of a client may go to another node.
                        "net.ipv4.fib_multipath_hash_policy",
                        "1")))
        .exec()
        .getId();
  }

  /** Labels by which a container is removed with its cluster, also after a crashed run. */
  static Map<String, String> ownerLabels(String cluster, boolean kept) {
    return Map.of(CLUSTER, cluster, KEPT, String.valueOf(kept), OWNER, Owner.self());
  }

  // The containers are not privileged. For a privileged container, Docker requests all capabilities
  // and fails if the host does not have one of them.
  private static HostConfig hostConfig(String network) {
    return HostConfig.newHostConfig()
        .withNetworkMode(network)
        .withCapAdd(Capability.ALL)
        .withCapDrop(Capability.SYS_RESOURCE)
        .withSecurityOpts(List.of("seccomp=unconfined", "apparmor=unconfined", "label=disable"))
        .withDeviceCgroupRules(List.of("a *:* rwm"))
        .withDevices(List.of(new Device("rwm", "/dev/kmsg", "/dev/kmsg")))
        .withCgroupnsMode("private")
        .withTmpFs(Map.of("/run", "exec,mode=755", "/tmp", "exec,mode=1777"))
        .withBinds(List.of(new Bind("/lib/modules", new Volume("/lib/modules"), AccessMode.ro)));
  }

  /** Returns the nodes of a cluster, sorted by index. */
  static List<LabNode> find(String cluster) {
    return containers(CLUSTER + "=" + cluster).stream()
        .filter(NodeContainers::isNode)
        .map(
            c ->
                new LabNode(
                    label(c, NODE),
                    label(c, ADDRESS),
                    Integer.parseInt(label(c, INDEX)),
                    isControlPlane(c),
                    c.getId()))
        .sorted(Comparator.comparingInt(LabNode::index))
        .toList();
  }

  /** Removes the containers, volumes and networks of a cluster. */
  static void remove(String cluster) {
    containers(CLUSTER + "=" + cluster).parallelStream().forEach(c -> LabDocker.remove(c.getId()));
    LabDocker.client().listNetworksCmd().exec().stream()
        .filter(network -> cluster.equals(network.getLabels().get(CLUSTER)))
        .forEach(network -> LabDocker.client().removeNetworkCmd(network.getId()).exec());
  }

  /**
   * Removes the clusters of processes that have ended, except clusters with keepRunning(). Returns
   * their names.
   */
  static List<String> removeLeftovers() {
    List<String> names =
        containers(CLUSTER).stream()
            .filter(c -> !Boolean.parseBoolean(label(c, KEPT)))
            .filter(c -> Owner.gone(label(c, OWNER), c.getCreated()))
            .map(c -> label(c, CLUSTER))
            .distinct()
            .toList();
    names.forEach(NodeContainers::remove);
    return names;
  }

  /** Returns all containers that this process has created for its clusters. */
  static List<Container> ours() {
    return containers(OWNER + "=" + Owner.self());
  }

  static boolean isNode(Container container) {
    return container.getLabels().containsKey(NODE);
  }

  static boolean isControlPlane(Container container) {
    return Boolean.parseBoolean(label(container, CONTROL_PLANE));
  }

  private static List<Container> containers(String label) {
    return LabDocker.client()
        .listContainersCmd()
        .withShowAll(true)
        .withLabelFilter(List.of(label))
        .exec();
  }

  private static String label(Container container, String key) {
    return container.getLabels().getOrDefault(key, "");
  }
}
