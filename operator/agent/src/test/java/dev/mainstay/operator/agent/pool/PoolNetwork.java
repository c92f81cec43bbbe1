package dev.mainstay.operator.agent.pool;

import static dev.mainstay.operator.agent.pool.PoolNode.ADDRESS;

import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.http.HttpConnection.Answer;
import dev.mainstay.operator.protocol.net.AddressSet;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.NodeStates;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolConfig.Instance;
import dev.mainstay.operator.protocol.pool.PoolConfig.PoolMember;
import dev.mainstay.operator.protocol.pool.PoolConfig.Use;
import dev.mainstay.operator.protocol.pool.PoolReport;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The agents of the nodes a, b and c with one address, which prefers them in this order. Their
 * rounds come when those of the real process do. VRRP is a model without delays.
 */
final class PoolNetwork {
  static final Answer HEALTHY = new Answer(200, "{\"nodeEligible\":true}");
  static final List<String> RULES = List.of("nat PREROUTING", "nat KUBE-SERVICES");
  static final List<String> NAMES = List.of("a", "b", "c");

  private static final int STEP_MILLIS = 100;

  /** After this time the kubelet starts a killed keepalived again. */
  private static final int BACK_OFF_MILLIS = 10_000;

  /** Nodes without power. */
  final Set<String> off = new HashSet<>();

  /** Nodes that drop incoming VRRP. */
  final Set<String> deaf = new HashSet<>();

  /** Nodes whose switch port passes nothing. */
  private final Set<String> unplugged = new HashSet<>();

  /** Nodes whose agent does not run. */
  final Set<String> withoutAgent = new HashSet<>();

  /** Other machines that answer for the address. */
  final List<String> strangers = new ArrayList<>();

  /** Nodes whose kubelet delivers no configuration. */
  final Set<String> withoutKubelet = new HashSet<>();

  final Set<String> cordoned = new TreeSet<>();
  final Set<String> networkUnavailable = new TreeSet<>();
  final Set<String> serving = new TreeSet<>();
  final Set<String> holders = new TreeSet<>();

  /** Each node that has taken the address, in order. */
  final List<String> history = new ArrayList<>();

  final Map<String, PoolReport> reports = new HashMap<>();
  Use use = PoolNode.use();
  boolean operatorRuns = true;
  boolean portOpen = true;
  boolean detectsPartialFailures = true;
  int requests;
  int intervalMillis = 100;

  /** For how long no node had the address. */
  int vacantMillis;

  private final Map<String, PoolNode> nodes = new TreeMap<>();
  private final List<PoolMember> seats = new ArrayList<>();
  private final Map<String, Boolean> enabled = new HashMap<>();
  private final Map<String, Integer> killedAt = new HashMap<>();
  private int millis;

  PoolNetwork(Path root) throws IOException {
    for (String name : NAMES) {
      var one = new PoolNode(root.resolve(name), name);
      var seat = new PoolMember(name, "eth0", IpAddress.of("192.0.2.2" + seats.size()));
      one.node.add(seat.source() + "/24", "eth0");
      one.node.mac = name;
      one.node.chains.addAll(RULES);
      one.proxyAnswers.put(10256, HEALTHY);
      one.peers =
          (_, to) -> one.wire.deaf || unplugged.contains(name) ? Optional.empty() : page(to);
      seats.add(seat);
      nodes.put(name, one);
    }
  }

  PoolNode node(String name) {
    return nodes.get(name);
  }

  void start() throws IOException {
    for (PoolNode one : nodes.values()) {
      connect(one);
      one.capacity(config());
      one.run(50);
      one.startKeepalived();
    }
    run(6000);
  }

  void run(int duration) throws IOException {
    String text = config();
    String hash = ConfigHash.of(text);
    List<PoolNode> living = nodes.values().stream().filter(one -> !off.contains(one.name)).toList();
    holders.removeAll(off);
    for (PoolNode one : living) {
      if (operatorRuns && !withoutKubelet.contains(one.name)) {
        one.capacity(text);
      }
    }
    for (int end = millis + duration; millis < end; millis += STEP_MILLIS) {
      for (PoolNode one : living) {
        step(one, hash);
      }
      for (PoolNode one : living) {
        keepalived(one);
      }
      vacantMillis += answering().isEmpty() ? STEP_MILLIS : 0;
    }
  }

