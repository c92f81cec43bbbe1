package dev.mainstay.e2e;

import dev.mainstay.e2e.lab.EtcdLeader;
import dev.mainstay.e2e.lab.Etcdctl;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Parallel;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Adds and removes control-plane nodes with the steps of Cluster API. Like Cluster API, it does not
 * wait for the system that holds the virtual IP. Use it from one thread.
 */
public final class NodeRotation {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final Duration POLL = Duration.ofSeconds(1);

  private final KubeadmCluster cluster;
  private final List<String> images;
  private final String server;
  private final Consumer<LabNode> prepare;
  private final Predicate<LabNode> standsBy;
  private final List<CompletableFuture<Duration>> standbyTimes = new ArrayList<>();

  /**
   * @param server URL of the API for the drains
   * @param prepare gets each new machine before it joins
   * @param standsBy whether a node has the virtual IP or would take it
   */
  public NodeRotation(
      KubeadmCluster cluster,
      List<String> images,
      String server,
      Consumer<LabNode> prepare,
      Predicate<LabNode> standsBy) {
    this.cluster = cluster;
    this.images = List.copyOf(images);
    this.server = server;
    this.prepare = prepare;
    this.standsBy = standsBy;
  }

  /** Adds a node with a new name and a new address, and returns it when it is Ready. */
  public LabNode join() {
    LabNode node = cluster.addNextMachine(images);
    prepare.accept(node);
    cluster.join(node);
    Instant ready = Instant.now();
    standbyTimes.add(
        CompletableFuture.supplyAsync(
            () -> {
              Waiting.until(node.name() + " stands by", LIMIT, POLL, () -> standsBy.test(node));
              return Duration.between(ready, Instant.now());
            },
            task -> Thread.ofPlatform().daemon().start(task)));
    return node;
  }

  /**
   * Waits until all nodes that have joined so far stand by. Returns for each how long after it was
   * Ready that began.
   */
  public List<Duration> awaitStandbys() {
    return standbyTimes.stream().map(Parallel::result).toList();
  }

  /**
   * Removes these nodes in turn. A new node joins between two of them, so the first new node must
   * have joined already. Returns how long each drain took.
   */
  public List<Duration> replace(List<LabNode> old) {
    List<Duration> drains = new ArrayList<>();
    for (LabNode node : old) {
      if (!drains.isEmpty()) {
        var _ = join();
      }
      try (Drain drain = Drain.start(cluster, cluster.nodes().getLast(), server, node)) {
        drains.add(drain.await(LIMIT));
      }
      switchOff(node);
      cluster.forgetControlPlaneNode(node);
    }
    return drains;
  }

  /**
   * Removes the etcd member of a node that is not the newest, and cuts its power. Its Node stays.
   */
  public void switchOff(LabNode node) {
    LabNode newest = cluster.controlPlaneNodes().getLast();
    // etcd refuses a removal for some seconds after a member has connected.
    var _ =
        Waiting.untilSeen(
            "etcd has no member " + node.name(),
            LIMIT,
            POLL,
            () -> removeMember(node, newest),
            removed -> removed);
    cluster.faults().killNode(node);
  }

  private boolean removeMember(LabNode node, LabNode remaining) {
    Optional<String> id =
        Etcdctl.run(cluster, remaining, "member", "list")
            .orThrow("etcdctl member list")
            .lines()
            .filter(line -> line.contains(", " + node.name() + ","))
            .map(line -> line.substring(0, line.indexOf(',')))
            .findFirst();
    if (id.isEmpty()) {
      return true;
    }
    var leader = new EtcdLeader(cluster);
    if (leader.node().equals(node)) {
      leader.moveTo(remaining);
    }
    Etcdctl.run(cluster, remaining, "member", "remove", id.get()).orThrow("etcdctl member remove");
    return true;
  }
}
