package dev.mainstay.e2e.lab;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts the containers of nodes and lets the nodes join the cluster.
 *
 * @param ipv6 whether the nodes have IPv6 at least on their loopback interface
 */
record NodeSetup(
    String cluster, String image, Subnet subnet, Families families, boolean ipv6, int apiPort) {
  /** Index of the node worker-1. */
  static final int FIRST_WORKER = 31;

  private static final String IPV6_FILE = "/etc/lab/ipv6";
  private static final Duration BOOT_LIMIT = Duration.ofMinutes(3);
  private static final Duration KUBEADM_LIMIT = Duration.ofMinutes(4);
  private static final Duration RESET_LIMIT = Duration.ofMinutes(2);
  private static final Duration NETWORK_LIMIT = Duration.ofSeconds(15);
  private static final Duration READY_LIMIT = Duration.ofMinutes(2);

  /** Describes a node that has no container yet. */
  LabNode seed(int index, boolean controlPlane) {
    String name = controlPlane ? "cp-" + index : "worker-" + (index - FIRST_WORKER + 1);
    String address = subnet.address(families.first(), host(index, controlPlane));
    return new LabNode(name, address, index, controlPlane, "");
  }

  private static int host(int index, boolean controlPlane) {
    return controlPlane ? 10 + index : index;
  }

  LabNode create(LabNode seed, boolean kept) {
    String ipv4 = subnet.address(host(seed.index(), seed.controlPlane()));
    return NodeContainers.create(cluster, image, seed, ipv4, families, kept);
  }

  /**
   * Starts the containers and waits until containerd runs and has the images of the static pods.
   */
  void boot(List<LabNode> booting, List<LabNode> all) {
    Parallel.each(
        booting,
        node -> {
          LabDocker.write(node.containerId(), "/etc/lab/nodes", table(all));
          LabDocker.write(
              node.containerId(), "/etc/lab/gateway", lines(f -> Stream.of(subnet.address(f, 1))));
          if (ipv6) {
            String own = families.has(Family.IPV6) ? node.address(Family.IPV6) : "";
            LabDocker.write(node.containerId(), IPV6_FILE, own);
          }
          LabDocker.client().startContainerCmd(node.containerId()).exec();
        });
    Parallel.each(booting, NodeSetup::awaitBooted);
  }

  static void awaitBooted(LabNode node) {
    Waiting.until(
        "node " + node.name() + " has booted (see: docker logs " + node.containerId() + ")",
        BOOT_LIMIT,
        Duration.ofMillis(300),
        () ->
            LabDocker.exec(
                        node.containerId(),
                        Duration.ofSeconds(5),
                        List.of("test", "-e", "/run/lab-ready"))
                    .exitCode()
                == 0);
  }

  /** Waits until the kubelet is healthy and {@code server} reports that the node is Ready. */
  void awaitReady(LabNode node, LabNode server) {
    String script =
        """
        curl -fsS -m 2 http://127.0.0.1:10248/healthz >/dev/null &&
        kubectl --kubeconfig %s --server 'https://%s' --request-timeout 2s get node %s \
          -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}'
        """
            .formatted(
                node.controlPlane() ? "/etc/kubernetes/admin.conf" : "/etc/kubernetes/kubelet.conf",
                Family.hostPort(server.address(), apiPort),
                node.name());
    Waiting.until(
        "node " + node.name() + " is Ready",
        READY_LIMIT,
        Duration.ofMillis(500),
        () ->
            LabDocker.exec(node.containerId(), Duration.ofSeconds(5), List.of("sh", "-c", script))
                .stdout()
                .contains("True"));
  }

  /** Updates the list of nodes on all running nodes. */
  void refresh(List<LabNode> all) {
    Parallel.each(
        all.stream().filter(n -> LabDocker.running(n.containerId())).toList(),
        node -> tell(node, all));
  }

  /**
   * Updates the list of nodes on one node. If the node has no API server, it uses the first node of
   * the list.
   */
  void tell(LabNode node, List<LabNode> all) {
    LabDocker.write(node.containerId(), "/etc/lab/nodes", table(all));
    withAddress(node, NETWORK_LIMIT, "lab-network");
  }

  /** Adds the IPv6 address of a running node, or removes it. The node remembers that. */
  void setIpv6(LabNode node, boolean present) {
    LabDocker.write(node.containerId(), IPV6_FILE, present ? node.address(Family.IPV6) : "");
    withAddress(node, NETWORK_LIMIT, "lab-network");
  }

  private String table(List<LabNode> all) {
    return lines(
        family -> all.stream().map(n -> n.name() + " " + n.address(family) + " " + n.index()));
  }

  private String lines(Function<Family, Stream<String>> ofFamily) {
    return families.all().stream().flatMap(ofFamily).collect(Collectors.joining("\n", "", "\n"));
  }

  void init(LabNode node, List<String> virtualIps) {
    String names =
        String.join(
            ",", Stream.concat(Stream.of("cp.lab", "127.0.0.1"), virtualIps.stream()).toList());
    withAddress(node, KUBEADM_LIMIT, "env", "LAB_SANS=" + names, "lab-kubeadm", "init");
  }

  void join(LabNode node) {
    withAddress(
        node,
        KUBEADM_LIMIT,
        "lab-kubeadm",
        "join",
        node.controlPlane() ? "control-plane" : "worker");
  }

  /** Runs {@code kubeadm reset} on a running node. This also removes its etcd member. */
  static void reset(LabNode node) {
    // kubeadm stops the kubelet through systemd, which a lab node does not have. So we stop it
    // here, and remove its configuration so that the node does not start it again. A running
    // kubelet would restart the pods while their files are removed, and create folders in place of
    // files.
    String script =
        """
        rm -f /var/lib/kubelet/config.yaml
        pkill -x kubelet
        for i in $(seq 100); do
          pgrep -x kubelet >/dev/null || break
          sleep 0.1
        done
        kubeadm reset --force
        """;
    LabDocker.exec(node.containerId(), RESET_LIMIT, List.of("sh", "-c", script))
        .orThrow("kubeadm reset on " + node.name());
  }

  private void withAddress(LabNode node, Duration limit, String... command) {
    List<String> all =
        new ArrayList<>(
            List.of(
                "env",
                "LAB_ADDRESS=" + node.address(),
                "LAB_NODE_IP=" + families.join(node::address),
                "LAB_PODS=" + families.join(Family::podRange),
                "LAB_SERVICES=" + families.join(Family::serviceRange),
                "LAB_PORT=" + apiPort));
    all.addAll(List.of(command));
    LabDocker.exec(node.containerId(), limit, all)
        .orThrow(String.join(" ", command) + " on " + node.name());
  }
}