  /** The nodes whose kernel has the address. */
  List<String> answering() {
    return NAMES.stream()
        .filter(name -> !off.contains(name))
        .filter(name -> node(name).node.links().stream().anyMatch(link -> link.has(ADDRESS)))
        .toList();
  }

  private boolean reaches(String from, String to) {
    return !from.equals(to) && !unplugged.contains(from) && !unplugged.contains(to);
  }

  private void connect(PoolNode one) {
    one.wire.unplugged = unplugged.contains(one.name);
    for (PoolMember seat : seats) {
      one.node.neighbours.put(
          seat.source(), reaches(one.name, seat.node()) ? List.of(seat.node()) : List.of());
    }
  }

  private boolean advertises(String name) {
    return holders.contains(name) && node(name).node.processState(8) == 'S';
  }

  private void keepalived(PoolNode one) throws IOException {
    if (one.node.processState(8) == 'S') {
      vrrp(one);
    } else if (one.node.processes.isEmpty()) {
      holders.remove(one.name);
      if (millis - killedAt.computeIfAbsent(one.name, _ -> millis) >= BACK_OFF_MILLIS) {
        killedAt.remove(one.name);
        one.node.remove(ADDRESS + "/32", "eth0");
        one.startKeepalived();
        one.reportState("BACKUP");
      }
    }
  }

  /** Connects or disconnects the switch port of a node. */
  void plug(String name, boolean works) {
    var _ = works ? unplugged.remove(name) : unplugged.add(name);
    nodes.values().forEach(this::connect);
  }

  private void step(PoolNode one, String hash) throws IOException {
    boolean second = millis % 1000 == 0;
    one.node.sleep(STEP_MILLIS);
    if (withoutAgent.contains(one.name)) {
      return;
    }
    one.node.neighbours.put(
        ADDRESS,
        Stream.concat(answering().stream(), strangers.stream())
            .filter(other -> reaches(one.name, other))
            .toList());
    one.node.outputs.put("nft list", deaf.contains(one.name) ? "packets 0" : "packets 1");
    if (one.wire.deaf || one.wire.unplugged) {
      one.node.outputs.put("nft list", one.wire.listing());
    }
    if (second || one.woken || one.agent.hurries()) {
      reports.put(one.name, one.round());
      enabled.put(one.name, one.isReleased());
    }
    if (second) {
      one.askProxy();
      if (operatorRuns) {
        one.versions.stored(hash, one.node.millis());
      }
    }
  }

  private void vrrp(PoolNode one) throws IOException {
    boolean held = holders.contains(one.name);
    boolean yields =
        !deaf.contains(one.name)
            && !one.wire.deaf
            && holders.stream()
                .filter(other -> advertises(other) && reaches(other, one.name))
                .anyMatch(other -> !held || other.compareTo(one.name) < 0);
    boolean holds = enabled.getOrDefault(one.name, false) && !yields;
    if (holds != held) {
      one.node.remove(ADDRESS + "/32", "eth0");
      if (holds) {
        one.node.add(ADDRESS + "/32", "eth0");
      }
      one.reportState(holds ? "MASTER" : "BACKUP");
      one.woken = true;
      if (holds) {
        holders.add(one.name);
        history.add(one.name);
      } else {
        holders.remove(one.name);
      }
    }
  }

  private Optional<String> page(IpAddress of) {
    requests++;
    return seats.stream()
        .filter(seat -> portOpen && seat.source().equals(of) && !off.contains(seat.node()))
        .filter(seat -> !unplugged.contains(seat.node()) && !withoutAgent.contains(seat.node()))
        .map(seat -> node(seat.node()).agent.forPeers().text())
        .findFirst();
  }

  private String config() {
    var states =
        new NodeStates(
            List.copyOf(cordoned),
            List.copyOf(networkUnavailable),
            Map.of(ADDRESS, List.copyOf(serving)));
    return new PoolConfig(
            new PoolSlot(0),
            intervalMillis,
            NAMES,
            List.of(new Instance(ADDRESS, 60, seats)),
            List.of(use),
            states,
            AddressSet.EMPTY,
            detectsPartialFailures)
        .text();
  }
}
