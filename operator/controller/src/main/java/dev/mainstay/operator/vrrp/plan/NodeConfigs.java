package dev.mainstay.operator.vrrp.plan;

import dev.mainstay.operator.protocol.config.NodeConfig;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The configurations of an endpoint's nodes, each parsed once. The texts stay beside the values,
 * because they are what is stored, and a node reports the hash of its text.
 *
 * @param texts by node
 * @param parsed by node, what its text says
 */
public record NodeConfigs(Map<String, String> texts, Map<String, NodeConfig> parsed) {
  public static final NodeConfigs NONE = read(Map.of());

  private static final NodeConfig EMPTY = NodeConfig.read("");

  public static NodeConfigs read(Map<String, String> texts) {
    Map<String, NodeConfig> parsed = new TreeMap<>();
    texts.forEach((node, text) -> parsed.put(node, NodeConfig.read(text)));
    return new NodeConfigs(Map.copyOf(texts), Collections.unmodifiableMap(parsed));
  }

  /** In the order of their names. */
  public Set<String> nodes() {
    return parsed.keySet();
  }

  public boolean isEmpty() {
    return texts.isEmpty();
  }

  public boolean has(String node) {
    return texts.containsKey(node);
  }

  /** Empty for a node without one. */
  public String text(String node) {
    return texts.getOrDefault(node, "");
  }

  /** Without any address for a node that has none. */
  public NodeConfig of(String node) {
    return parsed.getOrDefault(node, EMPTY);
  }

  public Stream<NodeConfig> stream() {
    return parsed.values().stream();
  }

  public boolean any(Predicate<NodeConfig> such) {
    return stream().anyMatch(such);
  }
}
