package dev.mainstay.operator.etcd.observe;

import dev.mainstay.api.v1alpha1.GuardStatus.LeaderMove;
import dev.mainstay.operator.etcd.quorum.NodeFact;
import dev.mainstay.operator.etcd.quorum.Rules;
import dev.mainstay.operator.status.Layout;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The members to ask, according to the resource and the last known nodes. The prober reads it once
 * in each round. The last value stays valid while the API server does not answer.
 *
 * @param topology name of the EtcdTopology; empty if there is none, and then nobody is asked
 * @param clientPort of etcd on every node
 * @param nodes the nodes that the resource selects
 * @param apiReachable false while our own API calls that need etcd fail, such as renewing a lease;
 *     this is the second witness for a lost quorum. Reads from a cache do not count.
 * @param minFaultTolerance 0 to 3, from {@code spec.expectations} like {@code expectedMembers} and
 *     the two flags after it
 * @param endpoints URLs of an external etcd with https, host and port; empty for a stacked one
 * @param zones zones of those endpoints, by host without brackets; an empty text if one has none
 * @param expectedMembers how many voters there should be; 0 if the resource does not say
 * @param otherNodes the nodes that the resource does not select, which are all nodes with an
 *     external etcd; there may be thousands
 * @param layout which certificates the sidecar found; OTHER with an external etcd
 * @param electionTimeoutSeconds of etcd; 0 if the resource does not say
 * @param leaderMoves those that the operator asked for, from the status of the resource
 * @param backupRuns whether a backup is being taken, from the same status
 */
public record EtcdTargets(
    String topology,
    int clientPort,
    List<NodeFact> nodes,
    boolean apiReachable,
    int minFaultTolerance,
    List<URI> endpoints,
    Map<String, String> zones,
    int expectedMembers,
    boolean requireZoneTolerance,
    boolean allowEven,
    List<NodeFact> otherNodes,
    Layout layout,
    int electionTimeoutSeconds,
    List<LeaderMove> leaderMoves,
    boolean backupRuns) {
  /** An election begins after up to two timeouts, and a split vote needs a second one. */
  private static final int ELECTION_TIMEOUTS = 5;

  public EtcdTargets {
    nodes = List.copyOf(nodes);
    endpoints = List.copyOf(endpoints);
    zones = Map.copyOf(zones);
    otherNodes = List.copyOf(otherNodes);
    leaderMoves = List.copyOf(leaderMoves);
  }

  /** Whether the members run on the nodes. Otherwise {@link #endpoints} names them. */
  public boolean stacked() {
    return endpoints.isEmpty();
  }

  /** {@code least}: the hold time that the interval of the probes needs. */
  Rules rules(Duration least) {
    Duration elections = electionTimeout().multipliedBy(ELECTION_TIMEOUTS);
    Duration hold = elections.compareTo(least) > 0 ? elections : least;
    return new Rules(
        hold, minFaultTolerance, expectedMembers, requireZoneTolerance, allowEven, leaderMoves);
  }

  /**
   * etcd does not tell it. Its default, and that of kubeadm, is 1 s. k3s, RKE2 and kubespray set 5
   * s, which is also the safe guess for a stacked etcd of unknown origin.
   */
  private Duration electionTimeout() {
    int usual = stacked() && layout != Layout.KUBEADM ? 5 : 1;
    return Duration.ofSeconds(electionTimeoutSeconds == 0 ? usual : electionTimeoutSeconds);
  }

  /** A copy that says whether an API server can be reached, and which certificates are here. */
  public EtcdTargets seenWith(boolean reachable, Layout found) {
    return new EtcdTargets(
        topology,
        clientPort,
        nodes,
        reachable,
        minFaultTolerance,
        endpoints,
        zones,
        expectedMembers,
        requireZoneTolerance,
        allowEven,
        otherNodes,
        stacked() ? found : Layout.OTHER,
        electionTimeoutSeconds,
        leaderMoves,
        backupRuns);
  }
}
