package dev.mainstay.e2e.lab;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Causes faults on the nodes of a lab cluster, such as a power failure or a broken cable. Each
 * method returns when the fault is in place. A returned instant is the time just before the fault.
 */
public final class Faults {
  private static final String API_SERVER = "/etc/kubernetes/manifests/kube-apiserver.yaml";
  private static final String API_SERVER_AWAY = "/etc/lab/kube-apiserver.yaml";

  private static final String ETCD = "/etc/kubernetes/manifests/etcd.yaml";
  private static final String ETCD_AWAY = "/etc/lab/etcd.yaml";
  private static final Duration LIMIT = Duration.ofSeconds(15);
  private static final String CUT_TABLE = "lab_cut";
  private static final String DROP_TABLE = "lab_drop";

  private final KubeadmCluster cluster;

  Faults(KubeadmCluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Simulates a power failure. We cut the network first, because a container's processes do not all
   * end at the same time. Until the last one has ended, the container would refuse connections and
   * its daemons could send advertisements. A machine without power does neither.
   */
  public Instant killNode(LabNode node) {
    return killNode(node, () -> {});
  }

  /**
   * Like the other method, and calls {@code silent} as soon as the network is cut. Docker may need
   * seconds more to end the container.
   */
  public Instant killNode(LabNode node, Runnable silent) {
    Instant before = cutNetwork(node);
    silent.run();
    LabDocker.client().killContainerCmd(node.containerId()).withSignal("KILL").exec();
    return before;
  }

  /**
   * Starts a node after a power failure and returns when containerd answers. {@link
   * KubeadmCluster#awaitReady} waits until the node is Ready.
   */
  public void startNode(LabNode node) {
    if (!LabDocker.running(node.containerId())) {
      LabDocker.client().startContainerCmd(node.containerId()).exec();
    }
    NodeSetup.awaitBooted(node);
  }

  /**
   * Like {@link #startNode}, and gives the node's interface another name until the next start. Only
   * the static pods can start before that. The other faults of the network need the usual name.
   */
  public void startNodeWithInterface(LabNode node, String name) {
    String script =
        """
        gateway=$(ip -o -4 route show default | cut -d" " -f3)
        ip link set eth0 down
        ip link set eth0 name "$0" up
        ip route replace default via "$gateway" dev "$0"
        lab-network
        """;
    startNode(node);
    cluster.exec(node, "sh", "-ec", script, name).orThrow("renaming eth0 on " + node.name());
  }

  /** Freezes all processes of a node. Its kernel still answers ARP, ping and TCP handshakes. */
  public Instant pauseNode(LabNode node) {
    Instant before = Instant.now();
    LabDocker.client().pauseContainerCmd(node.containerId()).exec();
    return before;
  }

  /** Ends {@link #pauseNode}. */
  public void unpauseNode(LabNode node) {
    LabDocker.client().unpauseContainerCmd(node.containerId()).exec();
  }

  /**
   * Makes the kubelet of a node end the API server, and waits for that. {@link #startApiServer}
   * starts it again.
   */
  public void stopApiServer(LabNode node) {
    move(node, API_SERVER, API_SERVER_AWAY);
    Waiting.until(
        "the API server of " + node.name() + " has ended",
        Duration.ofMinutes(1),
        Duration.ofMillis(500),
        () -> processes(node, "^kube-apiserver").isEmpty());
  }

  /** Does not wait until the API server answers. */
  public void startApiServer(LabNode node) {
    move(node, API_SERVER_AWAY, API_SERVER);
  }

  /** Kills the etcd member of a node, and keeps the kubelet from starting it again. */
  public void stopEtcd(LabNode node) {
    cluster
        .exec(node, "sh", "-ec", "mv %s %s; pkill -KILL -x etcd".formatted(ETCD, ETCD_AWAY))
        .orThrow("stopping etcd on " + node.name());
  }

  /** Ends {@link #stopEtcd}. Does not wait. */
  public void startEtcd(LabNode node) {
    move(node, ETCD_AWAY, ETCD);
  }

  /**
   * Ends {@link #stopEtcd} by a restart of the whole node. Starting only the member takes a minute
   * longer until all is ready.
   */
  public void restartWithEtcd(LabNode node) {
    startEtcd(node);
    killNode(node);
    startNode(node);
    cluster.awaitReady(node);
  }

  /**
   * Restarts etcd and then the API server of a node by a change of their manifests, as {@code
   * kubeadm upgrade} does. Returns when the new API server is ready.
   */
  public void restartControlPlane(LabNode node) {
    replacePod(node, ETCD, "^etcd ");
    replacePod(node, API_SERVER, "^kube-apiserver");
  }

  private void replacePod(LabNode node, String manifest, String process) {
    List<Integer> old = processes(node, process);
    String change =
        """
        sed -e '/^    lab-restart:/d' -e "s/^  annotations:$/&\\n    lab-restart: at-$(date +%s%N)/" \\
          "$0" >/etc/kubernetes/next.yaml
        mv /etc/kubernetes/next.yaml "$0"
        """;
    cluster.exec(node, "sh", "-ec", change, manifest).orThrow("changing " + manifest);
    String ready = cluster.apiServer(node) + "/readyz";
    Waiting.until(
        "the new pod of " + manifest + " works on " + node.name(),
        Duration.ofMinutes(4),
        Duration.ofSeconds(1),
        () ->
            !old.containsAll(processes(node, process))
                && cluster.exec(node, "curl", "-skf", "-m", "3", ready).exitCode() == 0);
  }

  private static void move(LabNode node, String from, String to) {
    LabDocker.exec(node.containerId(), Duration.ofSeconds(10), List.of("mv", from, to))
        .orThrow("mv %s %s on %s".formatted(from, to, node.name()));
  }

  /**
   * Returns the IDs of the processes on a node, including those in pods, whose command line
   * matches.
   *
   * @param pattern extended regular expression, as for {@code pgrep -f}
   */
  public List<Integer> processes(LabNode node, String pattern) {
    ExecResult found =
        LabDocker.execPlain(node.containerId(), LIMIT, List.of("pgrep", "-f", "--", pattern));
    return found.stdout().lines().map(line -> Integer.valueOf(line.strip())).toList();
  }

  /**
   * Like the other method, but only returns processes with this environment variable. It
   * distinguishes processes with the same command line.
   */
  public List<Integer> processes(LabNode node, String pattern, String variable, String value) {
    return processes(node, pattern).stream()
        .filter(
            pid ->
                cluster
                        .exec(
                            node,
                            "grep",
                            "-qzxF",
                            variable + "=" + value,
                            "/proc/" + pid + "/environ")
                        .exitCode()
                    == 0)
        .toList();
  }

  /**
   * Sends a signal to all processes whose command line matches. After KILL it waits until they
   * ended.
   *
   * @param signal without SIG: KILL, TERM, STOP, CONT
   * @throws LabException if no process matches
   */
  public Instant killProcess(LabNode node, String pattern, String signal) {
    return signal(node, processes(node, pattern), signal, pattern);
  }

  /** Sends a signal to these processes of a node. After KILL it waits until they ended. */
  public Instant signal(LabNode node, List<Integer> pids, String signal) {
    return signal(node, pids, signal, pids.toString());
  }

  private Instant signal(LabNode node, List<Integer> pids, String signal, String what) {
    if (pids.isEmpty()) {
      throw new LabException("no process " + what + " on node " + node.name());
    }
    List<String> command = new ArrayList<>(List.of("kill", "-s", signal));
    pids.forEach(pid -> command.add(String.valueOf(pid)));
    Instant before = Instant.now();
    LabDocker.execPlain(node.containerId(), LIMIT, command)
        .orThrow("kill -s " + signal + " " + what + " on " + node.name());
    if (signal.equals("KILL")) {
      Waiting.until(what + " is gone", LIMIT, Duration.ofMillis(5), () -> gone(node, pids));
    }
    return before;
  }

  /**
   * Whether all threads of the processes have ended. Until then a killed process keeps its ports.
   * On a busy machine this takes a moment.
   */
  private static boolean gone(LabNode node, List<Integer> pids) {
    String script =
        """
        for pid in "$@"; do
          threads=$(cat /proc/$pid/task/*/stat 2>/dev/null | sed 's/.*) //; /^[ZX]/d')
          [ -z "$threads" ] || exit 1
        done
        """;
    List<String> command = new ArrayList<>(List.of("sh", "-c", script, "gone"));
    pids.forEach(pid -> command.add(String.valueOf(pid)));
    return LabDocker.execPlain(node.containerId(), LIMIT, command).exitCode() == 0;
  }

  /**
   * Drops every frame from and to the node, including ARP and neighbour discovery, while its link
   * stays up. This is like a defective switch port. Docker can still run commands on the node.
   */
  public Instant cutNetwork(LabNode node) {
    String rules =
        """
        add table netdev %1$s
        add chain netdev %1$s in { type filter hook ingress device eth0 priority 0; policy drop; }
        add chain netdev %1$s out { type filter hook egress device eth0 priority 0; policy drop; }
        """
            .formatted(CUT_TABLE);
    Instant before = Instant.now();
    nft(node, rules);
    return before;
  }

  /** Ends {@link #cutNetwork}. */
  public void restoreNetwork(LabNode node) {
    nft(node, "delete table netdev " + CUT_TABLE);
  }

  /**
   * Drops the IP packets from and to the node, except VRRP. The kernel ends that after this time.
   */
  public void losePackets(LabNode node, Duration time) {
    nft(
        node,
        """
        add table inet lab_loss
        delete table inet lab_loss
        add table inet lab_loss
        add set inet lab_loss lossy { type ifname; flags timeout; }
        add chain inet lab_loss in { type filter hook prerouting priority raw; }
        add chain inet lab_loss out { type filter hook postrouting priority raw; }
        add rule inet lab_loss in iifname @lossy meta l4proto != 112 drop
        add rule inet lab_loss out oifname @lossy meta l4proto != 112 drop
        add element inet lab_loss lossy { "eth0" timeout %dms }
        """
            .formatted(time.toMillis()));
  }

  /**
   * Unplugs the network cable. The interface loses its link, its routes and all IPv6 addresses. It
   * keeps its IPv4 addresses.
   */
  public Instant unplug(LabNode node) {
    Instant before = Instant.now();
    cluster.exec(node, "ip", "link", "set", "eth0", "down").orThrow("unplugging " + node.name());
    return before;
  }

  /** Ends {@link #unplug}, and restores the node's own IPv6 address and the routes. */
  public void plug(LabNode node) {
    plug(node, "lab-network");
  }

  /**
   * Ends {@link #unplug} like a machine without a network manager: of its IPv6 addresses only the
   * link-local one comes back. {@link #plug(LabNode)} restores the rest.
   */
  public void plugWithoutIpv6(LabNode node) {
    plug(node, "lab-network --without-ipv6");
  }

  private void plug(LabNode node, String configure) {
    cluster
        .exec(node, "sh", "-c", "ip link set eth0 up && " + configure)
        .orThrow("plugging in " + node.name());
  }

  /**
   * Removes the node's own address and adds it again after a while, like a network manager that
   * reconnects. Returns when all routes are restored.
   */
  public void loseAddress(LabNode node, Duration gone) {
    loseAddress(node, cluster.families().first(), gone);
  }

  /** Like the other method, for the node's address in this family. */
  public void loseAddress(LabNode node, Family family, Duration gone) {
    String script =
        """
        address=$(ip -o addr show dev eth0 to %s | awk '{print $4}')
        ip address del "$address" dev eth0
        sleep %s
        ip address add "$address" dev eth0 %s && lab-network
        """
            .formatted(
                node.address(family),
                gone.toMillis() / 1000.0,
                family == Family.IPV4 ? "broadcast +" : "nodad");
    cluster.exec(node, "sh", "-c", script).orThrow("taking the address of " + node.name());
  }

  /** Drops the traffic from {@code from} to {@code to}. The other direction still works. */
  public Instant dropTraffic(LabNode from, LabNode to) {
    return drop(from, familiesOf(to).map(family -> destination(to, family)).toList());
  }

  /**
   * Drops a random share of all that the node sends and receives, also of VRRP, until {@link
   * #heal}. Sending alone would hardly slow TCP, which learns at once of a drop in its own kernel.
   */
  public void dropShare(LabNode node, int percent) {
    String share = "numgen random mod 100 < " + percent;
    drop(node, List.of(share));
    nft(
        node,
        """
        add chain netdev %1$s in { type filter hook ingress device eth0 priority 0; policy accept; }
        add rule netdev %1$s in %2$s drop
        """
            .formatted(DROP_TABLE, share));
  }

  /** Drops what {@code one} sends on etcd's connections with {@code other}, which stops them. */
  public Instant blockEtcdPeers(LabNode one, LabNode other) {
    String destination = destination(other, cluster.families().first());
    return drop(one, List.of(destination + " tcp dport 2380", destination + " tcp sport 2380"));
  }

  /** Always includes IPv6, because the node may have got it by {@link KubeadmCluster#addIpv6}. */
  private static Stream<Family> familiesOf(LabNode node) {
    return Stream.of(Family.of(node.address()), Family.IPV6).distinct();
  }

  private static String destination(LabNode node, Family family) {
    return family.nftName() + " daddr " + node.address(family);
  }

  private static String vrrpTo(LabNode node, Family family) {
    return destination(node, family)
        + (family == Family.IPV4 ? " ip protocol 112" : " ip6 nexthdr 112");
  }

  private Instant drop(LabNode from, List<String> packets) {
    String chain =
        """
        add table netdev %1$s
        add chain netdev %1$s out { type filter hook egress device eth0 priority 0; policy accept; }
        """
            .formatted(DROP_TABLE);
    String rules =
        packets.stream()
            .map(match -> "add rule netdev %s out %s drop\n".formatted(DROP_TABLE, match))
            .collect(Collectors.joining("", chain, ""));
    Instant before = Instant.now();
    nft(from, rules);
    return before;
  }

  /**
   * Drops only VRRP between two nodes, in both directions, like a firewall that does not allow it.
   */
  public Instant blockVrrp(LabNode one, LabNode other) {
    return blockVrrp(one, other, familiesOf(one).toList());
  }

  /** Like the other method, in one family only. */
  public Instant blockVrrp(LabNode one, LabNode other, Family family) {
    return blockVrrp(one, other, List.of(family));
  }

  private Instant blockVrrp(LabNode one, LabNode other, List<Family> families) {
    Instant before = drop(one, families.stream().map(f -> vrrpTo(other, f)).toList());
    drop(other, families.stream().map(f -> vrrpTo(one, f)).toList());
    return before;
  }

  /** Ends {@link #dropTraffic} and {@link #blockVrrp} for the traffic from this node. */
  public void heal(LabNode from) {
    nft(from, "delete table netdev " + DROP_TABLE);
  }

  /**
   * Ends all faults on all nodes. This is for a test that failed before it ended its own faults, so
   * that the next test starts with a working cluster.
   */
  public void mendAll() {
    for (LabNode node : cluster.nodes()) {
      var state = LabDocker.client().inspectContainerCmd(node.containerId()).exec().getState();
      if (Boolean.TRUE.equals(state.getPaused())) {
        unpauseNode(node);
      } else if (!Boolean.TRUE.equals(state.getRunning())) {
        startNode(node);
      }
      String script =
          """
          nft delete table netdev %s
          nft delete table netdev %s
          kill -s CONT -1
          ip link set eth0 up && lab-network
          """
              .formatted(CUT_TABLE, DROP_TABLE);
      // Ignore errors: a command fails if the node does not have its fault.
      var _ = LabDocker.execPlain(node.containerId(), LIMIT, List.of("sh", "-c", script));
    }
  }

  private void nft(LabNode node, String rules) {
    cluster.exec(node, LIMIT, "nft", rules).orThrow("nft on " + node.name());
  }
}
