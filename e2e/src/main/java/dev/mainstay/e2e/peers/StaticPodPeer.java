package dev.mainstay.e2e.peers;

import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A product that holds an address with static pods on every control-plane node. */
public abstract class StaticPodPeer {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final Duration LOOK = Duration.ofSeconds(2);

  private final KubeadmCluster cluster;
  private final String address;

  /**
   * @param address a free address in the nodes' subnet that the API servers' certificate covers
   */
  protected StaticPodPeer(KubeadmCluster cluster, String address) {
    this.cluster = cluster;
    this.address = address;
  }

  /** Files of a node by path. Files in the manifests folder are static pods. */
  protected abstract Map<String, String> files(LabNode node);

  /** One {@code pgrep -f} pattern for each kind of process that must run on every node. */
  protected abstract List<String> processes();

  /** The holder must be the same this many times in a row before the next run begins. */
  protected abstract int steadyLooks();

  protected KubeadmCluster cluster() {
    return cluster;
  }

  public String address() {
    return address;
  }

  public void install() {
    cluster.controlPlaneNodes().forEach(this::installOn);
    awaitWhole(LIMIT);
  }

  /** Writes the files of one node, and does not wait. */
  public void installOn(LabNode node) {
    files(node)
        .forEach(
            (path, content) -> {
              cluster.write(node, path, content);
              if (path.endsWith(".sh")) {
                cluster.exec(node, "chmod", "755", path).orThrow("chmod " + path);
              }
            });
  }

  public void remove() {
    for (LabNode node : cluster.controlPlaneNodes()) {
      files(node).keySet().forEach(path -> cluster.exec(node, "rm", "-f", path));
    }
    for (LabNode node : cluster.controlPlaneNodes()) {
      Waiting.until(
          "the pods of " + address + " have ended on " + node.name(),
          LIMIT,
          LOOK,
          () -> processes().stream().allMatch(p -> cluster.faults().processes(node, p).isEmpty()));
      // A daemon may leave the address behind. The next system must not find it on the node.
      cluster.exec(node, "ip", "addr", "del", address + "/32", "dev", "eth0");
    }
  }

  public void awaitWhole(Duration limit) {
    long end = System.nanoTime() + limit.toNanos();
    Optional<LabNode> before = Optional.empty();
    for (int steady = 0; steady < steadyLooks(); ) {
      Optional<LabNode> now = whole() ? kernelHolder() : Optional.empty();
      steady = now.isEmpty() ? 0 : now.equals(before) ? steady + 1 : 1;
      before = now;
      if (System.nanoTime() > end) {
        throw new LabException(
            "waited %d s in vain until %s of %s is whole and its address rests; holder: %s"
                .formatted(limit.toSeconds(), address, cluster.name(), now));
      }
      Waiting.sleep(LOOK);
    }
  }

  /** Whether all API servers answer and all processes run. */
  private boolean whole() {
    return cluster.controlPlaneNodes().stream().allMatch(this::standsBy);
  }

  /** Whether the node's API server answers and all processes run there. */
  public boolean standsBy(LabNode node) {
    return serves(node, "https://127.0.0.1:6443/readyz")
        && processes().stream().noneMatch(p -> cluster.faults().processes(node, p).isEmpty());
  }

  private boolean serves(LabNode node, String url) {
    return cluster.exec(node, "curl", "-skf", "-m", "2", "-o", "/dev/null", url).exitCode() == 0;
  }

  public LabNode holder() {
    return kernelHolder()
        .orElseThrow(() -> new LabException("not exactly one node has " + address));
  }

  private Optional<LabNode> kernelHolder() {
    List<String> holders = cluster.kernelHolders(address, cluster.controlPlaneNodes());
    return holders.size() == 1 ? Optional.of(cluster.node(holders.getFirst())) : Optional.empty();
  }
}
