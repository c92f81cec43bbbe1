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
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the commands of a page in {@code docs} in a lab cluster, unchanged. The first line of each
 * block names the nodes on which to run it.
 */
public final class Guide {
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

  private static final Pattern BLOCK = Pattern.compile("(?ms)^```sh\\n(.*?)^```$");
  private static final Duration LIMIT = Duration.ofMinutes(6);

  private final KubeadmCluster cluster;
  private final List<String> blocks;

  /** Reads {@code docs/PAGE} and replaces the example addresses by those of the cluster. */
  public Guide(String page, KubeadmCluster cluster) {
    this.cluster = cluster;
    try {
      String text = Files.readString(Checkout.root().resolve("docs").resolve(page));
      this.blocks =
          BLOCK
              .matcher(text)
              .results()
              .map(MatchResult::group)
              .map(block -> block.replaceAll("(?m)^```.*\\n?", ""))
              .map(block -> block.replace(ADDRESS, cluster.virtualIp(0)))
              .map(block -> block.replace(IPV6_ADDRESS, cluster.virtualIp(Family.IPV6, 0)))
              .map(block -> block.replace(SUBNET, cluster.subnet().cidr()))
              .map(block -> block.replace(OLD_SERVER, "cp.lab"))
              .toList();
    } catch (IOException e) {
      throw new LabException("cannot read docs/" + page, e);
    }
  }

  /** Number of command blocks on the page. */
  public int size() {
    return blocks.size();
  }

  /** Runs a block on the nodes that its first line names, and returns the output. */
  public String run(int block) {
    String place = blocks.get(block).lines().findFirst().orElse("");
    List<LabNode> nodes = cluster.controlPlaneNodes();
    if (place.startsWith("# On the first control-plane node")
        || place.startsWith("# On a machine with Helm")) {
      nodes = nodes.subList(0, 1);
    } else if (place.startsWith("# On each node")) {
      nodes = cluster.nodes();
    } else if (place.startsWith("# On each worker")) {
      nodes = cluster.nodes().stream().filter(node -> !node.controlPlane()).toList();
    } else if (!place.startsWith("# On each control-plane node")) {
      throw new LabException("this block does not say where it belongs: " + place);
    }
    return nodes.stream().map(node -> run(block, node)).collect(Collectors.joining());
  }

  /** Returns the commands of the block whose first line is this comment. */
  public String block(String comment) {
    return blocks.stream()
        .filter(block -> block.startsWith("# " + comment + "\n"))
        .findFirst()
        .orElseThrow(() -> new LabException("the page has no block \"" + comment + "\""));
  }

  /** Returns the commands of the block at this position. */
  public String block(int position) {
    return blocks.get(position);
  }

  /** Provides the chart, and the image under the name that the pages use. */
  public void prepareInstallation() {
    var _ = nodeWithChart();
    NextImage.tag(cluster, Mainstay.IMAGE, "registry.example.com/mainstay:" + Checkout.version());
  }

  /** Waits for the address, a backup and the drain guard, as {@code docs/production.md} says. */
  public static void awaitProduction(KubeadmCluster cluster) {
    var page = new Guide("production.md", cluster);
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

  /** Runs a block on this node only. */
  public String run(int block, LabNode node) {
    String commands = blocks.get(block).replace(NODE, node.address());
    return run(commands.replace(IPV6_NODE, node.address(Family.IPV6)), node);
  }

  /** Runs commands as a block is run. */
  public String run(String commands, LabNode node) {
    return cluster
        .exec(node, LIMIT, "bash", "-euo", "pipefail", "-c", commands)
        .orThrow("on %s: %s".formatted(node.name(), commands));
  }
}
