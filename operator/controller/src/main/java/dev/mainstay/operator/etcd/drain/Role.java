package dev.mainstay.operator.etcd.drain;

import dev.mainstay.operator.protocol.config.ConfigHash;

/**
 * The two pods of a node. The detector's name sorts first, because Ansible evicts pods in order and
 * stops at the first refusal.
 */
public enum Role {
  /** It has no budget. A drain evicts it at once, and so the operator learns of the drain. */
  DETECTOR("drain-detector"),
  /** Its budget refuses every eviction, so a drain waits until this pod is deleted. */
  GUARD("drain-guard");

  private static final int MAX_LABEL = 63;

  private final String component;

  Role(String component) {
    this.component = component;
  }

  public String podName(String node) {
    return "mainstay-" + component + "-" + label(node);
  }

  String component() {
    return component;
  }

  /** The node's name, cut to the length of a label's value if it is longer. */
  public static String label(String node) {
    if (node.length() <= MAX_LABEL) {
      return node;
    }
    String hash = "-" + ConfigHash.of(node);
    // In the name of a pod, no dash may follow a dot.
    return node.substring(0, MAX_LABEL - hash.length()).replace('.', '-') + hash;
  }
}
