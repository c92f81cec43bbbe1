package dev.mainstay.operator.endpoint.dataplane;

import dev.mainstay.operator.protocol.config.ConfigHash;
import java.util.Map;

/**
 * All configuration files of one plan.
 *
 * @param loadBalancer haproxy.cfg of both twins on every node; empty text while there is no backend
 * @param servers the API servers that the load balancers should have in the end
 * @param nodes by node, the configuration that its agent reads
 */
public record Rendering(String loadBalancer, ServerList servers, Map<String, String> nodes) {
  public static final Rendering NONE = new Rendering("", ServerList.NONE, Map.of());

  public Rendering {
    nodes = Map.copyOf(nodes);
  }

  /** What a HAProxy reports once it has both its configuration and the servers. */
  public String loadBalancerHash() {
    return ConfigHash.of(loadBalancer) + servers.id();
  }
}
