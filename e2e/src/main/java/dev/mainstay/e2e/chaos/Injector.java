package dev.mainstay.e2e.chaos;

import dev.mainstay.e2e.Drain;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.chaos.Fault.DeletedNode;
import dev.mainstay.e2e.chaos.Fault.Draining;
import dev.mainstay.e2e.chaos.Fault.Edit;
import dev.mainstay.e2e.chaos.Fault.Freeze;
import dev.mainstay.e2e.chaos.Fault.Kill;
import dev.mainstay.e2e.chaos.Fault.OneWayCut;
import dev.mainstay.e2e.chaos.Fault.PacketLoss;
import dev.mainstay.e2e.chaos.Fault.PowerLoss;
import dev.mainstay.e2e.chaos.Fault.Program;
import dev.mainstay.e2e.chaos.Fault.SwitchOutage;
import dev.mainstay.e2e.lab.Faults;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.NodeReplacement;
import dev.mainstay.e2e.lab.Parallel;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Begins and ends faults, and so knows which members of etcd are alive. */
final class Injector {
  private static final Duration ATTEMPT = Duration.ofSeconds(10);
  private static final int STATUS_PORT = 9444;
  private static final String NO_FIREWALL =
      "add table ip lab_standing; delete table ip lab_standing";

  private final ChaosCluster lab;
  private final KubeadmCluster cluster;
  private final Faults faults;
  private final Map<String, Drain> drains = new HashMap<>();
  private final Map<String, LabNode> destroyed = new HashMap<>();

  /** The names by id of the members whose machines were not destroyed. */
  private final Map<String, String> living;

  /** The commands for nft that the standing condition needs on each node. */
  private String firewall = NO_FIREWALL;

  Injector(ChaosCluster lab) {
    this.lab = lab;
    this.cluster = lab.cluster();
    this.faults = cluster.faults();
    this.living = new HashMap<>(lab.members());
  }

  void establish(StandingCondition condition) {
    switch (condition) {
      case RELAXED_PROFILE -> {
        insist("the profile is Relaxed", () -> begin(Schedule.RELAXED));
        var _ =
            Waiting.untilSeen(
                "the profile is rolled out",
                Duration.ofMinutes(5),
                Duration.ofSeconds(2),
                lab.mainstay()::rolledOut,
                done -> done);
      }
      case BLOCKED_HANDSHAKES -> block(Mainstay.PORT);
      case BLOCKED_STATUS_PORT -> block(STATUS_PORT);
    }
  }

  void lift(StandingCondition condition) {
    switch (condition) {
      case RELAXED_PROFILE -> end(Schedule.RELAXED);
      case BLOCKED_HANDSHAKES, BLOCKED_STATUS_PORT -> setFirewall(NO_FIREWALL);
    }
  }

  private void block(int port) {
    String nodes =
        cluster.controlPlaneNodes().stream()
            .map(LabNode::address)
            .collect(Collectors.joining(", "));
    setFirewall(
        """
        add table ip lab_standing
        add chain ip lab_standing in { type filter hook input priority 0; }
        add rule ip lab_standing in iifname eth0 ip saddr { %1$s } ip daddr { %1$s } tcp dport %2$d drop
        """
            .formatted(nodes, port));
  }

  /** On all nodes at once, because the only node with a firewall would be demoted. */
  private void setFirewall(String commands) {
    firewall = commands;
    Parallel.each(cluster.controlPlaneNodes(), this::loadFirewall);
  }

  private void loadFirewall(LabNode node) {
    cluster.exec(node, "nft", firewall).orThrow("nft on " + node.name());
  }

  void begin(Fault fault) {
    switch (fault) {
      case PowerLoss(String node) -> faults.killNode(cluster.node(node));
      case Freeze(String node) -> faults.pauseNode(cluster.node(node));
      case OneWayCut(String node, String to) ->
          faults.dropTraffic(cluster.node(node), cluster.node(to));
      case PacketLoss(String node, int percent) -> faults.dropShare(cluster.node(node), percent);
      case SwitchOutage _ -> Parallel.each(cluster.controlPlaneNodes(), faults::cutNetwork);
      // Faults.killProcess fails if one of the processes ends by itself at that moment.
      case Kill(String node, Program program) ->
          cluster
              .exec(cluster.node(node), "pkill", "-KILL", "-f", program.commandLine)
              .orThrow("pkill " + program.commandLine);
      case Draining(String node) -> drains.put(node, lab.drain(cluster.node(node)));
      case Edit edit -> patch(edit, edit.value());
      case DeletedNode(String node, boolean alive) -> {
        lab.mainstay()
            .awaitEtcd(
                "Mainstay knows the Node of each member",
                Duration.ofMinutes(2),
                status -> status.at("/repairs/nodes").size() == living.size());
        if (alive) {
          insist(
              "Node " + node + " is deleted",
              () -> kubectl("delete", "node", node, "--ignore-not-found"));
        } else {
          destroy(node);
        }
      }
    }
  }

  void end(Fault fault) {
    switch (fault) {
      case PowerLoss(String node) -> {
        faults.startNode(cluster.node(node));
        loadFirewall(cluster.node(node));
      }
      case SwitchOutage _ -> Parallel.each(cluster.controlPlaneNodes(), faults::restoreNetwork);
      case Freeze(String node) -> faults.unpauseNode(cluster.node(node));
      case OneWayCut cut -> faults.heal(cluster.node(cut.node()));
      case PacketLoss loss -> faults.heal(cluster.node(loss.node()));
      case Kill _ -> {}
      case Draining(String node) -> {
        Objects.requireNonNull(drains.remove(node)).close();
        Drain.uncordon(cluster, cluster.node(node));
      }
      case Edit edit -> insist(edit + " is undone", () -> patch(edit, "null"));
      case DeletedNode(String node, boolean alive) -> replace(node, alive);
    }
  }

  /** Fails if etcd no longer lists a member whose machine exists. */
  void checkMembers() {
    Losses.members(living, lab.members()).orThrow();
  }

  private void destroy(String node) {
    LabNode machine = cluster.node(node);
    cluster.loseControlPlaneNode(machine);
    destroyed.put(node, machine);
    living.values().remove(node);
  }

  private void replace(String node, boolean alive) {
    lab.awaitApiServersExcept(node);
    checkMembers();
    if (alive) {
      destroy(node);
    }
    var _ =
        new NodeReplacement(
                cluster, Objects.requireNonNull(destroyed.remove(node)), Mainstay.IMAGES)
            .run();
    living.putAll(lab.members());
  }

  private void patch(Edit edit, String value) {
    kubectl("patch", edit.resource(), "--type=merge", "-p", edit.patch(value));
  }

  /** With a short limit, because the next step waits for this one. */
  private void kubectl(String... arguments) {
    String[] command =
        Stream.concat(Stream.of("kubectl"), Stream.of(arguments)).toArray(String[]::new);
    cluster
        .exec(cluster.liveControlPlaneNode(), ATTEMPT, command)
        .orThrow(String.join(" ", command));
  }

  /** Repeats a command until it succeeds. */
  static void insist(String what, Runnable command) {
    var _ =
        ChaosCluster.await(
            what,
            () -> {
              command.run();
              return true;
            });
  }
}
