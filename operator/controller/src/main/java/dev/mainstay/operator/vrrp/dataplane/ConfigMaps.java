package dev.mainstay.operator.vrrp.dataplane;

import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Names;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The ConfigMap with the configurations of a resource's nodes. */
public final class ConfigMaps {
  private static final String VIP_SUFFIX = ".conf";

  private ConfigMaps() {}

  /**
   * Configurations of all nodes. This ConfigMap is changed in place.
   *
   * @param textByNode one configuration per node; empty while no agent has reported yet
   * @param allocation JSON that only the operator reads
   */
  public static ConfigMap vip(
      ChildSettings settings, Map<String, String> textByNode, String allocation) {
    Map<String, String> data = new TreeMap<>();
    textByNode.forEach((node, text) -> data.put(vipKey(node), text));
    var builder =
        new ConfigMapBuilder()
            .withMetadata(
                metadata(settings, Names.vip(settings.endpoint()), "vip")
                    .addToAnnotations(Labels.ALLOCATION, allocation)
                    .build());
    return data.isEmpty() ? builder.build() : builder.withData(data).build();
  }

  /**
   * This ConfigMap while the endpoint is being removed. keepalived has to stop on each node that
   * has no text any more, also on the last one. Without the key {@code removed} the agents would
   * treat a ConfigMap without texts as lost data, and keep keepalived running.
   *
   * @param kept virtual IPs that stay on their holder as ordinary addresses
   */
  public static ConfigMap vipOnRemoval(
      ChildSettings settings,
      Map<String, String> textByNode,
      String allocation,
      Collection<IpAddress> kept) {
    return new ConfigMapBuilder(vip(settings, textByNode, allocation))
        .addToData(
            "removed",
            Stream.concat(
                    Stream.of("true"), kept.stream().sorted().map(a -> "keep " + a.hostPrefix()))
                .collect(Collectors.joining("\n")))
        .build();
  }

  /** Key of one node's text in the ConfigMap of {@link #vip}. */
  public static String vipKey(String node) {
    return node + VIP_SUFFIX;
  }

  /** What such a ConfigMap has for the nodes. */
  public static NodeConfigs nodeConfigs(@Nullable ConfigMap config) {
    Map<String, String> byNode = new HashMap<>();
    if (config != null && config.getData() != null) {
      config
          .getData()
          .forEach(
              (key, text) -> {
                if (key.endsWith(VIP_SUFFIX) && key.length() > VIP_SUFFIX.length()) {
                  byNode.put(key.substring(0, key.length() - VIP_SUFFIX.length()), text);
                }
              });
    }
    return NodeConfigs.read(byNode);
  }

  /** For any ConfigMap of the resource. */
  public static ObjectMetaBuilder metadata(ChildSettings settings, String name, String component) {
    return new ObjectMetaBuilder()
        .withName(name)
        .withNamespace(settings.namespace())
        .withLabels(new TreeMap<>(Labels.operand(settings.endpoint(), component)));
  }
}
