package dev.mainstay.e2e.bench.system;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.bench.fault.EtcdStop;
import dev.mainstay.e2e.bench.fault.Fault;
import dev.mainstay.e2e.bench.fault.NodeKill;
import dev.mainstay.e2e.bench.fault.ProcessKill;
import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.peers.KubeVip;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** kube-vip as a measured system. */
final class KubeVipInstallation extends KubeVip implements Competitor {
  private static final Pattern MODULE =
      Pattern.compile("(?m)^require github\\.com/kube-vip/kube-vip (v\\S+)$");

  KubeVipInstallation(KubeadmCluster cluster, String address, Lease lease) {
    super(cluster, address, lease);
  }

  static String configuration(Lease lease) {
    return "kube-vip %s, static pod of its own generator, ARP, lease %d/%d/%d s"
        .formatted(version(), lease.duration(), lease.renew(), lease.retry());
  }

  private static String version() {
    Path module = Checkout.root().resolve("e2e/lab/kube-vip/go.mod");
    try {
      Matcher matcher = MODULE.matcher(Files.readString(module));
      if (!matcher.find()) {
        throw new LabException(module + " requires no kube-vip");
      }
      return matcher.group(1);
    } catch (IOException e) {
      throw new LabException("cannot read " + module, e);
    }
  }

  @Override
  public int port() {
    return 6443;
  }

  @Override
  public List<Fault> faults(Scenario scenario) {
    return switch (scenario) {
      case NODE_KILL, OTHER_NODE_KILL -> List.of(new NodeKill(cluster()));
      case ETCD_STOP -> List.of(new EtcdStop(cluster()));
      case API_SERVER_KILL -> List.of(ProcessKill.apiServer(cluster()));
      case HAPROXY_KILL, KEEPALIVED_KILL, SWITCHOVER, ROLLOUT, UPGRADE -> List.of();
      case REBOOT, DRAINED_RESTART, THREE_DRAINS, UNSAFE_DRAIN, NODE_CHANGES -> List.of();
      case DEAF_HOLDER, DEAF_STANDBY, FIREWALL, LOST_PEERS, SMALL_MTU, HEAVY_LOSS, SLOW_LEADER ->
          List.of();
    };
  }
}
