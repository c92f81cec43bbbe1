package dev.mainstay.operator.endpoint.kubevip;

import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.kube.Names;
import dev.mainstay.operator.vrrp.dataplane.ChildSettings;
import dev.mainstay.operator.vrrp.dataplane.ConfigMaps;
import dev.mainstay.operator.vrrp.dataplane.Operand;
import dev.mainstay.operator.vrrp.dataplane.Workload;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;
import java.util.Map;
import java.util.TreeMap;

/**
 * Gives each kube-vip the IPv4 InternalIP of its node as BGP router id, in a file for each node. No
 * field of a pod has that address: {@code status.hostIP} is IPv6 where that is the first family of
 * the cluster, and {@code status.hostIPs} is a list.
 */
final class RouterIds {
  private static final String VOLUME = "router-ids";
  private static final String FOLDER = "/etc/mainstay/router-ids";

  private RouterIds() {}

  /** The DaemonSet of kube-vip with these files. */
  static Workload addTo(DaemonSet kubeVip, EndpointPlan plan, ChildSettings settings) {
    Map<String, String> files = new TreeMap<>();
    plan.instances().stream()
        .flatMap(instance -> instance.candidates().stream())
        .forEach(
            node ->
                files.put(
                    node.node() + ".json",
                    "{\"BGPConfig\": {\"RouterID\": \"%s\"}}\n".formatted(node.source())));
    ConfigMap config =
        new ConfigMapBuilder()
            .withMetadata(
                ConfigMaps.metadata(settings, Names.vip(settings.endpoint()) + "-bgp", "bgp")
                    .build())
            .withData(files)
            .build();
    return Workload.of(
        new DaemonSetBuilder(kubeVip)
            .editSpec()
            .editTemplate()
            .editSpec()
            .addToVolumes(Operand.configMap(VOLUME, config.getMetadata().getName()))
            .editFirstContainer()
            // The kubelet puts the name of the node in.
            .addToArgs("--config-file=" + FOLDER + "/$(vip_nodename).json")
            .addToVolumeMounts(Operand.readOnly(VOLUME, FOLDER))
            .endContainer()
            .endSpec()
            .endTemplate()
            .endSpec()
            .build(),
        config);
  }
}
