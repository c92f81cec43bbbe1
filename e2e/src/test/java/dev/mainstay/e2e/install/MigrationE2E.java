package dev.mainstay.e2e.install;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Guide;
import dev.mainstay.e2e.Leases;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.NewCluster;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Parallel;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.peers.KeepalivedFiles;
import dev.mainstay.e2e.peers.KubeVip;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * A cluster that was created behind kubeadm's documented keepalived and HAProxy moves to Mainstay
 * and back. In between, the other setups move with further addresses. Two workers play the separate
 * machines.
 */
@RequiresDocker
@Tag("whole")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MigrationE2E {
  private static final String NAME = "migration";
  private static final String STOP = "Stop the static pods";
  private static final String START = "Start the static pods";
  private static KubeadmCluster cluster;
  private static List<LabNode> nodes;
  private static LabNode first;
  private static Migration main;
  private static Mainstay mainstay;

  @BeforeAll
  static void createBehindKeepalived() {
    SharedCluster.remove();
    NewCluster made =
        NewCluster.of(
            KubeadmCluster.named(NAME)
                .workers(2)
                .images(List.of(Mainstay.IMAGE, KeepalivedFiles.IMAGE, KubeVip.IMAGE)));
    cluster = made.cluster();
    nodes = cluster.controlPlaneNodes();
    first = nodes.getFirst();
    main = new Migration(cluster, "main", List.of(cluster.virtualIp(0)), 8443);
    main.startDaemons(nodes, true);
    var guide = new Guide(cluster);
    String endpoint = cluster.virtualIp(0) + ":8443";
    var _ =
        guide.run(
            "kubeadm init --control-plane-endpoint "
                + endpoint
                + " --pod-network-cidr 10.244.0.0/16",
            first);
    made.join();
    nodes.forEach(
        node ->
            guide.run(
                "sed -i 's#server: .*#server: https://"
                    + endpoint
                    + "#' /etc/kubernetes/kubelet.conf; systemctl restart kubelet",
                node));
    guide.prepareInstallation();
  }

  @AfterAll
  static void remove() {
    KubeadmCluster.remove(NAME);
  }

  @Test
  @Order(1)
  void movesInFromBothDaemonsOnTheNodes() {
    // Given
    var _ = new Guide(cluster).follow("Point the kubelet at its own API server");
    main.run(first, "Install the chart", "Wait for the operator");
    mainstay = Mainstay.installed(cluster);
    // Most readers come from the refusal of the sample, which has another port and router ID.
    cluster.apply(mainstay.endpointSample());
    var _ = mainstay.awaitEndpoint("the sample is refused", LONG, MigrationE2E::isRefused);
    main.run(first, "Try a free address");
    assertThat(mainstay.endpoint()).as("after the trial").matches(MigrationE2E::isRefused);
    main.run(first, "Write the resources");
    nodes.forEach(node -> main.run(node, "Check the kubelet and the certificate"));
    LabNode tried = main.awaitHolder(nodes);
    // A standby node may take over for a moment.
    main.underProbe(
        "step 3, and its undoing",
        2,
        () -> main.run(tried, "Forward the port", "Hold the address", "Undo the temporary holder"));
    LabNode bridge = main.awaitHolder(nodes);

    // When, Then
    moveIn(
        main,
        "from both daemons on the nodes",
        bridge,
        () -> holderLast(bridge).forEach(node -> main.run(node, STOP)));
    mainstay.awaitSettled(3, 1, LONG);
  }

  @Test
  @Order(2)
  void survivesTheHoldersDeathAndAPowerLossOfAllNodes() {
    // When
    LabNode holder = mainstay.holder();
    List<LabNode> others = holderLast(holder).subList(0, 2);
    cluster.faults().killNode(holder);

    // Then
    var _ = main.awaitHolder(others);

    // When
    cluster.others(holder).forEach(cluster.faults()::killNode);
    Instant dark = Instant.now();
    Parallel.each(cluster.nodes(), cluster.faults()::startNode);

    // Then
    var _ = main.awaitHolder(nodes);
    var _ = Leases.awaitRenewal(cluster, cluster.nodes().getLast(), dark);
    var _ =
        mainstay.awaitEndpoint(
            "the status is new",
            LONG,
            e -> Instant.parse(e.getStatus().probe().time()).isAfter(dark));
    mainstay.awaitSettled(3, 1, LONG);
    assertThat(nodes)
        .allSatisfy(
            node ->
                assertThat(
                        cluster.faults().processes(node, "^(haproxy|keepalived) .*/usr/local/etc/"))
                    .isEmpty());
  }

  @Test
  @Order(3)
  void movesTwoAddressesInFromKeepalivedAloneWithStrictArp() {
    // Given
    var plain =
        new Migration(cluster, "plain", List.of(cluster.virtualIp(1), cluster.virtualIp(2)), 6443);
    nodes.forEach(
        node ->
            main.shell(
                node, "cp -a /etc/keepalived /root/etc; sysctl net.ipv4.conf.all.arp_ignore=1"));
    try {
      plain.startDaemons(nodes, false);
      plain.run(first, "Write the resources");
      LabNode bridge = plain.awaitHolder(List.of(first));
      String stop = plain.block(STOP).replace("keepalived haproxy", "keepalived");

      // When, Then
      moveIn(
          plain,
          "from keepalived alone, two addresses",
          bridge,
          () -> holderLast(bridge).forEach(node -> plain.shell(node, stop)));
    } finally {
      nodes.forEach(
          node ->
              main.shell(
                  node,
                  "cp -a /root/etc/* /etc/keepalived; sysctl net.ipv4.conf.all.arp_ignore=0"));
    }
    assertWayBackNeedsAllAddressesOnOneNode(plain);
    delete(plain);
  }

  @Test
  @Order(4)
  void movesInFromSeparateMachines() {
    // Given
    var apart = new Migration(cluster, "apart", List.of(cluster.virtualIp(3)), 7443);
    List<LabNode> machines = cluster.nodes().subList(3, 5);
    apart.startDaemons(machines, true);
    apart.run(first, "Write the resources");
    LabNode holder = apart.awaitHolder(machines.subList(0, 1));
    LabNode bridge = nodes.getLast();
    // keepalived's check needs six seconds to rise, an election four, and the winner announces its
    // address again after five. A user's holder has had it for longer.
    Waiting.sleep(Duration.ofSeconds(18));

    // When, Then
    moveIn(
        apart,
        "from separate machines",
        bridge,
        () -> {
          stopOnWorker(machines.getLast());
          Parallel.run(() -> apart.run(bridge, "Announce the address"), () -> stopOnWorker(holder));
        });
    delete(apart);
  }

  @Test
  @Order(5)
  void movesInFromAKubeVipWithAnotherLease() {
    // Given
    String address = cluster.virtualIp(5);
    var other = new Migration(cluster, "other", List.of(address), 6443);
    String manifest = KubeVip.staticPod(cluster, address).replace("plndr-cp-lock", "other");
    nodes.forEach(node -> cluster.write(node, "/etc/kubernetes/manifests/kube-vip.yaml", manifest));
    other.run(first, "Write the resources");
    LabNode bridge = other.awaitHolder(nodes);
    String stop = other.block(STOP).replace("keepalived haproxy", "kube-vip");

    // When, Then
    moveIn(
        other,
        "from kube-vip with another Lease",
        bridge,
        () -> holderLast(bridge).forEach(node -> other.shell(node, stop)));
    delete(other);
  }

  @Test
  @Order(6)
  void movesInFromKubeVipsDaemonSetAndBackToKubeVip() {
    // Given
    String address = cluster.virtualIp(4);
    var leased = new Migration(cluster, "leased", List.of(address), 6443);
    var guide = new Guide(cluster);
    main.shell(
        first,
        """
        kubectl -n kube-system create serviceaccount kube-vip
        kubectl create clusterrolebinding kube-vip --clusterrole=cluster-admin --serviceaccount=kube-system:kube-vip
        """);
    cluster.apply(KubeVip.daemonSet(cluster, address));
    var _ = leased.awaitHolder(nodes);
    leased.shell(
        first,
        guide.block("Apply the sample beside kube-vip").replace(cluster.virtualIp(0), address));

    // When, Then
    leased.underProbe(
        "from kube-vip's DaemonSet",
        () ->
            leased.shell(
                first, guide.block("Stop the DaemonSet") + guide.block("Delete kube-vip's Lease")));

    // When, Then
    LabNode holder = leased.awaitHolder(nodes);
    cluster.write(holder, "/root/kube-vip.yaml", KubeVip.staticPod(cluster, address));
    moveBack(
        leased,
        holder,
        "kube-vip",
        "kubectl -n kube-system get lease plndr-cp-lock --no-headers | grep $(hostname)");
  }

  @Test
  @Order(7)
  void movesBackToKeepalivedAndLeavesNothingInTheCluster() {
    // Given
    LabNode holder = mainstay.holder();
    List<LabNode> others = holderLast(holder).subList(0, 2);

    // When
    moveBack(
        main,
        holder,
        "haproxy keepalived",
        "kubectl -n kube-system logs keepalived-$(hostname) | grep 'Entering MASTER STATE'");
    Parallel.each(others, node -> main.run(node, START));
    main.run(first, "Remove Mainstay");

    // Then
    assertThat(
            cluster
                .kubectl(
                    "get",
                    "namespace,crd,clusterrole,clusterrolebinding,flowschema,validatingadmissionpolicy,role,pod",
                    "-A",
                    "-o",
                    "name")
                .orThrow("kubectl get"))
        .doesNotContain("mainstay");
    LabNode last = main.awaitHolder(nodes);
    cluster.faults().killNode(last);
    var _ = main.awaitHolder(holderLast(last).subList(0, 2));
  }

  private static boolean isRefused(ControlPlaneEndpoint endpoint) {
    return Conditions.find(endpoint, "Stalled")
        .filter(c -> String.valueOf(c.message()).contains("is not Mainstay's manages it"))
        .isPresent();
  }

  private static void assertWayBackNeedsAllAddressesOnOneNode(Migration two) {
    // Given
    List<String> addresses = two.addresses();
    mainstay.change(
        two.name(),
        """
        {"failover": {"preempt": true}, "virtualIPs": [
          {"address": "%s", "preferredNode": "cp-1"}, {"address": "%s", "preferredNode": "cp-2"}]}"""
            .formatted(addresses.getFirst(), addresses.getLast()));
    var _ =
        Waiting.untilSeen(
            "the addresses have two holders",
            LONG,
            Duration.ofSeconds(1),
            () ->
                addresses.stream().flatMap(a -> cluster.kernelHolders(a, nodes).stream()).toList(),
            List.of("cp-1", "cp-2")::equals);

    // When, then
    assertThatThrownBy(() -> two.run(first, "Remove the endpoint"))
        .hasMessageContaining("This node does not hold " + addresses.getLast());
    assertThat(mainstay.endpoint(two.name()).getMetadata().getAnnotations())
        .doesNotContainKey("mainstay.dev/keep");

    // When, then
    two.run(first, "Gather the addresses");
    assertThat(two.awaitHolder(nodes)).isEqualTo(first);
  }

  private static void moveIn(Migration migration, String title, LabNode bridge, Runnable stop) {
    migration.underProbe(
        title,
        () -> {
          migration.run(bridge, "Forward the port", "Hold the address");
          stop.run();
          migration.run(bridge, "Leave one copy");
          migration.run(first, "Apply the resources");
          migration.run(bridge, "Stop forwarding");
        });
    assertThat(migration.awaitHolder(cluster.nodes())).isEqualTo(bridge);
  }

  /** {@code holds}: a command that succeeds once the other program has the address. */
  private static void moveBack(Migration migration, LabNode holder, String pods, String holds) {
    migration.underProbe(
        "back to " + pods.replace("haproxy ", "HAProxy and "),
        () -> {
          migration.run(holder, "Forward the port");
          migration.run(holder, "Remove the endpoint", "Make room on the interface");
          migration.shell(holder, migration.block(START).replace("haproxy keepalived", pods));
          migration.shell(holder, "timeout 120 sh -c \"until " + holds + "; do sleep 1; done\"");
          migration.run(holder, "Let the other program serve");
        });
    assertThat(
            cluster
                .exec(holder, "ip", "-o", "address", "show", "to", migration.addresses().getFirst())
                .stdout()
                .lines())
        .as("copies of the address")
        .hasSize(1);
  }

  private static void stopOnWorker(LabNode machine) {
    cluster
        .exec(
            machine,
            "sh",
            "-ec",
            "rm /etc/kubernetes/manifests/*.yaml; while pgrep -x keepalived; do sleep 1; done")
        .orThrow("stopping the daemons");
  }

  /** Two cores cannot carry all these endpoints at once. */
  private static void delete(Migration migration) {
    mainstay.change(migration.name(), "{\"deletionPolicy\":\"Delete\"}");
    var _ =
        mainstay.awaitEndpoint(
            migration.name(),
            "it has its finalizer",
            LONG,
            e -> !e.getMetadata().getFinalizers().isEmpty());
    mainstay.delete(migration.name());
  }

  private static List<LabNode> holderLast(LabNode holder) {
    return nodes.stream().sorted(Comparator.comparing(holder::equals)).toList();
  }
}
