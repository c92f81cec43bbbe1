package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.Stopwatch;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.PortSlot;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.vrrp.dataplane.ChildSettings;
import dev.mainstay.operator.vrrp.plan.Component;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Keeps the pods of a node that is no longer selected until its agent has cleaned up. The agent
 * does so some seconds after its configuration is gone. Nobody else removes its nftables rules, or
 * an address that was announced by BGP.
 */
public final class LeavingNodes {
  /** The agent needs about five seconds. One that does not answer must not keep its node. */
  static final Duration LIMIT = Duration.ofSeconds(30);

  /** Nodes whose configuration is gone, and that still have their pods. */
  private final Stopwatch<String> ending;

  public LeavingNodes(LongSupplier nanos) {
    this.ending = new Stopwatch<>(nanos);
  }

  /** The agents of nodes that are not selected, which no probe watches. */
  public interface Agents {
    /** Empty if the agent gives no report. */
    Optional<NodeReport> ask(IpAddress address, int statusPort);
  }

  /** The same settings, with pods on the nodes that have not finished leaving. */
  public ChildSettings keepPods(ChildSettings settings, EndpointFacts facts, Agents agents) {
    Set<String> leaving = new TreeSet<>(seated(facts));
    leaving.removeAll(settings.seated());
    leaving.removeAll(facts.nodes().keySet());
    ending.retain(leaving);
    int port = new PortSlot(settings.slot()).statusPort();
    return settings.alsoSeated(
        facts.cluster().nodes().stream()
            .filter(node -> leaving.contains(node.name()) && node.runsHostPods())
            .filter(node -> ending.time(node.name(), true).compareTo(LIMIT) < 0)
            .filter(node -> !hasEnded(node.internalIp().flatMap(ip -> agents.ask(ip, port))))
            .map(Node::name)
            .toList());
  }

  /** Nodes that have an agent because its DaemonSet names them. */
  private static List<String> seated(EndpointFacts facts) {
    return Optional.ofNullable(facts.daemonSets().get(Component.VIP))
        .map(set -> Labels.annotation(set, Labels.SEATED))
        .map(names -> List.of(names.split(",", -1)))
        .orElse(List.of());
  }

  private static boolean hasEnded(Optional<NodeReport> report) {
    return report.filter(said -> said.vrrp().isEmpty()).isPresent();
  }
}
