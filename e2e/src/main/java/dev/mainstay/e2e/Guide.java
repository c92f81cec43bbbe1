package dev.mainstay.e2e;

import dev.mainstay.e2e.lab.Family;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs blocks of the {@link Manual} in a lab cluster, unchanged but for the example addresses. */
public final class Guide {
  /** The blocks that send the traffic of the Service kubernetes to the virtual IP. */
  public static final List<String> ROUTE_SERVICE =
      List.of("Route the Service", "Turn the reconciler off", "Store the flag for kubeadm");

  static final String CHART = "helm/mainstay";

  /** Address that the pages use as an example. */
  private static final String ADDRESS = "172.30.0.100";

  /** The same for IPv6. */
  private static final String IPV6_ADDRESS = "fd00:172:30::100";

  /** Example for the subnet of the nodes. */
  private static final String SUBNET = "172.30.0.0/24";

  /** Example for the address of the node that runs a block. */
  private static final String NODE = "172.30.0.11";

  /** The same for IPv6. */
  private static final String IPV6_NODE = "fd00:172:30::11";

  /** Server name that the pages use as an example. */
  private static final String OLD_SERVER = "cp.example.com";

  private static final Duration LIMIT = Duration.ofMinutes(6);

  private final KubeadmCluster cluster;

  public Guide(KubeadmCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns the commands of a block, with the cluster's addresses in place of the examples. */
  public String block(String name) {
    return Manual.block(name)
        .text()
        .replace(ADDRESS, cluster.virtualIp(0))
        .replace(IPV6_ADDRESS, cluster.virtualIp(Family.IPV6, 0))
        .replace(SUBNET, cluster.subnet().cidr())
        .replace(OLD_SERVER, "cp.lab");
  }

  /** Runs each block on the nodes that its first line names, and returns the output. */
  public String follow(String... names) {
    var output = new StringBuilder();
    for (String name : names) {
      nodes(Manual.block(name).place()).forEach(node -> output.append(followOn(node, name)));
    }
    return output.toString();
  }

  /** Runs a block on this node only. */
  public String followOn(LabNode node, String name) {
    String commands = block(name).replace(NODE, node.address());
    return run(commands.replace(IPV6_NODE, node.address(Family.IPV6)), node);
  }

  private List<LabNode> nodes(String place) {
    if (place.startsWith("the first control-plane node")
        || place.startsWith("a machine with Helm")) {
      return cluster.controlPlaneNodes().subList(0, 1);
    } else if (place.startsWith("each node")) {
      return cluster.nodes();
    } else if (place.startsWith("each worker")) {
      return cluster.nodes().stream().filter(node -> !node.controlPlane()).toList();
    } else if (place.startsWith("each control-plane node")) {
      return cluster.controlPlaneNodes();
    }
    throw new LabException("this block does not say where it belongs: " + place);
  }

  /** Provides the chart, and the image under the name that the pages use. */
  public void prepareInstallation() {
    var _ = nodeWithChart();
    NextImage.tag(cluster, Mainstay.IMAGE, "registry.example.com/mainstay:" + Checkout.version());
  }

  /** Waits for the address, a backup and the drain guard, as {@code docs/install.md} says. */
  public static void awaitProduction(KubeadmCluster cluster) {
    var page = new Guide(cluster);
    var _ = page.run(page.block("See that it runs"), cluster.liveControlPlaneNode());
  }

  /** Copies the chart to a node, to the path that the pages use, and returns that node. */
  public LabNode nodeWithChart() {
    return nodeWithChart(Checkout.root().resolve(CHART));
  }

  /** The same with the chart in another folder. */
  public LabNode nodeWithChart(Path folder) {
    LabNode node = cluster.liveControlPlaneNode();
    Map<String, String> chart = new HashMap<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        chart.put("/" + CHART + "/" + folder.relativize(file), Files.readString(file));
      }
    } catch (IOException e) {
      throw new LabException("cannot read the chart", e);
    }
    cluster.write(node, chart);
    return node;
  }

  /** Runs commands as a block is run. */
  public String run(String commands, LabNode node) {
    return cluster
        .exec(node, LIMIT, "bash", "-euo", "pipefail", "-c", commands)
        .orThrow("on %s: %s".formatted(node.name(), commands));
  }
}
