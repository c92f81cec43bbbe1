package dev.mainstay.operator.vrrp.rollout;

import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.config.NodeConfig.Ports;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The stage that gives a new node its keepalived before any pod is replaced, so that the address
 * has a standby as soon as one could serve. As always, the members learn of the node first.
 */
public final class EarlyJoins {
  private EarlyJoins() {}

  /** Never waits, because a pod's replacement may be what the join needs. */
  public static Optional<RolloutStep> next(RolloutState s) {
    if (Peers.joiner(s).isEmpty() || s.nodeConfigs().isEmpty()) {
      return Optional.empty();
    }
    Map<String, String> texts = new HashMap<>();
    for (String node : s.wantedConfigs().nodes()) {
      Optional<String> text = servedPart(s, node);
      if (s.nodeConfigs().has(node) && text.isEmpty()) {
        return Optional.empty();
      }
      text.filter(_ -> s.nodeConfigs().has(node) || (s.canServe(node) && s.heard(node)))
          .ifPresent(served -> texts.put(node, served));
    }
    return VrrpRollout.configured(s.wanting(texts), _ -> Optional.empty())
        .filter(step -> !step.isPassive());
  }

  /**
   * The node's wanted configuration without a new port or virtual IP, for which the load balancers
   * have to be replaced first. Empty during a change of the provider, which has its own order.
   */
  static Optional<String> servedPart(RolloutState s, String node) {
    NodeConfig wanted = s.wantedConfigs().of(node);
    List<NodeConfig> written =
        Stream.concat(Stream.of(node), s.nodeConfigs().nodes().stream())
            .filter(s.nodeConfigs()::has)
            .map(s.nodeConfigs()::of)
            .toList();
    if (!wanted.runsVrrp() || !written.stream().allMatch(NodeConfig::runsVrrp)) {
      return Optional.empty();
    }
    // A text that somebody has damaged names no ports.
    Ports ports =
        written.stream()
            .map(one -> one.head().ports())
            .filter(p -> p.client() > 0)
            .findFirst()
            .orElse(wanted.head().ports());
    List<IpAddress> addresses =
        (written.isEmpty() ? List.of(wanted) : written)
            .stream().flatMap(one -> one.vips().stream()).map(Vip::address).toList();
    NodeConfig served = wanted.limitedTo(ports, addresses);
    return Optional.of(served)
        .filter(NodeConfig::runsVrrp)
        .map(config -> config.equals(wanted) ? Peers.wanted(s, node) : config.text());
  }
}
