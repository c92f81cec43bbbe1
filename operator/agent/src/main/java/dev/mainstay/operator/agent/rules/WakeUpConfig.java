package dev.mainstay.operator.agent.rules;

import java.util.List;

/**
 * What a node's configuration says about the clients of the virtual IPs.
 *
 * @param port that clients use; 0 in the configuration of an older operator
 * @param apiPort of the API servers, which also answer on a virtual IP
 * @param instances each virtual IP with this node's own address and those of the other nodes that
 *     may hold it. Without those that are announced by BGP, because they never move
 */
public record WakeUpConfig(int port, int apiPort, List<Vrrp> instances) {
  public static final WakeUpConfig NONE = new WakeUpConfig(0, 0, List.of());

  public WakeUpConfig {
    instances = List.copyOf(instances);
  }
}
