package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PeerReport;
import dev.mainstay.operator.protocol.pool.PeerReport.Candidate;
import dev.mainstay.operator.protocol.pool.PoolReport.Address;
import dev.mainstay.operator.protocol.pool.PoolReport.State;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a round tells the operator and the peers about the addresses.
 *
 * @param held those that the kernel has
 * @param running those for which a working keepalived runs VRRP
 */
record AddressReports(List<Eligibility> all, Set<IpAddress> held, Set<IpAddress> running) {
  List<Address> forOperator(FaultTexts faults) {
    Map<IpAddress, Address> entries = new LinkedHashMap<>();
    held.forEach(address -> entries.put(address, new Address(address, State.HOLDS, "")));
    for (Eligibility one : all) {
      IpAddress address = one.assignment().address();
      if (held.contains(address)) {
        entries.put(
            address, new Address(address, State.HOLDS, faults.worstOf(one.assessment().faults())));
      } else {
        one.entry(running.contains(address)).ifPresent(entry -> entries.put(address, entry));
      }
    }
    return List.copyOf(entries.values());
  }

  PeerReport forPeers(String configHash) {
    Map<IpAddress, Candidate> candidates = new HashMap<>();
    for (Eligibility one : all) {
      IpAddress address = one.assignment().address();
      if (one.assignment().isOffered()) {
        candidates.put(address, one.candidate(running.contains(address), held.contains(address)));
      }
    }
    return new PeerReport(configHash, candidates);
  }
}
