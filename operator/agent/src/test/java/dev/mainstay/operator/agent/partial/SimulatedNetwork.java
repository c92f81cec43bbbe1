package dev.mainstay.operator.agent.partial;

import static dev.mainstay.operator.testing.Addresses.ip;

import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.agent.partial.NetworkJudge.Decision;
import dev.mainstay.operator.agent.partial.NetworkJudge.Role;
import dev.mainstay.operator.agent.partial.NetworkJudge.Round;
import dev.mainstay.operator.agent.partial.Reach.Sample;
import dev.mainstay.operator.agent.partial.Reach.Tally;
import dev.mainstay.operator.agent.partial.Witness.Fitness;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Judges on a network that loses IP packets, with models of VRRP and of a stacked etcd. Node 0 has
 * the highest priority, and holds the address at first. A round is a second.
 */
final class SimulatedNetwork {
  static final IpAddress ADDRESS = ip("192.0.2.100");

  final List<Member> nodes = new ArrayList<>();

  /** By sender and receiver. */
  final double[][] loss;

  /** All health checks time out. */
  boolean overloaded;

  /** Something outside the cluster answers ARP for the address. */
  boolean stranger;

  /** Rounds without an advertisement that a standby node lets pass, as its profile says. */
  int patience;

  int moves;
  long millis;
  private final Random random;

  final class Member {
    final int number;
    final IpAddress source;
    NetworkJudge judge = new NetworkJudge(Standing.GOOD);
    final Map<Member, Map.Entry<Long, Witness>> told = new HashMap<>();
    Decision decision;
    boolean holds;
    boolean raised;
    boolean dead;
    boolean withoutAgent;
    boolean firewalled;
    boolean rejects;
    boolean backlogFull;
    boolean apiServerDown;
    boolean smallMtu;
    boolean cutOff;

    /** Says that node 0 answers nothing. */
    boolean wrong;

    /** Its switch port passes nothing, not even ARP. */
    boolean unplugged;

    /** Its programs stand still, while its kernel answers. */
    boolean paused;

    /** Its health checks time out. */
    boolean slow;

    boolean statusBlocked;

    /** Its firewall drops only advertisements. */
    boolean hearsNoVrrp;

    /** Its firewall refuses one handshake a second, and drops the rest. */
    boolean rejectsByIcmp;

    long servedAt;
    private int contestedRounds;
    private int unheardRounds;

    Member(int number) {
      this.number = number;
      source = ip("192.0.2.1" + number);
      holds = number == 0;
      decision = undecided(Standing.GOOD);
    }

    void restartAgent() {
      Standing standing =
          decision.standing().isDemoted() ? Standing.inherited(millis) : Standing.GOOD;
      judge = new NetworkJudge(standing);
      decision = undecided(standing);
      told.clear();
      servedAt = millis;
      contestedRounds = 0;
    }

    private Decision undecided(Standing standing) {
      return new Decision(
          new Witness(source, Fitness.UNFIT, Map.of()),
          standing,
          Set.of(),
          Set.of(),
          Set.of(),
          Set.of(),
          Map.of(),
          List.of(),
          false);
    }

    List<Member> others() {
      return nodes.stream().filter(other -> other != this).toList();
    }

    double delivery(Member to) {
      return dead || to.dead || unplugged || to.unplugged ? 0 : 1 - loss[number][to.number];
    }

    double roundTrip(Member to) {
      return delivery(to) * to.delivery(this);
    }

    boolean isServed() {
      return !overloaded
          && !slow
          && !cutOff
          && (nodes.size() == 1 || others().stream().anyMatch(other -> roundTrip(other) > 0.3));
    }

    boolean answersArp() {
      return holds && decision.yielded().isEmpty();
    }

    private int priority() {
      int own = raised ? Vrrp.RAISED_PRIORITY : 252 - number;
      // Of two equal priorities, that of the higher address wins.
      return 10 * (decision.standing().isDemoted() ? 1 : own) + number;
    }

    private void vrrp() {
      if (paused && !dead) {
        return;
      }
      boolean before = holds;
      boolean unheard =
          !dead
              && others().stream()
                  .filter(
                      other ->
                          other.holds
                              && !hearsNoVrrp
                              && !other.paused
                              && other.decision.muted().isEmpty()
                              && other.delivery(this) > 0.3)
                  .noneMatch(other -> !before || other.priority() > priority());
      unheardRounds = unheard ? unheardRounds + 1 : 0;
      holds = unheard && (before || unheardRounds > patience);
      raised &= holds;
      moves += holds && !before ? 1 : 0;
    }

