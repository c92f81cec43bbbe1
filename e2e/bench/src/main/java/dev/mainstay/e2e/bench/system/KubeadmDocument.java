package dev.mainstay.e2e.bench.system;

import dev.mainstay.e2e.bench.fault.EtcdStop;
import dev.mainstay.e2e.bench.fault.Fault;
import dev.mainstay.e2e.bench.fault.NodeKill;
import dev.mainstay.e2e.bench.fault.ProcessKill;
import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.peers.StaticPodPeer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** keepalived and HAProxy as static pods, with the settings from kubeadm's documentation. */
final class KubeadmDocument extends StaticPodPeer implements Competitor {
  private static final String FOLDER = "/peers/kubeadm-document/";
  private static final int PORT = 8443;

  /** Contains both daemons. */
  static final String IMAGE = "mainstay/lab-kubeadm-document:dev";

  /**
   * Resources by their path on a node. The pods are last, so that their configuration already
   * exists when they start.
   */
  private static final Map<String, String> PATHS = new LinkedHashMap<>();

  static {
    PATHS.put("/etc/keepalived/keepalived.conf", "keepalived.conf");
    PATHS.put("/etc/keepalived/check_apiserver.sh", "check_apiserver.sh");
    PATHS.put("/etc/haproxy/haproxy.cfg", "haproxy.cfg");
    PATHS.put("/etc/kubernetes/manifests/haproxy.yaml", "haproxy.yaml");
    PATHS.put("/etc/kubernetes/manifests/keepalived.yaml", "keepalived.yaml");
  }

  KubeadmDocument(KubeadmCluster cluster, String address) {
    super(cluster, address);
  }

  static String configuration() {
    return "keepalived and HAProxy as static pods, settings of docs/ha-considerations.md of"
        + " kubernetes/kubeadm; Debian's packages, the versions of Mainstay's data plane";
  }

  @Override
  protected Map<String, String> files(LabNode node) {
    return files(cluster().controlPlaneNodes(), node, address());
  }

  /**
   * Returns the content of each file by its path. Pure.
   *
   * @param nodes all nodes that can hold the address; the first one starts as master
   */
  static Map<String, String> files(List<LabNode> nodes, LabNode node, String address) {
    boolean first = node.equals(nodes.getFirst());
    String servers =
        nodes.stream()
            .map(n -> "    server %s %s:6443 check verify none".formatted(n.name(), n.address()))
            .collect(Collectors.joining("\n"));
    Map<String, String> values =
        Map.of(
            "STATE",
            first ? "MASTER" : "BACKUP",
            "PRIORITY",
            first ? "101" : "100",
            "ADDRESS",
            address,
            "PORT",
            String.valueOf(PORT),
            "SERVERS",
            servers);
    Map<String, String> files = new LinkedHashMap<>();
    PATHS.forEach((path, resource) -> files.put(path, filled(read(resource), values)));
    return files;
  }

  /** Replaces each {@code @NAME@} by its value. */
  private static String filled(String text, Map<String, String> values) {
    String filled = text;
    for (Map.Entry<String, String> value : values.entrySet()) {
      filled = filled.replace("@" + value.getKey() + "@", value.getValue());
    }
    return filled;
  }

  private static String read(String resource) {
    try (InputStream in = KubeadmDocument.class.getResourceAsStream(FOLDER + resource)) {
      if (in == null) {
        throw new LabException("no resource " + FOLDER + resource);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new LabException("cannot read " + FOLDER + resource, e);
    }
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
      case REBOOT, DRAINED_RESTART, THREE_DRAINS, UNSAFE_DRAIN -> List.of();
      case DEAF_HOLDER, DEAF_STANDBY, FIREWALL, LOST_PEERS, SMALL_MTU, HEAVY_LOSS, SLOW_LEADER ->
          List.of();
    };
  }
}
