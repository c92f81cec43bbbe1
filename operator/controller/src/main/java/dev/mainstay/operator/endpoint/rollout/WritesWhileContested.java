package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.operator.endpoint.dataplane.NodeHead;
import dev.mainstay.operator.endpoint.rollout.Step.Wait;
import dev.mainstay.operator.endpoint.rollout.Step.WriteConfig;
import dev.mainstay.operator.status.EndpointReason;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides which configurations may be written while several nodes have the same virtual IP. A node
 * that starts VRRP now could become one more holder. So only configurations that can end the
 * conflict are written.
 */
final class WritesWhileContested {
  private static final Pattern SOURCE = Pattern.compile("(?m)^ *unicast_src_ip (\\S+)$");

  private WritesWhileContested() {}

  /** A line of a VRRP instance by which a member recognises the other members. */
  private record Introduction(String instance, String line) {}

  /**
   * keepalived drops the advertisements of a node that is not in its list of peers, or that has
   * another router id. Two such members both hold the address until one of them gets its new
   * configuration.
   */
  static Optional<Step> membersIntroduced(RolloutState s) {
    // A node that leaves must stay in the list of peers until it has stopped, and the new
    // configuration may not contain it.
    if (s.contested().isEmpty() || PeerRemoval.leaversGone(s).isPresent()) {
      return Optional.empty();
    }
    return Peers.members(s).stream()
        .filter(node -> ignoresMember(s, node))
        .findFirst()
        .map(
            node ->
                Peers.firstUnconfirmed(s)
                    .orElseGet(() -> new WriteConfig(node, Peers.wanted(s, node))));
  }

  /**
   * All other steps wait. Nodes that run VRRP already are an exception, because they do not become
   * additional holders.
   */
  static Optional<Step> othersWait(RolloutState s) {
    if (s.contested().isEmpty()) {
      return Optional.empty();
    }
    // A configuration for kube-vip ends a keepalived, and cannot start one.
    if (Peers.outdated(s).filter(node -> NodeHead.runsVrrp(Peers.wanted(s, node))).isPresent()) {
      return Optional.of(new Wait(EndpointReason.WAITING_FOR_HOLDER, s.doubt()));
    }
    return Peers.joiner(s)
        .filter(node -> !s.atWork(node))
        .map(
            node ->
                new Wait(
                    EndpointReason.WAITING_FOR_HOLDER,
                    "Node %s starts VRRP when only one node has each virtual IP. %s"
                        .formatted(node, s.doubt())));
  }

  private static boolean ignoresMember(RolloutState s, String node) {
    Set<String> members =
        s.nodeConfigs().values().stream()
            .flatMap(text -> SOURCE.matcher(text).results())
            .map(source -> source.group(1))
            .collect(Collectors.toSet());
    String written = s.nodeConfigs().getOrDefault(node, "");
    Set<Introduction> missing = introductions(Peers.wanted(s, node), members);
    missing.removeAll(introductions(written, members));
    // An address that the node does not run yet can wait.
    return missing.stream().anyMatch(i -> written.contains(i.instance()));
  }

  private static Set<Introduction> introductions(String text, Set<String> members) {
    Set<Introduction> found = new HashSet<>();
    String instance = "";
    for (String line : text.lines().map(String::strip).toList()) {
      if (line.startsWith("vrrp_instance ")) {
        instance = line;
      } else if (line.startsWith("virtual_router_id ")
          || members.stream().anyMatch(member -> line.equals(member + " min_ttl 255"))) {
        found.add(new Introduction(instance, line));
      }
    }
    return found;
  }
}
