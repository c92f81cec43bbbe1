package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.Holders;
import dev.mainstay.operator.endpoint.facts.Timer;
import dev.mainstay.operator.endpoint.observe.HolderObservation;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Virtual IPs that a roll-out cannot protect, because their network has failed. It does not wait
 * for them as long as the endpoint has another address that works.
 *
 * @param dead addresses that no node can serve
 * @param unprotected these, and those that only one node can serve, so that nobody takes over
 */
record NetworkFaults(Set<IpAddress> dead, Set<IpAddress> unprotected) {
  /** Much longer than two reports can disagree about an ordinary move. */
  private static final Duration SPLIT = Duration.ofSeconds(10);

  static NetworkFaults of(EndpointFacts facts, Connectivity links, Timer holderInDoubt) {
    Set<IpAddress> split = split(facts.holders(), links, holderInDoubt);
    Set<IpAddress> dead = links.leftOnFewerThan(1);
    dead.addAll(split);
    Set<IpAddress> unprotected = links.leftOnFewerThan(2);
    unprotected.addAll(split);
    return new NetworkFaults(
        dead.containsAll(facts.addresses()) ? Set.of() : dead,
        dead.containsAll(facts.addresses()) || facts.addresses().size() < 2
            ? Set.of()
            : unprotected);
  }

  /**
   * Addresses that every node has. A network may fail while its links stay up, as is usual with
   * virtual machines. Then no keepalived hears another one.
   */
  private static Set<IpAddress> split(Holders holders, Connectivity links, Timer holderInDoubt) {
    Set<IpAddress> split = new TreeSet<>();
    holders
        .inSeveralKernels()
        .forEach(
            (address, nodes) -> {
              if (nodes.containsAll(links.online().getOrDefault(address, Set.of()))) {
                split.add(address);
              }
            });
    boolean lasts = !split.isEmpty() && holderInDoubt.time(true).compareTo(SPLIT) >= 0;
    return lasts ? split : Set.of();
  }

  /** What is known about the addresses that a node can serve. */
  Holders served(Holders all) {
    return without(all, dead);
  }

  /** What is known about the addresses that can move to another node. */
  Holders movable(Holders all) {
    return without(all, unprotected);
  }

  private static Holders without(Holders all, Set<IpAddress> addresses) {
    HolderObservation own = all.own();
    return new Holders(
        without(all.answers(), addresses),
        new HolderObservation(
            without(own.answers(), addresses),
            without(own.claims(), addresses),
            without(own.kernels(), addresses),
            own.heard()),
        all.reporting(),
        all.views().stream().filter(view -> !addresses.contains(view.address())).toList(),
        all.replicas(),
        all.dead(),
        Map.of());
  }

  private static <T> Map<IpAddress, T> without(
      Map<IpAddress, T> byAddress, Set<IpAddress> addresses) {
    Map<IpAddress, T> left = new TreeMap<>(byAddress);
    left.keySet().removeAll(addresses);
    return left;
  }
}
