package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.List;
import java.util.Map;

/**
 * Targets that the probes of one resource observe. They come from the resource's status, so a
 * replica that does not lead only needs the resource.
 *
 * @param addresses virtual IPs
 * @param answerPort port of {@code /whoami} on them
 * @param statusPort port of {@code /status} on the nodes
 * @param nodes address by node name
 * @param candidates by virtual IP, nodes that may hold it, the highest priority first
 * @param clientPort port that clients use on the virtual IPs; 0 if it is not known
 * @param detectsPartialFailures whether API servers that serve badly are avoided
 */
public record EndpointTargets(
    String endpoint,
    List<IpAddress> addresses,
    int answerPort,
    int statusPort,
    Map<String, IpAddress> nodes,
    Map<IpAddress, List<String>> candidates,
    int clientPort,
    boolean detectsPartialFailures) {
  public EndpointTargets {
    addresses = List.copyOf(addresses);
    nodes = Map.copyOf(nodes);
    candidates = Map.copyOf(candidates);
  }
}
