package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.protocol.config.PoolConfigWriter;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolConfig.Instance;
import dev.mainstay.operator.protocol.pool.PoolConfig.PoolMember;
import dev.mainstay.operator.protocol.pool.PoolConfig.Use;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An address for which this node has a seat.
 *
 * @param rank 0 if the address prefers this node
 * @param use empty while no Service has the address
 * @param config of the whole pool
 * @param since when the agent first saw the use with its present health ports
 */
record AssignedAddress(
    Instance instance,
    PoolMember seat,
    int rank,
    Optional<Use> use,
    PoolConfig config,
    long since) {
  /**
   * The node's assignments in a configuration that follows the one with the assignments {@code
   * before}.
   */
  static List<AssignedAddress> of(
      PoolConfig config, String node, List<AssignedAddress> before, long millis) {
    List<AssignedAddress> assignments = new ArrayList<>();

    for (Instance instance : config.instances()) {
      Optional<Use> use = config.use(instance.address());
      long since =
          before.stream()
              .filter(old -> old.address().equals(instance.address()))
              .filter(old -> old.use.map(Use::healthPorts).equals(use.map(Use::healthPorts)))
              .map(AssignedAddress::since)
              .findFirst()
              .orElse(millis);
      instance
          .seat(node)
          .map(
              s ->
                  new AssignedAddress(
                      instance, s, PoolConfigWriter.rank(instance, s), use, config, since))
          .ifPresent(assignments::add);
    }
    return List.copyOf(assignments);
  }

  IpAddress address() {
    return instance.address();
  }

  /** Whether the operator lets this node hold the address. */
  boolean isOffered() {
    return speaks(seat) && use.isPresent();
  }

  private boolean speaks(PoolMember one) {
    return !one.joining() && config.speakers().contains(one.node());
  }

  /** The seats of the other nodes. */
  List<PoolMember> peers() {
    return instance.seats().stream().filter(other -> !other.equals(seat)).toList();
  }

  /** With the policy Local: whether the operator knows of a pod there that serves. */
  boolean hasServingPod(PoolMember one) {
    return config.nodeStates().serves(one.node(), address());
  }

  /** Whether the configuration has another node that could hold the address. */
  boolean hasSuccessor() {
    boolean local = use.filter(used -> !used.healthPorts().isEmpty()).isPresent();
    return peers().stream().anyMatch(peer -> speaks(peer) && (!local || hasServingPod(peer)));
  }

  /** The seat's interface, if it has the source address. */
  Optional<Link> link(List<Link> links) {
    for (Link link : links) {
      if (link.name().equals(seat.nic()) && link.has(seat.source())) {
        return Optional.of(link);
      }
    }
    return Optional.empty();
  }
}
