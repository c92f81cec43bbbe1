package dev.mainstay.e2e.install;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.Drain;
import dev.mainstay.e2e.DrainGuard;
import dev.mainstay.e2e.Guide;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.Manual;
import dev.mainstay.e2e.NewCluster;
import dev.mainstay.e2e.backup.RestoreSteps;
import dev.mainstay.e2e.chart.Chart;
import dev.mainstay.e2e.lab.ExternalBalancer;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Prometheus;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows {@code docs/new-cluster.md} on three new machines. */
@RequiresDocker
@Tag("whole")
class TopologiesE2E {
  private static final String NAME = "topology";
  private static final Duration PAUSE = Duration.ofSeconds(2);

  private NewCluster made;
  private KubeadmCluster cluster;
  private Guide guide;
  private LabNode first;

  @BeforeEach
  void startMachines() {
    SharedCluster.remove();
    made = NewCluster.of(Mainstay.threeNodes(NAME));
    cluster = made.cluster();
    guide = new Guide(cluster);
    first = cluster.nodes().getFirst();
    var _ = guide.follow("Name the node's address");
  }

  @AfterEach
  void remove() {
    KubeadmCluster.remove(NAME);
  }

  @Test
  void etcdIsProtectedBehindAnExternalBalancer() {
    // Given
    String configuration = Manual.block("An external load balancer").text();
    for (LabNode node : cluster.nodes()) {
      configuration = configuration.replace("172.30.0.1" + node.index(), node.address());
    }
    ExternalBalancer.start(cluster, Mainstay.IMAGE, configuration);
    var _ =
        guide.run("kubeadm init --control-plane-endpoint " + cluster.virtualIp(0) + ":6443", first);
    made.join();
    made.install();
    Mainstay mainstay = Mainstay.installed(cluster);

    // When
    var _ = guide.run(guide.block("Protect only etcd"), first);

    // Then
    assertThat(awaitOutput(first, "kubectl get cpep -o name")).isEmpty();
    new BackupGuide(mainstay).awaitIdle();
    new DrainGuard(mainstay).awaitIdle();
    assertNoAlert();
    assertOneDrainAtATime(mainstay);
    assertRestore(mainstay);
  }

  /** The nodes have the name in /etc/hosts, because the lab has no DNS server. */
  @Test
  void dnsNameFollowsTheVirtualIp() {
    // Given
    String address = cluster.virtualIp(0);
    cluster
        .nodes()
        .forEach(node -> guide.run("echo " + address + " api.example.com >>/etc/hosts", node));
    // The lab's kubeadm takes this option from its environment.
    String create =
        guide
            .block("Create the cluster with a name")
            .replaceFirst(
                "kubeadm init --apiserver-cert-extra-sans (\\S+)", "LAB_SANS=$1 kubeadm init");
    var _ = guide.run(create, first);
    made.join();
    made.install();
    made.protect();
    Mainstay mainstay = Mainstay.installed(cluster);
    mainstay.awaitSettled(3, 1, LONG);
    var _ = guide.run(guide.block("Check the name"), first);
    LabNode holder = mainstay.holder();
    LabNode client = cluster.others(holder).getFirst();

    // When
    var _ = cluster.faults().killNode(holder);

    // Then
    assertThat(awaitOutput(client, "kubectl config view")).contains("//api.example.com:6443");
    assertThat(awaitOutput(client, "kubectl label --overwrite namespace default written=yes"))
        .contains("labeled");
  }

  /** Asks for each expression, because most alerts would wait for minutes before they fire. */
  private void assertNoAlert() {
    String token =
        awaitOutput(
            first,
            "kubectl -n mainstay-system get secret mainstay-status-token -o 'go-template={{.data.token | base64decode}}'");
    String configuration =
        """
        scrape_configs:
        - job_name: mainstay-system/mainstay-operator
          scrape_interval: 5s
          authorization: {credentials: '%s'}
          static_configs: [{targets: %s}]
        """
            .formatted(
                token,
                cluster.nodes().stream().map(node -> "'" + node.address() + ":9430'").toList());
    List<String> alerts =
        Chart.ofKind(Chart.render(Map.of("alerts.enabled", true)), "PrometheusRule")
            .getFirst()
            .findParents("alert")
            .stream()
            // The lab's disk may really be slow.
            .filter(rule -> !rule.path("alert").asText().equals("MainstayEtcdSlow"))
            .map(rule -> rule.path("expr").asText())
            .toList();
    assertThat(alerts).isNotEmpty();
    try (Prometheus prometheus = cluster.prometheus(cluster.virtualIp(6), configuration)) {
      Waiting.until(
          "Prometheus reads all replicas", LONG, PAUSE, () -> prometheus.hasData("sum(up) == 3"));
      var _ =
          Waiting.untilSeen(
              "no alert is due",
              LONG,
              PAUSE,
              () -> alerts.stream().filter(prometheus::hasData).toList(),
              List::isEmpty);
    }
  }

  private void assertOneDrainAtATime(Mainstay mainstay) {
    var guard = new DrainGuard(mainstay);
    LabNode leader = mainstay.etcdLeader();
    LabNode next = cluster.others(leader).getFirst();
    try (Drain drain = Drain.start(cluster, leader)) {
      var _ = drain.await(LONG);
    }
    mainstay.awaitEtcd(
        "another member leads",
        LONG,
        s -> !List.of("", leader.name()).contains(s.at("/leader/node").asText()));
    try (Drain drain = Drain.start(cluster, next)) {
      var _ = guard.awaitWaiting(next, "PermitTaken");
      drain.awaitRefusals(1);
    }
    List.of(next, leader).forEach(node -> Drain.uncordon(cluster, node));
    guard.awaitIdle();
  }

  /** Until the rejoin, the balancer has to find the only API server that works. */
  private void assertRestore(Mainstay mainstay) {
    var backups = new BackupGuide(mainstay);
    var backup = RestoreSteps.takeBackupForLater(mainstay);
    LabNode node = cluster.node(backup.node());
    backups.destroyAllData();
    System.out.println(backups.restoreOn(node, backup.name()));
    assertThat(awaitOutput(node, "kubectl get configmaps"))
        .contains("before-backup")
        .doesNotContain("after-backup");
    backups.rejoin(node);
    assertThat(
            Waiting.untilSeen("a new backup is taken", LONG, PAUSE, backups::takeNow, _ -> true)
                .revision())
        .isGreaterThan(backup.revision());
    SharedCluster.awaitAllMembers(mainstay);
  }

  /** Repeats the command until it succeeds. */
  private String awaitOutput(LabNode node, String command) {
    return Waiting.untilSeen(
        command + " works", LONG, PAUSE, () -> guide.run("timeout 20 " + command, node), _ -> true);
  }
}
