package dev.mainstay.e2e.lab;

import com.github.dockerjava.api.model.HostConfig;

/** An HAProxy on a machine of its own in the nodes' network. It is removed with the cluster. */
public final class ExternalBalancer {
  private static final String FILE = "/etc/balancer.cfg";

  private ExternalBalancer() {}

  /** It has the cluster's first virtual IP. {@code image}: any that has HAProxy. */
  public static void start(KubeadmCluster cluster, String image, String configuration) {
    String network = NodeContainers.networkName(cluster.name());
    String id =
        LabDocker.client()
            .createContainerCmd(image)
            .withName(network + "-balancer")
            .withEntrypoint("haproxy", "-db", "-f", FILE)
            .withIpv4Address(cluster.virtualIp(0))
            .withLabels(NodeContainers.ownerLabels(cluster.name(), false))
            .withHostConfig(HostConfig.newHostConfig().withNetworkMode(network))
            .exec()
            .getId();
    LabDocker.write(id, FILE, configuration);
    LabDocker.client().startContainerCmd(id).exec();
  }
}
