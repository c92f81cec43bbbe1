package dev.mainstay.operator.kube;

/** Names of the operands of one resource. */
public final class Names {
  private Names() {}

  public static String loadBalancer(String endpoint, String twin) {
    return "mainstay-" + endpoint + "-lb-" + twin;
  }

  public static String loadBalancerConfig(String endpoint, String hash) {
    return "mainstay-" + endpoint + "-lb-" + hash;
  }

  public static String loadBalancerServers(String endpoint) {
    return "mainstay-" + endpoint + "-lb-servers";
  }

  /** Of the DaemonSet and the ConfigMap of an AddressPool. */
  public static String pool(String pool) {
    return "mainstay-pool-" + pool;
  }

  public static String vip(String endpoint) {
    return "mainstay-" + endpoint + "-vip";
  }

  /**
   * The Lease of kube-vip for a network. With another name, a second node would get the addresses.
   */
  public static String lease(String endpoint, int network) {
    return vip(endpoint) + "-" + network;
  }
}
