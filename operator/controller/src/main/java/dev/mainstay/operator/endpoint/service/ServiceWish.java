package dev.mainstay.operator.endpoint.service;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.status.ConditionResult;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What one ControlPlaneEndpoint wants of the Service, and what it can offer.
 *
 * @param wanted whether the spec asks for the virtual IP; false while the resource is removed
 * @param refusal why it does not get the Service although it asks
 * @param virtualIp the first address of the Service's family, with {@code spec.port}
 * @param answers whether that address leads to an API server now
 * @param apiServers the alternative to the virtual IP
 * @param staying virtual IPs that the endpoint goes on serving
 */
public record ServiceWish(
    String name,
    boolean wanted,
    Optional<ConditionResult> refusal,
    Destination virtualIp,
    boolean answers,
    Destination apiServers,
    List<IpAddress> staying) {

  /**
   * Reads the wish from a snapshot.
   *
   * @param family of the Service
   * @param oldest name of the oldest resource that asks for the Service
   * @param operatorPort port on which the operator's replicas look for API servers
   */
  public static ServiceWish of(
      EndpointFacts facts, Family family, boolean removing, String oldest, int operatorPort) {
    List<IpAddress> first =
        facts.addresses().stream().filter(a -> a.family() == family).limit(1).toList();
    int apiPort = facts.cluster().apiPort();
    Optional<ConditionResult> refusal = Optional.empty();
    if (!oldest.equals(facts.name())) {
      refusal = Optional.of(ServiceTexts.taken(facts.name(), oldest));
    } else if (first.isEmpty()) {
      refusal = Optional.of(ServiceTexts.otherFamily(facts.name(), family));
    } else if (operatorPort != apiPort) {
      refusal = Optional.of(ServiceTexts.operatorNeedsService(facts.name(), operatorPort, apiPort));
    }
    return new ServiceWish(
        facts.name(),
        facts.spec().servesKubernetesService() && !removing,
        refusal,
        new Destination(first, facts.spec().port()),
        first.stream().anyMatch(address -> answers(facts, address)),
        new Destination(apiServers(facts.nodes().values(), family, facts.backendsDown()), apiPort),
        removing ? List.of() : facts.addresses());
  }

  private static boolean answers(EndpointFacts facts, IpAddress address) {
    if (!facts.isConfigured(address) || !facts.anyBackendUp()) {
      return false;
    }
    if (facts.spec().routed()) {
      return !facts.announcing().getOrDefault(address, Set.of()).isEmpty();
    }
    var answer = facts.holders().answers().get(address);
    return answer != null && answer.answering() && !facts.holders().oneSided().containsKey(address);
  }

  /**
   * Addresses of the API servers that work. If none seems to, all of them: the operator has just
   * reached one, and an empty Service helps nobody.
   */
  static List<IpAddress> apiServers(
      Collection<Node> nodes, Family family, Collection<String> down) {
    List<IpAddress> working =
        addresses(
            nodes.stream().filter(n -> n.runsHostPods() && !down.contains(n.name())).toList(),
            family);
    return working.isEmpty() ? addresses(nodes, family) : working;
  }

  private static List<IpAddress> addresses(Collection<Node> nodes, Family family) {
    return nodes.stream().flatMap(node -> node.internalIp(family).stream()).toList();
  }
}
