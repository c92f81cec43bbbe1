package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.protocol.pool.Impairment;
import java.util.Set;

/**
 * How well this node serves one address, compared with its peers.
 *
 * @param able whether it has the pods that it needs, if only terminating ones
 * @param joinsHolder whether it may become the standby of another holder
 * @param faults the impairments, without a kube-proxy that is not meant to run
 * @param ports see {@code PeerReport.ports}
 */
record Assessment(
    boolean able,
    boolean givesWay,
    boolean joinsHolder,
    Set<Impairment> impairments,
    Set<Impairment> faults,
    int ports) {
  static final Assessment NOT_OFFERED = new Assessment(false, false, false, Set.of(), Set.of(), 0);
}
