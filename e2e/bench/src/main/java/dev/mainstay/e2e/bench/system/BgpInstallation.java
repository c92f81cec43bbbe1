package dev.mainstay.e2e.bench.system;

import dev.mainstay.e2e.bench.fault.EtcdStop;
import dev.mainstay.e2e.bench.fault.Fault;
import dev.mainstay.e2e.bench.fault.NodeKill;
import dev.mainstay.e2e.bench.fault.ProcessKill;
import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Router;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Mainstay with BGP, seen by clients behind a router. All nodes have the address, so the node that
 * fails is any of them, and a part of the requests fails.
 */
final class BgpInstallation implements Installation {
  static final String CONFIGURATION = "spec.kubeVip.bgp, hold time 9 s, behind a BIRD router";

  private static final String VIRTUAL_IP = "198.51.100.10";
  private static final int PORT = 6443;
  private static final long ASN = 64512;

  private final KubeadmCluster cluster;
  private @Nullable MainstayInstallation mainstay;
  private @Nullable Router router;

  BgpInstallation(KubeadmCluster cluster) {
    this.cluster = cluster;
  }

  private static <T> T installed(@Nullable T part) {
    if (part == null) {
      throw new LabException("Mainstay is not installed");
    }
    return part;
  }

  @Override
  public void install() {
    Router started = cluster.router(cluster.virtualIp(5), VIRTUAL_IP, PORT, ASN);
    router = started;
    String bgp =
        "provider: KubeVip\n  kubeVip: {bgp: {asn: %d, holdTimeSeconds: 9, peers: [{address: %s, asn: %d}]}}"
            .formatted(ASN, started.address(), Router.ASN);
    var installation = new MainstayInstallation(cluster, VIRTUAL_IP, bgp);
    mainstay = installation;
    installation.install();
    awaitWhole(Duration.ofMinutes(3));
  }

  @Override
  public void remove() {
    installed(mainstay).remove();
    installed(router).close();
  }

  @Override
  public void awaitWhole(Duration limit) {
    installed(mainstay).awaitWhole(limit);
    Waiting.until(
        "the router uses all nodes",
        limit,
        Duration.ofSeconds(1),
        () -> cluster.controlPlaneNodes().stream().allMatch(installed(router)::uses));
  }

  @Override
  public LabNode holder() {
    return cluster.controlPlaneNodes().getFirst();
  }

  @Override
  public String address() {
    return installed(router).address();
  }

  @Override
  public int port() {
    return PORT;
  }

  /** Longer than the hold time. */
  @Override
  public Duration quiet() {
    return Duration.ofSeconds(12);
  }

  @Override
  public List<Fault> faults(Scenario scenario) {
    return switch (scenario) {
      case NODE_KILL, OTHER_NODE_KILL -> List.of(new NodeKill(cluster));
      case ETCD_STOP -> List.of(new EtcdStop(cluster));
      case API_SERVER_KILL -> List.of(ProcessKill.apiServer(cluster));
      case HAPROXY_KILL, KEEPALIVED_KILL, SWITCHOVER, ROLLOUT, UPGRADE -> List.of();
      case REBOOT, DRAINED_RESTART, THREE_DRAINS, UNSAFE_DRAIN, NODE_CHANGES -> List.of();
      case DEAF_HOLDER, DEAF_STANDBY, FIREWALL, LOST_PEERS, SMALL_MTU, HEAVY_LOSS, SLOW_LEADER ->
          List.of();
    };
  }
}
