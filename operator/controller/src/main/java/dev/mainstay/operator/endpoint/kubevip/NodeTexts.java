package dev.mainstay.operator.endpoint.kubevip;

import static dev.mainstay.operator.protocol.config.ConfigWord.address;
import static dev.mainstay.operator.protocol.config.ConfigWord.host;
import static dev.mainstay.operator.protocol.config.ConfigWord.joined;
import static dev.mainstay.operator.protocol.config.ConfigWord.networkInterface;
import static dev.mainstay.operator.protocol.config.ConfigWord.whole;
import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.operator.endpoint.dataplane.NodeHead;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.plan.EndpointPlan.Candidate;
import dev.mainstay.operator.endpoint.plan.EndpointPlan.Instance;
import dev.mainstay.operator.protocol.config.ConfigWord;
import dev.mainstay.operator.protocol.config.ConfigWriter;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The configuration of each node agent. kube-vip itself reads none: its settings are in its pod,
 * and these lines say what the agent has to watch.
 */
final class NodeTexts {
  private NodeTexts() {}

  /**
   * Renders everything.
   *
   * @param written text by node as it is now
   * @param kept by node, the addresses for which it answers until a kube-vip has them
   * @param takeoverMillis time until other nodes certainly serve the clients of a dead one
   */
  static Map<String, String> of(
      EndpointPlan plan,
      long generation,
      Map<String, String> written,
      Map<String, Set<IpAddress>> kept,
      int takeoverMillis) {
    Map<IpAddress, Integer> networks = Networks.of(plan, written.values());
    Map<String, String> texts = new TreeMap<>();
    for (String node : plan.candidates()) {
      texts.put(
          node,
          NodeHead.newest(
              written.getOrDefault(node, ""),
              generation,
              g ->
                  render(
                      plan, node, g, networks, kept.getOrDefault(node, Set.of()), takeoverMillis)));
    }
    return texts;
  }

  private static String render(
      EndpointPlan plan,
      String node,
      long generation,
      Map<IpAddress, Integer> networks,
      Set<IpAddress> kept,
      int takeoverMillis) {
    var file = new ConfigWriter();
    NodeHead.write(file, plan, node, generation, takeoverMillis);
    for (Instance instance : plan.instances()) {
      instance.candidates().stream()
          .filter(candidate -> candidate.node().equals(node))
          .forEach(
              candidate -> {
                file.line(
                    word("# mainstay instance"),
                    joined(word("address="), host(instance.address())),
                    joined(word("interface="), networkInterface(candidate.iface())),
                    joined(word("network="), whole(networks.getOrDefault(instance.address(), 0))));
                if (!plan.spec().routed()) {
                  peers(file, instance, candidate);
                }
                if (kept.contains(instance.address())) {
                  file.line(
                      word(NodeHead.KEEP),
                      joined(word("address="), host(instance.address())),
                      joined(word("interface="), networkInterface(candidate.iface())),
                      joined(word("source="), address(candidate.source())));
                }
              });
    }
    return file.text();
  }

  /** The nodes that share their lists of clients. With keepalived, they are its VRRP peers. */
  private static void peers(ConfigWriter file, Instance instance, Candidate self) {
    ConfigWord[] others =
        instance.candidates().stream()
            .filter(other -> !other.equals(self))
            .map(Candidate::source)
            .sorted()
            .flatMap(source -> Stream.of(word(","), address(source)))
            .skip(1)
            .toArray(ConfigWord[]::new);
    if (others.length > 0) {
      file.line(
          word("# mainstay peers"),
          joined(word("address="), host(instance.address())),
          joined(word("source="), address(self.source())),
          joined(word("others="), joined(others)));
    }
  }
}
