package dev.mainstay.e2e.lab;

import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Volume;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Creates and removes the containers of an {@link ExternalEtcd}. They have the cluster's label, so
 * they are removed together with the cluster, also after a crashed run.
 */
final class EtcdContainers {
  static final String SCRIPT = "/etc/lab/etcd.sh";
  static final String DATA = "/var/lib/etcd";
  private static final String ETCD = NodeContainers.CLUSTER + ".etcd";

  private EtcdContainers() {}

  /** Creates a stopped member. It runs {@link #SCRIPT} when it is started. */
  static EtcdMember create(
      String cluster, boolean kept, String image, String etcd, String member, String address) {
    Map<String, String> labels = new HashMap<>(NodeContainers.ownerLabels(cluster, kept));
    labels.put(ETCD, etcd);
    String id =
        LabDocker.client()
            .createContainerCmd(image)
            .withName(NodeContainers.networkName(cluster) + "-etcd-" + member)
            .withHostName(member)
            .withEntrypoint("sh", SCRIPT)
            .withIpv4Address(address)
            .withLabels(labels)
            // A volume, because overlayfs copies the whole database before the first write.
            .withVolumes(new Volume(DATA))
            .withHostConfig(
                HostConfig.newHostConfig()
                    .withNetworkMode(NodeContainers.networkName(cluster))
                    .withCapAdd(Capability.NET_ADMIN))
            .exec()
            .getId();
    return new EtcdMember(member, address, id);
  }

  /** Returns the last lines of a member's log, for error messages. */
  static String lastLines(EtcdMember member) {
    return LabDocker.logs(member.containerId(), 10).stderr(); // where etcd logs
  }

  /** Removes all members of an etcd with their data. Does nothing if there are none. */
  static void remove(String cluster, String etcd) {
    var found =
        LabDocker.client()
            .listContainersCmd()
            .withShowAll(true)
            .withLabelFilter(List.of(NodeContainers.CLUSTER + "=" + cluster, ETCD + "=" + etcd))
            .exec();
    Parallel.each(found, container -> LabDocker.remove(container.getId()));
  }
}
