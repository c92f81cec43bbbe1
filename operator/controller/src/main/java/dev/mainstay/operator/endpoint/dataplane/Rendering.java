package dev.mainstay.operator.endpoint.dataplane;

import java.util.Map;

/**
 * All configuration files of one plan.
 *
 * @param loadBalancer haproxy.cfg of both twins on every node; empty text while there is no backend
 * @param nodes by node, the configuration that its agent reads
 */
public record Rendering(String loadBalancer, Map<String, String> nodes) {
  public static final Rendering NONE = new Rendering("", Map.of());

  public Rendering {
    nodes = Map.copyOf(nodes);
  }
}