    private Sample probe(Member peer) {
      int sent = judge.handshakes();
      double chance =
          peer.firewalled || peer.backlogFull || (wrong && peer.number == 0) ? 0 : roundTrip(peer);
      int answered = (int) random.doubles(sent).filter(draw -> draw < chance).count();
      answered = peer.rejectsByIcmp ? Math.min(1, answered) : answered;
      int refused = peer.rejects || peer.rejectsByIcmp || peer.apiServerDown ? answered : 0;
      // TCP makes three attempts within the timeout.
      boolean page =
          !peer.withoutAgent
              && !peer.paused
              && !peer.statusBlocked
              && random.doubles(3).anyMatch(draw -> draw < roundTrip(peer));
      if (page) {
        told.put(peer, Map.entry(millis, peer.decision.view()));
      }
      return new Sample(
          new Tally(answered - refused, refused, sent - answered),
          page && (smallMtu || peer.smallMtu),
          peer.delivery(this) > 0);
    }

    private void judge() {
      var vrrp =
          new Vrrp(
              ADDRESS,
              "eth0",
              "",
              1,
              1,
              OptionalInt.empty(),
              100,
              source,
              others().stream().map(other -> other.source).toList());
      var config = NodeConfig.ofVrrp(AgentConfig.NONE.all().head(), List.of(), List.of(vrrp), true);
      Map<IpAddress, Sample> samples = new HashMap<>();
      others().forEach(peer -> samples.put(peer.source, probe(peer)));
      told.values().removeIf(entry -> millis - entry.getKey() > 3000);
      servedAt = isServed() ? millis : servedAt;
      Set<IpAddress> held = holds ? Set.of(ADDRESS) : Set.of();
      boolean second =
          stranger || others().stream().anyMatch(other -> other.answersArp() && !other.unplugged);
      // As in ArpWatch, a machine counts from its third reply.
      contestedRounds = holds && second && !unplugged ? contestedRounds + 1 : 0;
      var round =
          new Round(
              millis,
              samples,
              apiServerDown
                  ? new Tally(0, 1, 0)
                  : backlogFull ? new Tally(0, 0, 1) : new Tally(1, 0, 0),
              told.values().stream().map(Map.Entry::getValue).toList(),
              isServed() ? Fitness.PROVEN : Fitness.FIT,
              millis - servedAt >= 4000,
              new Role(
                  true,
                  held,
                  contestedRounds >= 3 ? held : Set.of(),
                  raised ? held : Set.of(),
                  false));
      VrrpNetwork.of(config).forEach(network -> decision = judge.next(network, round));
      raised = !decision.raised().isEmpty();
    }
  }

  SimulatedNetwork(int size, Random random) {
    this.random = random;
    loss = new double[size][size];
    IntStream.range(0, size).forEach(number -> nodes.add(new Member(number)));
    run(15);
  }

  void lose(int node, double in, double out) {
    for (int other = 0; other < nodes.size(); other++) {
      loss[other][node] = in;
      loss[node][other] = out;
    }
  }

  /** Begins or ends a fault of one node. */
  void set(String fault, int number, boolean on) {
    Member node = nodes.get(number);
    double share = on ? 1 : 0;
    switch (fault) {
      case "nothing" -> {}
      case "deaf" -> lose(number, share, 0);
      case "no VRRP" -> node.hearsNoVrrp = on;
      case "mute" -> lose(number, 0, share);
      case "lossy" -> Stream.of(loss).forEach(row -> row[number] = 0.4 * share);
      case "slightly lossy" -> lose(number, 0.03 * share, 0.03 * share);
      case "firewall" -> node.firewalled = on;
      case "reject" -> node.rejects = on;
      case "reject by ICMP" -> node.rejectsByIcmp = on;
      case "status port blocked" -> node.statusBlocked = on;
      case "cut off" -> node.cutOff = on;
      case "mtu" -> node.smallMtu = on;
      case "API server down" -> node.apiServerDown = on;
      case "backlog full" -> node.backlogFull = on;
      case "wrong" -> node.wrong = on;
      case "dead" -> node.dead = on;
      case "no agent" -> node.withoutAgent = on;
      case "switch outage" -> node.unplugged = on;
      case "pause" -> node.paused = on;
      case "slow handshakes" -> node.slow = on;
      case "overloaded" -> overloaded = on;
      case "stranger" -> stranger = on;
      case "agent restart" -> node.restartAgent();
      default -> throw new IllegalArgumentException(fault);
    }
  }

  void run(int rounds) {
    for (int i = 0; i < rounds; i++) {
      millis += 1000;
      nodes.stream()
          .filter(node -> !node.dead && !node.withoutAgent && !node.paused)
          .forEach(Member::judge);
      nodes.stream().filter(node -> node.dead).forEach(Member::vrrp);
      nodes.stream()
          .sorted(Comparator.comparingInt(node -> -node.priority()))
          .forEachOrdered(Member::vrrp);
    }
  }

  /** The nodes to which a client with an empty ARP cache may go. */
  List<Integer> answering() {
    return nodes.stream().filter(Member::answersArp).map(node -> node.number).toList();
  }

  List<Integer> demoted() {
    return nodes.stream()
        .filter(node -> node.decision.standing().isDemoted())
        .map(node -> node.number)
        .toList();
  }
}
