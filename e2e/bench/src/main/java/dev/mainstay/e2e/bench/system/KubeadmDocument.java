package dev.mainstay.e2e.bench.system;

import dev.mainstay.e2e.bench.fault.EtcdStop;
import dev.mainstay.e2e.bench.fault.Fault;
import dev.mainstay.e2e.bench.fault.NodeKill;
import dev.mainstay.e2e.bench.fault.ProcessKill;
import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.peers.KeepalivedFiles;
import dev.mainstay.e2e.peers.StaticPodPeer;
import java.util.List;
import java.util.Map;

/** keepalived and HAProxy as static pods, with the settings from kubeadm's documentation. */
final class KubeadmDocument extends StaticPodPeer implements Competitor {

  private static final int PORT = 8443;

  KubeadmDocument(KubeadmCluster cluster, String address) {
    super(cluster, address);
  }

  static String configuration() {
    return "keepalived and HAProxy as static pods, settings of docs/ha-considerations.md of"
        + " kubernetes/kubeadm; Debian's packages, the versions of Mainstay's data plane";
  }

  @Override
  protected Map<String, String> files(LabNode node) {
    List<LabNode> nodes = cluster().controlPlaneNodes();
    return KeepalivedFiles.of(nodes, node.equals(nodes.getFirst()), address(), PORT);
  }

  @Override
  protected List<String> processes() {
    return List.of("^haproxy", "^keepalived");
  }

  /** keepalived moves the address back some seconds after a node has returned. */
  @Override
  protected int steadyLooks() {
    return 5;
  }

  @Override
  public int port() {
    return PORT;
  }

  @Override
  public List<Fault> faults(Scenario scenario) {
    return switch (scenario) {
      case NODE_KILL, OTHER_NODE_KILL -> List.of(new NodeKill(cluster()));
      case ETCD_STOP -> List.of(new EtcdStop(cluster()));
      case API_SERVER_KILL -> List.of(ProcessKill.apiServer(cluster()));
      case HAPROXY_KILL -> List.of(ProcessKill.haproxy(cluster(), PORT));
      case KEEPALIVED_KILL -> List.of(ProcessKill.keepalived(cluster()));
      case SWITCHOVER, ROLLOUT, UPGRADE -> List.of();
      case REBOOT, DRAINED_RESTART, THREE_DRAINS, UNSAFE_DRAIN, NODE_CHANGES -> List.of();
      case DEAF_HOLDER, DEAF_STANDBY, FIREWALL, LOST_PEERS, SMALL_MTU, HEAVY_LOSS, SLOW_LEADER ->
          List.of();
    };
  }
}
