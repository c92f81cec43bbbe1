package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.protocol.pool.PoolReport.Nic;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Tells the pool's addresses on the node's interfaces from the node's own ones. */
final class Interfaces {
  /** The interface on which kube-proxy in IPVS mode puts every Service's address. */
  static final String IPVS = "kube-ipvs0";

  private Interfaces() {}

  /**
   * The pool's addresses that the kernel has, in the form in which keepalived adds them.
   *
   * @param before those that it had or was allowed to take. They count until they are gone
   */
  static Set<IpAddress> held(
      List<Link> links, List<AssignedAddress> assignments, Set<IpAddress> before) {
    Set<IpAddress> ours = new HashSet<>(before);
    // An address that no Service has was put there by somebody else.
    assignments.stream()
        .filter(assignment -> assignment.use().isPresent())
        .forEach(assignment -> ours.add(assignment.address()));
    Set<IpAddress> held = new TreeSet<>();
    for (Link link : links) {
      if (!link.loopback() && !link.name().equals(IPVS)) {
        for (IpPrefix prefix : link.addresses()) {
          if (prefix.isHost() && ours.contains(prefix.address())) {
            held.add(prefix.address());
          }
        }
      }
    }
    return held;
  }

  /**
   * The interfaces for the report. The operator keeps their addresses out of the pool, because
   * keepalived would remove them, and one of them may be the API's.
   */
  static List<Nic> own(List<Link> links, Set<IpAddress> held) {
    List<Nic> nics = new ArrayList<>();
    for (Link link : links) {
      List<IpPrefix> own = new ArrayList<>();
      for (IpPrefix prefix : link.addresses()) {
        if (!prefix.isHost() || !held.contains(prefix.address())) {
          own.add(prefix);
        }
      }
      if (link.up() && !link.loopback()) {
        nics.add(
            new Nic(
                link.name(),
                own,
                link.unstable().stream().filter(address -> !held.contains(address)).toList()));
      }
    }
    return nics;
  }
}
