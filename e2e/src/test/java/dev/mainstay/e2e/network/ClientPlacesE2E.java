package dev.mainstay.e2e.network;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Port 6443 of the virtual IP leads to the load balancers from every place that a client can be in,
 * with both ways in which kube-proxy writes its rules. The holder's API server is down meanwhile,
 * so only a load balancer can answer.
 */
@RequiresDocker
@Tag("whole")
class ClientPlacesE2E {

  /** The node itself, and two pod networks. */
  private static final List<String> PLACES =
      List.of("", "ip netns exec pod-with-gateway", "ip netns exec pod-without-gateway");

  /**
   * Two network namespaces with addresses of the node's pod range. The interface of the second one
   * has no IPv4 address on the node's side, as in some pod networks.
   */
  private static final String PODS =
      """
      range=$(awk -v me="$(hostname)" '$1 == me {print "10.244." $3}' /etc/lab/nodes)
      pod() { # NAME INTERFACE ADDRESS GATEWAY
        ip netns add "$1"
        ip link add "$2" type veth peer name eth0 netns "$1"
        ip link set "$2" up
        ip route add "$3" dev "$2"
        ip -n "$1" address add "$3/32" dev eth0
        ip -n "$1" link set eth0 up
        ip -n "$1" route add "$4" dev eth0
        ip -n "$1" route add default via "$4"
      }
      pod pod-with-gateway lab-gw "$range.250" "$range.249"
      ip address add "$range.249/32" dev lab-gw
      pod pod-without-gateway lab-nogw "$range.251" 169.254.1.1
      sysctl -qw net.ipv4.conf.lab-nogw.proxy_arp=1 net.ipv4.neigh.lab-nogw.proxy_delay=0
      """;

  @ParameterizedTest
  @ValueSource(strings = {"iptables", "nftables"})
  void loadBalancerAnswersFromEveryPlace(String kubeProxyMode) {
    // Given
    Mainstay mainstay = SharedCluster.settled();
    KubeadmCluster cluster = mainstay.cluster();
    LabNode holder = mainstay.holder();
    List<LabNode> nodes = List.of(holder, cluster.others(holder).getFirst());
    setKubeProxyMode(cluster, kubeProxyMode);
    nodes.forEach(node -> shell(cluster, node, PODS));
    cluster.faults().stopApiServer(holder);
    try {
      // When
      for (LabNode node : nodes) {
        for (String place : PLACES) {
          Waiting.until(
              "clients are answered on " + node.name() + " by: " + place + " curl",
              Duration.ofSeconds(20),
              Duration.ofMillis(500),
              () -> answered(cluster, node, place, mainstay.virtualIp()));
        }
      }

      // Then
      assertThat(mainstay.kernelHolders(cluster.nodes())).containsExactly(holder.name());
      try (OutageProbe outside = OutageProbe.to(mainstay.virtualIp(), Mainstay.PORT).start()) {
        assertThat(outside.awaitQuiet(Duration.ofSeconds(2), Duration.ofSeconds(20))).isTrue();
      }
    } finally {
      cluster.faults().startApiServer(holder);
      nodes.forEach(
          node ->
              shell(
                  cluster,
                  node,
                  "ip netns delete pod-with-gateway; ip netns delete pod-without-gateway"));
      setKubeProxyMode(cluster, "iptables");
    }
  }

  private static boolean answered(
      KubeadmCluster cluster, LabNode node, String place, String address) {
    String request =
        "%s curl -sk -m 3 https://%s:%d/livez".formatted(place, address, Mainstay.PORT);
    return cluster.exec(node, "sh", "-c", request).stdout().equals("ok");
  }

  private static void setKubeProxyMode(KubeadmCluster cluster, String mode) {
    String script =
        """
        kubectl -n kube-system get configmap kube-proxy -o yaml \
          | sed 's/^    mode: .*/    mode: "%s"/' | kubectl replace -f -
        kubectl -n kube-system rollout restart daemonset kube-proxy
        kubectl -n kube-system rollout status daemonset kube-proxy --timeout=3m
        """
            .formatted(mode);
    cluster
        .exec(cluster.liveControlPlaneNode(), LONG, "bash", "-ec", script)
        .orThrow("kube-proxy in mode " + mode);
  }

  private static void shell(KubeadmCluster cluster, LabNode node, String script) {
    cluster.exec(node, "bash", "-ec", script).orThrow(script + " on " + node.name());
  }
}
