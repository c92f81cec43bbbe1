package dev.mainstay.operator.endpoint.kubevip;

import dev.mainstay.operator.endpoint.dataplane.NodeHead;
import dev.mainstay.operator.endpoint.facts.Snapshot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Virtual IPs that stay on their node while the nodes change from keepalived to kube-vip. In
 * between no program has them, and the agent of the last node answers for them.
 */
final class Kept {
  private Kept() {}

  /** By node, the addresses that it keeps until a kube-vip has them. */
  static Map<String, Set<String>> of(Snapshot seen) {
    Map<String, Set<String>> kept = new TreeMap<>();
    List<String> last =
        seen.writtenVrrp().entrySet().stream()
            .filter(entry -> NodeHead.runsVrrp(entry.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    seen.writtenVrrp()
        .forEach(
            (node, text) -> {
              Set<String> addresses = new TreeSet<>();
              seen.addresses().stream()
                  .filter(
                      address ->
                          NodeHead.keeps(text, address)
                              ? !kubeVipHas(seen, address)
                              // The other nodes hand their addresses over to this one by VRRP.
                              : last.equals(List.of(node)))
                  .forEach(addresses::add);
              kept.put(node, addresses);
            });
    return kept;
  }

  /** Before kube-vip runs, an old report may still name the keepalived that has just ended. */
  private static boolean kubeVipHas(Snapshot seen, String address) {
    return seen.runsFurther()
        && seen.holders().agreed().getOrDefault(address, Optional.empty()).isPresent();
  }
}
