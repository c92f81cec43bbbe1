package dev.mainstay.e2e.etcd;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.kubevip.KubeVipE2E;
import dev.mainstay.e2e.kubevip.ProviderChangeE2E;
import dev.mainstay.e2e.lab.Etcdctl;
import dev.mainstay.e2e.lab.HeldConnection;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A snapshot is restored on the holder alone. In the snapshot anybody may read {@code /api}, and in
 * the real cluster nobody, so each answer tells which of the two gave it.
 */
@RequiresDocker
@Tag("whole")
class RestoredNodeE2E {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration POLL = Duration.ofSeconds(1);
  private static final String BINDING = "only-in-the-snapshot";
  private static final String FOLDER = "/var/lib/etcd/restored";
  private static final int CLIENTS = 12;

  private final List<HeldConnection> connections = new ArrayList<>();
  private Mainstay mainstay;
  private KubeadmCluster cluster;
  private LabNode restored;

  @BeforeEach
  void settle() {
    mainstay = SharedCluster.settled();
    cluster = mainstay.cluster();
    restored = cluster.controlPlaneNodes().getLast();
  }

  /** The member returns with its old data, so the exclusion must end by itself. */
  @AfterEach
  void undoRestore() {
    connections.forEach(HeldConnection::close);
    cluster.faults().stopApiServer(restored);
    useData("/var/lib/etcd");
    cluster.faults().startApiServer(restored);
    mainstay.withdrawSwitchover();
    mainstay.awaitSettled(3, 1, LONG);
    run(restored, "rm -r " + FOLDER + " " + FOLDER + ".db");
    ProviderChangeE2E.change(mainstay, "HAProxyKeepalived");
  }

  @Test
  void noClientReachesTheRestoredNode() {
    // Given: the replicas cannot see the member yet, so clients reach it
    takeSnapshotOnHolder();
    cluster.controlPlaneNodes().forEach(this::hideMember);
    restore();
    HeldConnection misled = awaitMisledClient();

    // When
    cluster.controlPlaneNodes().forEach(node -> run(node, "nft delete table ip hidden"));

    // Then
    assertExcluded();
    assertThatIOException().isThrownBy(() -> misled.exchange("/api"));
    assertThat(mainstay.endpoint().getStatus().failover().history())
        .anyMatch(move -> move.cause().equals("NodeExcluded"));
    cluster.others(restored).forEach(cluster.faults()::stopApiServer);
    try {
      awaitNoServerUp();
      assertThat(misledClients()).as("clients of the last resort").isZero();
    } finally {
      cluster.others(restored).forEach(cluster.faults()::startApiServer);
    }
  }

  @Test
  void kubeVipOnTheRestoredNodeGivesUp() {
    // Given
    KubeVipE2E.loadImage(cluster);
    ProviderChangeE2E.change(mainstay, "KubeVip");
    takeSnapshotOnHolder();

    // When
    restore();

    // Then
    assertExcluded();
  }

  private void takeSnapshotOnHolder() {
    mainstay.requestSwitchover(restored);
    var _ =
        mainstay.awaitEndpoint(
            restored.name() + " holds", LIMIT, e -> restored.name().equals(e.getStatus().holder()));
    cluster
        .kubectl(
            "create",
            "clusterrolebinding",
            BINDING,
            "--clusterrole=system:discovery",
            "--user=system:anonymous")
        .orThrow("create " + BINDING);
    Etcdctl.run(cluster, restored, "snapshot", "save", FOLDER + ".db").orThrow("snapshot");
    cluster.kubectl("delete", "clusterrolebinding", BINDING).orThrow("delete " + BINDING);
  }

  private void restore() {
    cluster.faults().stopApiServer(restored);
    run(
        restored,
        ("etcdutl snapshot restore %1$s.db --data-dir=%1$s --name=%2$s --initial-cluster=%2$s=%3$s"
                + " --initial-advertise-peer-urls=%3$s")
            .formatted(FOLDER, restored.name(), "https://" + restored.address() + ":2380"));
    useData(FOLDER);
    cluster.faults().startApiServer(restored);
    Waiting.until(
        "the restored API server is ready",
        LIMIT,
        POLL,
        () -> answers(restored.address(), "/readyz"));
  }

