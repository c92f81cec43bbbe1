package dev.mainstay.e2e.clients;

import dev.mainstay.e2e.lab.Family;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs {@code kubectl proxy} on a node. Each process has one HTTP/2 connection of client-go to the
 * API, and keeps it for all requests that it gets from this process.
 *
 * <p>The pod is a network namespace that the node's CNI plugin connects like every other pod. So it
 * needs neither the kubelet nor the API.
 */
final class ClientNode implements AutoCloseable {
  private static final String FOLDER = "/run/lab-clients";
  private static final String SERVICE = "https://10.96.0.1:443";
  private static final int HOST_PORTS = 18000;
  private static final int POD_PORTS = 19000;
  private static final int PORTS = 1000;

  /** Also removes what an aborted run has left. */
  private static final String REMOVE =
      """
      cni() {
        jq '.plugins[0] + {name, cniVersion}' /etc/cni/net.d/10-lab.conflist |
          CNI_COMMAND=$1 CNI_CONTAINERID=lab-clients CNI_NETNS=/run/netns/lab-clients \\
          CNI_IFNAME=eth0 CNI_PATH=/usr/lib/cni /usr/lib/cni/bridge
      }
      cat %1$s/*.pid 2>/dev/null | xargs -r kill -s KILL || true
      rm -rf %1$s
      cni DEL
      if [ -e /run/netns/lab-clients ]; then ip netns delete lab-clients; fi
      nft "add table $family lab_clients; delete table $family lab_clients"
      """
          .formatted(FOLDER);

  private final KubeadmCluster cluster;
  private final LabNode node;
  private final AtomicInteger started = new AtomicInteger();

  ClientNode(KubeadmCluster cluster, LabNode node) {
    this.cluster = cluster;
    this.node = node;
    cluster.write(node, "/etc/lab/clients.conf", cluster.kubeconfig(cluster.apiServer(node)));
    // This process has no route to pods, so it reaches the pod through ports of the node.
    String create =
        """
        mkdir %s
        ip netns add lab-clients
        pod=$(cni ADD | jq -er '.ips[0].address | split("/")[0]')
        nft "add table $family lab_clients
          add chain $family lab_clients in { type nat hook prerouting priority dstnat; }
          add rule $family lab_clients in $family daddr %s tcp dport %d-%d dnat to $pod"
        """
            .formatted(FOLDER, node.address(), POD_PORTS, POD_PORTS + PORTS - 1);
    var _ = shell(REMOVE + create);
  }

  List<String> connectionsTo(String address) {
    String list = "ss -Htnp state established dst $0 | awk '/kubectl/ {print $3}' | sort";
    return cluster.exec(node, "sh", "-c", list, address).orThrow("ss").lines().toList();
  }

  /** Starts a process. It connects with its first request. {@code virtualIp}: a URL. */
  GoClient start(Route route, String virtualIp) {
    int port = (route == Route.HOST ? HOST_PORTS : POD_PORTS) + started.getAndIncrement() % PORTS;
    var _ =
        shell(
            """
            GODEBUG=http2debug=1 setsid %3$s kubectl proxy --kubeconfig /etc/lab/clients.conf \\
              --server '%4$s' --address '%5$s' --port %2$d --accept-hosts '.*' \\
              >%1$s/%2$d.log 2>&1 </dev/null &
            echo $! >%1$s/%2$d.pid
            """
                .formatted(
                    FOLDER,
                    port,
                    route == Route.HOST ? "" : "nsenter --net=/run/netns/lab-clients",
                    route == Route.SERVICE ? SERVICE : virtualIp,
                    family() == Family.IPV4 ? "0.0.0.0" : "[::]"));
    return new GoClient(this, port, Api.proxy(node, port));
  }

  void stop(int port) {
    var _ = shell("kill -s KILL $(cat %1$s/%2$d.pid); rm %1$s/%2$d.pid".formatted(FOLDER, port));
  }

  /** Returns the lines of a process's log that match an extended regular expression. */
  List<String> log(int port, String pattern) {
    return shell("sed -En '/%s/p' %s/%d.log".formatted(pattern, FOLDER, port)).lines().toList();
  }

  /** The family in which this process reaches the clients. They may use the other one. */
  private Family family() {
    return Family.of(node.address());
  }

  private String shell(String script) {
    return cluster
        .exec(node, "bash", "-ec", "family=" + family().nftName() + "\n" + script)
        .orThrow("the clients on " + node.name());
  }

  @Override
  public void close() {
    var _ = shell(REMOVE);
  }
}
