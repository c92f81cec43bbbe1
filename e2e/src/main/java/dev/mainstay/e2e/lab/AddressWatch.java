package dev.mainstay.e2e.lab;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Records on every node when its kernel gets and loses one address. This does not depend on
 * Mainstay. The nodes are containers, so all times come from the same clock.
 */
public final class AddressWatch {

  private final KubeadmCluster cluster;
  private final String address;

  /** File on each node. Each address has its own, so that several can be watched at once. */
  private final String log;

  private final List<AddressTimeline.Change> changes = new ArrayList<>();

  /** Nodes whose kernel is being watched, by name. */
  private final Map<String, LabNode> watched = new HashMap<>();

  private AddressWatch(KubeadmCluster cluster, String address) {
    this.cluster = cluster;
    this.address = address;
    this.log = "/run/lab-address-" + address;
  }

  /** Starts the watch on every node. All nodes must be running. */
  public static AddressWatch start(KubeadmCluster cluster, String address) {
    var watch = new AddressWatch(cluster, address);
    cluster.nodes().forEach(watch::begin);
    return watch;
  }

  /** Starts the watch on a node that was added or started again. */
  public void begin(LabNode node) {
    String family = Family.of(address).ipOption();
    new NodeProcess(cluster, node, log).start("ip -ts -o %s monitor address".formatted(family));
    String script =
        "sleep 0.2; ip %s -o addr show to %s | grep -v ': lo ' || true".formatted(family, address);
    ExecResult result = cluster.exec(node, "sh", "-c", script);
    changes.add(
        new AddressTimeline.Change(
            Instant.now(),
            node.name(),
            result.orThrow("watching " + node.name()).contains("inet")));
    watched.put(node.name(), node);
  }

  /** Records that the node lost its power, and so its address, at this time. */
  public void gone(LabNode node, Instant at) {
    watched.remove(node.name());
    changes.add(new AddressTimeline.Change(at, node.name(), false));
  }

  /** Ends the watch on a node that will be removed, and keeps its changes. */
  public void end(LabNode node) {
    changes.addAll(readChanges(node));
    gone(node, Instant.now());
  }

  /** Ends the watch on all nodes and returns the timeline. */
  public AddressTimeline stop() {
    Instant end = Instant.now();
    List<AddressTimeline.Change> all = new ArrayList<>(changes);
    watched.values().forEach(node -> all.addAll(readChanges(node)));
    return new AddressTimeline(all, end);
  }

  /**
   * Ends the watch on all nodes, and returns how often a node has lost one of these addresses.
   *
   * @param since by any address of the watched family, the time from which its losses count
   */
  public long stopAndCountLosses(Map<String, Instant> since) {
    long losses = 0;
    for (LabNode node : watched.values()) {
      String text = endLog(node);
      for (var entry : since.entrySet()) {
        losses +=
            AddressTimeline.parse(node.name(), entry.getKey(), text).stream()
                .filter(change -> !change.present() && change.at().isAfter(entry.getValue()))
                .count();
      }
    }
    return losses;
  }

  private List<AddressTimeline.Change> readChanges(LabNode node) {
    return AddressTimeline.parse(node.name(), address, endLog(node));
  }

  private String endLog(LabNode node) {
    return new NodeProcess(cluster, node, log).end().stdout();
  }
}
