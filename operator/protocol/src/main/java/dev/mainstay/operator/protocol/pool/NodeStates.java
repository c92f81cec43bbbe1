package dev.mainstay.operator.protocol.pool;

import static dev.mainstay.operator.protocol.lines.Lines.pair;

import dev.mainstay.operator.protocol.lines.Lines;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What Kubernetes knows about the nodes of a pool. The agents cannot read the API.
 *
 * @param networkUnavailable nodes with this condition
 * @param serving by address with the policy Local, the nodes with a pod that serves. Unlike
 *     kube-proxy's health port, this includes terminating pods
 */
public record NodeStates(
    List<String> cordoned, List<String> networkUnavailable, Map<IpAddress, List<String>> serving) {
  public static final NodeStates NONE = new NodeStates(List.of(), List.of(), Map.of());

  public NodeStates {
    cordoned = List.copyOf(cordoned);
    networkUnavailable = List.copyOf(networkUnavailable);
    serving = Map.copyOf(serving);
  }

  public boolean serves(String node, IpAddress address) {
    return serving.getOrDefault(address, List.of()).contains(node);
  }

  static NodeStates read(List<Lines.Line> lines) {
    Map<IpAddress, List<String>> serving = new HashMap<>();
    Lines.of(lines, "serving")
        .forEach(line -> serving.put(line.address("address"), line.list("nodes", name -> name)));
    return new NodeStates(names(lines, "cordoned"), names(lines, "network-unavailable"), serving);
  }

  private static List<String> names(List<Lines.Line> lines, String kind) {
    return Lines.of(lines, kind).map(line -> line.text("node")).toList();
  }

  String lines() {
    var text = new StringBuilder();
    cordoned.forEach(node -> text.append("cordoned" + pair("node", node) + "\n"));
    networkUnavailable.forEach(
        node -> text.append("network-unavailable" + pair("node", node) + "\n"));
    new TreeMap<>(serving)
        .forEach(
            (address, nodes) ->
                text.append("serving" + pair("address", address) + pair("nodes", nodes) + "\n"));
    return text.toString();
  }
}