  private void useData(String folder) {
    run(
        restored,
        "sed 's#--data-dir=.*#--data-dir=%s#' %2$s >/tmp/etcd.yaml && cat /tmp/etcd.yaml >%2$s"
            .formatted(folder, "/etc/kubernetes/manifests/etcd.yaml"));
    Waiting.until(
        "etcd runs with " + folder,
        LIMIT,
        POLL,
        () -> !cluster.faults().processes(restored, "--data-dir=" + folder + " ").isEmpty());
  }

  private void hideMember(LabNode node) {
    run(
        node,
        ("nft 'add table ip hidden; add chain ip hidden out { type filter hook output priority 0; };"
                + " add rule ip hidden out meta skuid 10098 ip daddr { %s } tcp dport 2379 drop'")
            .formatted(restored.address() + (node.equals(restored) ? ", 127.0.0.1" : "")));
  }

  private void assertExcluded() {
    Waiting.until(
        "another node has the address",
        LIMIT,
        POLL,
        () -> {
          List<String> holders = mainstay.kernelHolders(cluster.controlPlaneNodes());
          return holders.size() == 1 && !holders.contains(restored.name());
        });
    var _ =
        mainstay.awaitEndpoint(
            "the endpoint names the excluded node",
            LIMIT,
            e ->
                !restored.name().equals(e.getStatus().holder())
                    && Conditions.find(e, "BackendsHealthy")
                        .filter(c -> c.reason().equals("OtherCluster"))
                        .filter(c -> c.message().contains("Service kubernetes"))
                        .isPresent());
    mainstay.awaitEtcd(
        "the topology names the excluded node",
        LIMIT,
        s -> s.path("summary").asText().contains("excludes the API server of " + restored.name()));
    assertThat(answers(restored.address(), "/api")).as("the restored server itself").isTrue();
    assertThat(answers(mainstay.virtualIp(), "/readyz")).as("the virtual IP").isTrue();
    assertThat(misledClients()).isZero();
    assertNoSecondLeader();
  }

  /** A new container asks the API server of its own node first. */
  private void assertNoSecondLeader() {
    cluster.faults().killProcess(restored, "operator.runtime.Main", "KILL");
    var _ =
        mainstay
            .replicas()
            .awaitStatus(restored, "API reachable", LIMIT, p -> p.path("apiReachable").asBoolean());
    Waiting.sleep(Duration.ofSeconds(10));
    String before = restoredLease();
    Waiting.sleep(Duration.ofSeconds(8)); // longer than the Lease lasts
    assertThat(restoredLease()).as("the Lease in the restored data").isEqualTo(before);
  }

  private String restoredLease() {
    return run(
        restored,
        "kubectl --server=https://%s:6443 -n %s get lease mainstay -o jsonpath={.spec}"
            .formatted(restored.address(), Mainstay.NAMESPACE));
  }

  private void awaitNoServerUp() {
    for (LabNode node : cluster.others(restored)) {
      Waiting.until(
          "the load balancers of " + node.name() + " have no ready API server",
          LIMIT,
          POLL,
          () -> run(node, "curl -s 127.0.0.1:9444/backends").startsWith("no ready"));
    }
  }

  private HeldConnection awaitMisledClient() {
    Waiting.until(
        "a client reaches the restored node",
        LIMIT,
        POLL,
        () -> answers(mainstay.virtualIp(), "/api"));
    return connections.getLast();
  }

  /** Opens connections to the virtual IP, and counts those that get the restored data. */
  private long misledClients() {
    return IntStream.range(0, CLIENTS).filter(_ -> answers(mainstay.virtualIp(), "/api")).count();
  }

  /** Whether a new connection gets the status 200. It stays open. */
  private boolean answers(String host, String path) {
    try {
      HeldConnection connection = HeldConnection.open(host, Mainstay.PORT, Duration.ofSeconds(5));
      connections.add(connection);
      connection.exchange(path);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private String run(LabNode node, String script) {
    return cluster.exec(node, "sh", "-c", script).orThrow(script);
  }
}
