package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.kernel.Arp;
import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.agent.node.Time;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig.Instance;
import dev.mainstay.operator.protocol.pool.PoolConfig.PoolMember;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Asks who has the addresses, by ARP or by neighbour discovery. It never waits: one round sends the
 * probes, and a later one reads the replies. Each check also asks for the peers' own addresses, to
 * learn their hardware addresses.
 */
final class ArpCheck {
  /** Neighbours answer within a millisecond; the rest is for a busy machine. */
  private static final int REPLY_MILLIS = 100;

  /** The socket also gets the probes of all other nodes, and its buffer holds some 250 frames. */
  private static final int AT_ONCE = 16;

  private final Arp arp;
  private final Time time;
  private final Map<IpAddress, Ownership> known = new HashMap<>();

  /** By source address, who has answered last. A peer that is silent now keeps its entry. */
  private final Map<IpAddress, Set<String>> peers = new HashMap<>();

  private List<Instance> instances = List.of();
  private List<AssignedAddress> asked = List.of();
  private long askedAt;
  private String problem = "";

  ArpCheck(Arp arp, Time time) {
    this.arp = arp;
    this.time = time;
  }

  Ownership of(IpAddress address) {
    return known.getOrDefault(address, Ownership.UNKNOWN);
  }

  /** Empty text if there is none. */
  String problem() {
    return problem;
  }

  boolean awaitsReplies() {
    return !asked.isEmpty();
  }

  /** Whether it waits for the first result of an address. */
  boolean isExploring() {
    return asked.stream().anyMatch(assignment -> !of(assignment.address()).isConfirmed());
  }

  /** After a change of the instances, each address is checked again. */
  void watch(List<AssignedAddress> assignments) {
    List<Instance> now = assignments.stream().map(AssignedAddress::instance).toList();
    if (!now.equals(instances)) {
      instances = now;
      asked = List.of();
      known.keySet().retainAll(now.stream().map(Instance::address).toList());
      known.replaceAll((_, ownership) -> ownership.outdated());
    }
  }

  /** Begins a check of the first addresses, unless one is under way. */
  void ask(List<AssignedAddress> due, List<Link> links) {
    if (awaitsReplies()) {
      return;
    }
    problem = "";
    if (due.isEmpty()) {
      return;
    }
    var _ = arp.replies(); // the buffer is full of old frames
    List<AssignedAddress> assignments = new ArrayList<>();
    Set<IpAddress> probed = new HashSet<>();
    for (AssignedAddress assignment : due) {
      try {
        if (assignments.size() < AT_ONCE) {
          probe(assignment, links, probed);
          assignments.add(assignment);
        }
      } catch (IOException e) {
        fail(assignment, e); // the other family, or another interface, may still work
      }
    }
    asked = assignments;
    askedAt = time.millis();
  }

  private void probe(AssignedAddress assignment, List<Link> links, Set<IpAddress> probed)
      throws IOException {
    String mac = assignment.link(links).map(Link::mac).orElse("");
    // Nobody asks on an interface without a hardware address.
    for (IpAddress address : mac.isEmpty() ? List.<IpAddress>of() : targets(assignment)) {
      if (!probed.contains(address)) {
        arp.probe(assignment.seat().nic(), mac, address);
        probed.add(address);
      }
    }
  }

  private static List<IpAddress> targets(AssignedAddress assignment) {
    return Stream.concat(sources(assignment), Stream.of(assignment.address())).toList();
  }

  private static Stream<IpAddress> sources(AssignedAddress assignment) {
    return assignment.peers().stream().map(PoolMember::source);
  }

  /** Ends the check that is under way, if the replies have had their time. */
  void collect() {
    if (!awaitsReplies() || time.millis() - askedAt < REPLY_MILLIS) {
      return;
    }
    Map<IpAddress, Set<String>> replies = new HashMap<>();
    for (Arp.Reply reply : arp.replies()) {
      replies.computeIfAbsent(reply.address(), _ -> new TreeSet<>()).add(reply.from());
    }
    for (AssignedAddress assignment : asked) {
      try {
        String stranger = stranger(assignment, replies);
        known.put(
            assignment.address(),
            of(assignment.address()).after(stranger, holder(assignment, replies), time.millis()));
      } catch (IOException e) {
        fail(assignment, e);
      }
    }
    asked = List.of();
  }

  private String stranger(AssignedAddress assignment, Map<IpAddress, Set<String>> replies)
      throws IOException {
    var strangers = new TreeSet<>(replies.getOrDefault(assignment.address(), Set.of()));
    for (IpAddress source : sources(assignment).toList()) {
      peers.compute(source, (_, before) -> replies.getOrDefault(source, before));
      strangers.removeAll(peers.getOrDefault(source, Set.of()));
    }
    if (!strangers.isEmpty()) {
      // Another interface of this node may be on the same network.
      strangers.removeAll(arp.ownHardwareAddresses());
    }
    return strangers.isEmpty() ? "" : strangers.first();
  }

  private Optional<PoolMember> holder(
      AssignedAddress assignment, Map<IpAddress, Set<String>> replies) {
    Set<String> owners = replies.getOrDefault(assignment.address(), Set.of());
    return assignment.peers().stream()
        .filter(peer -> !Collections.disjoint(owners, peers.getOrDefault(peer.source(), Set.of())))
        .findFirst();
  }

  private void fail(AssignedAddress assignment, IOException e) {
    problem =
        "the agent cannot probe for other holders of %s (%s): check the interface %s, and that it has NET_RAW"
            .formatted(assignment.address(), e.getMessage(), assignment.seat().nic());
  }
}
