package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.Impairment;
import dev.mainstay.operator.protocol.pool.NodeStates;
import dev.mainstay.operator.protocol.pool.PeerReport;
import dev.mainstay.operator.protocol.pool.PoolConfig.Use;
import dev.mainstay.operator.protocol.pool.PoolReport.State;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds this node's impairments, and compares them with those of its peers. A node without any asks
 * nobody, except just after it has taken an address.
 */
final class Handovers {
  /** After a new impairment. The peers may be about to notice the same. */
  private static final int HURRIED_MILLIS = 200;

  private static final int EACH_ROUND_MILLIS = 700;

  /** For an impairment that lasts while no node is better, as in a cluster without kube-proxy. */
  private static final int RELAXED_MILLIS = 2700;

  private static final int NEW_MILLIS = 5000;

  private final ProxyHealth proxy;
  private final ConfigVersions versions;
  private final PeerWatch peers;
  private final Map<IpAddress, Entry> entries = new HashMap<>();
  private Set<Impairment> concerns = Set.of();
  private long changedAt;
  private long askedAt = -RELAXED_MILLIS;
  private boolean hurries;

  /** {@code since}: when the use last changed. */
  private record Entry(Handover handover, Use use, int ports, long since) {}

  /**
   * What the agent knows about an address that it may hold.
   *
   * @param fitness see {@link LocalPodReadiness#of}
   * @param oldFilter whether nftables has refused its newest ports
   */
  record Facts(
      AssignedAddress assignment,
      State fitness,
      boolean enabled,
      boolean holds,
      boolean oldFilter,
      Hearing.Phase hearing) {}

  Handovers(ProxyHealth proxy, ConfigVersions versions, PeerWatch peers) {
    this.proxy = proxy;
    this.versions = versions;
    this.peers = peers;
  }

  boolean hurries() {
    return hurries;
  }

  /** Does the work of one round. {@code hash}: of the configuration in force. */
  Map<IpAddress, Assessment> next(List<Facts> offered, String hash, long millis) {
    versions.running(hash, millis);
    var reports = peers.reports();
    Map<IpAddress, Assessment> assessments = new HashMap<>();
    offered.forEach(
        facts -> assessments.put(facts.assignment().address(), judge(facts, reports, millis)));
    entries.keySet().retainAll(assessments.keySet());
    Set<Impairment> now = EnumSet.noneOf(Impairment.class);
    assessments.values().stream()
        .filter(Assessment::able)
        .forEach(one -> now.addAll(one.impairments()));
    askPeers(offered, now, millis);
    return assessments;
  }

  private Assessment judge(Facts facts, Map<String, Optional<PeerReport>> reports, long millis) {
    AssignedAddress assignment = facts.assignment();
    Entry entry = entry(assignment, millis);
    Set<Impairment> own = impairments(facts, millis);
    if (facts.oldFilter() || hasNewerPorts(reports, assignment.address(), entry.ports())) {
      own.add(Impairment.OLD_PORTS);
    }
    var seen = new Comparison(assignment, own, !proxy.hasAnsweredSince(entry.since()), reports);
    Set<Impairment> faults = EnumSet.copyOf(own);
    if (!proxy.isExpected(assignment.address().family())
        && seen.candidates()
            .allMatch(peer -> peer.impairments().contains(Impairment.PROXY_SILENT))) {
      faults.remove(Impairment.PROXY_SILENT);
    }
    boolean withdraws = entry.handover().withdraws(facts.hearing(), seen, facts.enabled(), millis);
    return new Assessment(
        facts.fitness() == State.BACKUP || own.contains(Impairment.NO_READY_POD),
        entry.handover().givesWay(seen, facts.enabled(), facts.holds(), millis) || withdraws,
        !seen.failsWithoutReports(),
        own,
        faults,
        entry.ports());
  }

  private Entry entry(AssignedAddress assignment, long millis) {
    Use use = assignment.use().orElseThrow();
    Entry entry = entries.get(assignment.address());
    if (entry == null || !entry.use().equals(use)) {
      entry =
          new Entry(
              entry == null ? new Handover() : entry.handover(),
              use,
              PeerReport.ports(use),
              millis);
      entries.put(assignment.address(), entry);
    }
    return entry;
  }

  private Set<Impairment> impairments(Facts facts, long millis) {
    AssignedAddress assignment = facts.assignment();
    NodeStates states = assignment.config().nodeStates();
    Set<Impairment> own = EnumSet.noneOf(Impairment.class);
    own.addAll(proxy.impairments(assignment.address().family()));
    if (states.cordoned().contains(assignment.seat().node())) {
      own.add(Impairment.CORDONED);
    }
    if (states.networkUnavailable().contains(assignment.seat().node())) {
      own.add(Impairment.NETWORK_UNAVAILABLE);
    }
    if (versions.isStuck(millis)) {
      own.add(Impairment.OLD_CONFIGURATION);
    }
    if (facts.fitness() == State.NO_POD
        && facts.enabled()
        && assignment.hasServingPod(assignment.seat())) {
      own.add(Impairment.NO_READY_POD);
    }
    return own;
  }

  private boolean hasNewerPorts(
      Map<String, Optional<PeerReport>> reports, IpAddress address, int ports) {
    return reports.values().stream()
        .flatMap(Optional::stream)
        .filter(report -> versions.isNewer(report.configHash()))
        .flatMap(report -> Stream.ofNullable(report.candidates().get(address)))
        .anyMatch(peer -> peer.ports() != ports);
  }

  private void askPeers(List<Facts> offered, Set<Impairment> now, long millis) {
    if (!now.equals(concerns)) {
      concerns = now;
      changedAt = millis;
    }
    boolean terminating = concerns.contains(Impairment.NO_READY_POD);
    boolean recent = !concerns.isEmpty() && millis - changedAt < NEW_MILLIS;
    boolean deciding = entries.values().stream().anyMatch(entry -> entry.handover().needsReports());
    hurries = recent && (terminating || deciding);
    boolean soon = recent || terminating || deciding || versions.isBehind(millis);
    if (!soon && concerns.isEmpty()) {
      peers.forget();
    } else if (millis - askedAt
        >= (hurries ? HURRIED_MILLIS : soon ? EACH_ROUND_MILLIS : RELAXED_MILLIS)) {
      askedAt = millis;
      peers.ask(offered.stream().map(Facts::assignment).toList());
    }
  }
}
