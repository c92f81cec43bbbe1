package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.protocol.config.PoolConfigWriter;
import dev.mainstay.operator.protocol.pool.Impairment;
import dev.mainstay.operator.protocol.pool.PeerReport;
import dev.mainstay.operator.protocol.pool.PeerReport.Candidate;
import dev.mainstay.operator.protocol.pool.PeerReport.Role;
import dev.mainstay.operator.protocol.pool.PoolConfig.PoolMember;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * This node beside its peers, for one address.
 *
 * @param unsynced whether kube-proxy has not answered since the Services last changed
 * @param reports see {@link PeerWatch#reports}
 */
record Comparison(
    AssignedAddress assignment,
    Set<Impairment> impairments,
    boolean unsynced,
    Map<String, Optional<PeerReport>> reports) {
  /** Each node needs a round to notice a fault that all of them share. */
  static final int URGENT_MILLIS = 1500;

  /** The kubelets do not deliver a configuration at the same moment. */
  private static final int DELIVERY_MILLIS = 2500;

  /** While kube-proxy restarts, its rules still work. */
  private static final int RESTART_MILLIS = 22_000;

  /**
   * For how many milliseconds a better node has to be ready before this one gives way; empty if
   * there is none. If the only better node is the holder, this one remains its standby.
   */
  Optional<Integer> patience(boolean holds) {
    return candidates()
        .filter(peer -> peer.role() == Role.STANDBY || (holds && peer.role() == Role.HOLDER))
        .map(Candidate::impairments)
        .filter(theirs -> Impairment.isBetter(theirs, impairments))
        .flatMap(theirs -> impairments.stream().filter(own -> !theirs.contains(own)))
        .map(this::patienceWith)
        .min(Integer::compare);
  }

  private int patienceWith(Impairment own) {
    return switch (own) {
      case NO_READY_POD -> 0;
      case NETWORK_UNAVAILABLE, PROXY_UNHEALTHY, NO_FORWARDING, NO_RULES -> URGENT_MILLIS;
      case CORDONED, NODE_DELETED, OLD_CONFIGURATION, OLD_PORTS -> DELIVERY_MILLIS;
      case PROXY_SILENT -> unsynced ? URGENT_MILLIS : RESTART_MILLIS;
    };
  }

  /** Whether a peer that is no worse than this node holds the address, or would take it. */
  boolean isDispensable() {
    return candidates()
        .anyMatch(
            peer ->
                peer.role() != Role.PASSIVE
                    && !Impairment.isBetter(impairments, peer.impairments()));
  }

  /** The best rank among the peers that hold the address. */
  Optional<Integer> otherHolder() {
    return assignment.peers().stream()
        .filter(peer -> candidate(peer).filter(one -> one.role() == Role.HOLDER).isPresent())
        .map(peer -> PoolConfigWriter.rank(assignment.instance(), peer))
        .min(Integer::compare);
  }

  /**
   * Whether this node loses traffic, and no peer answers. They may be down, of an older version, or
   * behind a firewall.
   */
  boolean failsWithoutReports() {
    return impairments.stream().anyMatch(Impairment::losesTraffic)
        && !assignment.peers().isEmpty()
        && assignment.peers().stream().allMatch(this::isSilent);
  }

  /** Whether this node has no ready pod, and a peer that does not answer may have one. */
  boolean mayMissReadyPod() {
    return impairments.contains(Impairment.NO_READY_POD)
        && assignment.peers().stream()
            .anyMatch(peer -> isSilent(peer) && assignment.hasServingPod(peer));
  }

  Stream<Candidate> candidates() {
    return assignment.peers().stream().flatMap(peer -> candidate(peer).stream());
  }

  private Optional<Candidate> candidate(PoolMember peer) {
    return reports
        .getOrDefault(peer.node(), Optional.empty())
        .map(report -> report.candidates().get(assignment.address()));
  }

  private boolean isSilent(PoolMember peer) {
    return reports.containsKey(peer.node()) && reports.get(peer.node()).isEmpty();
  }
}
