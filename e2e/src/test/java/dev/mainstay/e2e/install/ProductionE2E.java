package dev.mainstay.e2e.install;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.BackupGuide;
import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Drain;
import dev.mainstay.e2e.DrainGuard;
import dev.mainstay.e2e.Failovers;
import dev.mainstay.e2e.Guide;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.NewCluster;
import dev.mainstay.e2e.backup.RestoreSteps;
import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Parallel;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Store;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import dev.mainstay.e2e.support.StopAfterFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Follows {@code docs/install.md} on the lab's newest Kubernetes, in a folder that has only the
 * files of {@code make release}. The worker is the administrator's machine, and reaches the API
 * through the virtual IP. Each test builds on the ones before it.
 */
@RequiresDocker
@Tag("whole")
@ExtendWith(StopAfterFailure.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ProductionE2E {
  private static final String NAME = "production";
  private static final String FOLDER = "/root/release";

  /** Written by {@code bash e2e/lab/setup.sh release}. */
  private static final Path RELEASE = Checkout.root().resolve("e2e/target/lab/dist");

  /** On each of three nodes: the operator, the agent and two HAProxies. */
  private static final int TARGETS = 12;

  private KubeadmCluster cluster;
  private LabNode worker;
  private Guide page;
  private Store store;
  private PrometheusOperator prometheus;
  private Mainstay mainstay;

  @BeforeAll
  void start() throws IOException {
    SharedCluster.remove();
    NewCluster made =
        NewCluster.of(
            KubeadmCluster.named(NAME)
                .workers(1)
                .nodeImage("mainstay/lab-node:containerd-next")
                .images(List.of(PrometheusOperator.IMAGE)));
    cluster = made.cluster();
    made.create();
    made.join();
    worker = cluster.node("worker-1");
    cluster.write(
        worker,
        "/etc/kubernetes/admin.conf",
        cluster.kubeconfig("https://" + cluster.virtualIp(0) + ":" + Mainstay.PORT));
    try (Stream<Path> files = Files.list(RELEASE)) {
      files.forEach(file -> cluster.nodes().forEach(node -> cluster.copy(node, file, FOLDER)));
    }
    page = new Guide(cluster);
    store = Store.start(cluster);
    store.installAge(worker);
    prometheus = new PrometheusOperator(cluster, worker);
    prometheus.install();
  }

  @AfterAll
  void remove() {
    KubeadmCluster.remove(NAME);
  }

  @Test
  @Order(1)
  void oneHelmRunAndOneApplySetEverythingUp() {
    // Given
    run("grep -E '^    (sha256sum|mkdir|tar) ' INSTALL.md | sh -ex; ls docs/install.md");
    String load = "grep '^    gunzip ' INSTALL.md | sed 's/ARCH/*/' | sh -ex";
    Parallel.each(cluster.controlPlaneNodes(), node -> run(load, node));

    // When
    run(
        page.block("Install the chart")
            + page.block("Apply the sample")
            + page.block("See that it runs"));

    // Then
    mainstay = Mainstay.installed(cluster);
    mainstay.awaitSettled(3, 1, LONG);
    new DrainGuard(mainstay).awaitIdle();
    assertThat(run("kubeadm config images list --kubernetes-version $(kubeadm version -o short)"))
        .contains(
            "/kube-apiserver:v1.37.",
            "/etcd:" + mainstay.etcd().at("/status/members/0/version").asText() + "-");
    assertThat(
            run("kubectl get nodes -o jsonpath='{..containerRuntimeVersion}'").strip().split(" "))
        .hasSize(4)
        .allMatch(runtime -> runtime.startsWith("containerd://2."));
  }

  @Test
  @Order(2)
  void offSiteCopyStaysOnWhenTheFileIsAppliedAgain() {
    // When
    run(store.variables() + page.block("Name the store") + "kubectl apply -f mainstay.yaml");

    // Then
    JsonNode etcd = mainstay.etcd();
    assertThat(store.has(etcd.at("/status/backup/offsite/name").asText())).isTrue();
    assertThat(etcd.at("/spec/backup/offsite/secretRef/name").asText()).isEqualTo("etcd-backup");
    assertThat(etcd.at("/spec/backup/keepDays").asInt()).isEqualTo(7);
  }

  /** An alert that would fire only after an hour is pending now. */
  @Test
  @Order(3)
  void allTargetsAreUpAndNoAlertIsEvenPending() {
    // When
    run(page.block("Monitor it"));

    // Then
    await(
        "all targets are up",
        prometheus::targets,
        all -> all.size() == TARGETS && all.stream().allMatch(t -> t.startsWith("up ")));
    await(
        "all rules are evaluated",
        prometheus::rules,
        all -> !all.isEmpty() && all.stream().allMatch(rule -> rule.startsWith("ok ")));
    await("the rules have seen the targets", prometheus::alerts, List::isEmpty);
    Waiting.sleep(Duration.ofMinutes(1));
    assertThat(prometheus.alerts()).isEmpty();
    assertThat(prometheus.values("count_over_time(ALERTS{alertstate='firing'}[1h])")).isEmpty();
    assertThat(prometheus.values("up{namespace='mainstay-system'}"))
        .hasSize(TARGETS)
        .containsOnly("1");
  }

  @Test
  @Order(4)
  void checkShowsWhatThePageSays() {
    // Given
    LabNode first = mainstay.holder();
    long moves = Failovers.total(mainstay.endpoint());

    // When, then
    String switched = run(page.block("Switch over"));
    String node = mainstay.holder().name();
    assertThat(node).isNotEqualTo(first.name());
    assertThat(row(switched, "main ")).contains(node);
    assertThat(mainstay.awaitFailover(moves, LONG).to()).isEqualTo(node);

    // When, then
    String drained = run("node=" + node + "\n" + page.block("Drain the holder"));
    assertThat(drained).containsSubsequence("Cannot evict pod", node + " drained", "uncordoned");
    assertThat(row(drained, "controlplaneendpoint.")).doesNotContain(node);
    assertThat(row(drained, "etcdtopology.")).doesNotContain(node).contains("False");

    // When, then
    String[] backup = row(run(page.block("Take a backup")), "etcd-").split(" on ", -1);
    assertThat(new BackupGuide(mainstay).look(cluster.node(backup[1]))).contains(backup[0]);
    await("the backup is off-site", () -> store.has(backup[0]), there -> there);
  }

  @Test
  @Order(5)
  void serviceMayNotTakeThePortOfTheApi() {
    // Given
    String service =
        """
        apiVersion: v1
        kind: Service
        metadata: {name: web, namespace: default}
        spec: {externalIPs: [%s], ports: [{port: PORT}]}
        """
            .formatted(mainstay.virtualIp());

    // When, then
    assertThatThrownBy(() -> cluster.apply(service.replace("PORT", "6443")))
        .hasMessageContaining("mainstay-service-guard");
    cluster.apply(service.replace("PORT", "80"));
  }

  @Test
  @Order(6)
  void namespaceMayNotBeDeleted() {
    // When
    ExecResult result = cluster.kubectl("delete", "namespace", Mainstay.NAMESPACE, "--wait=false");

    // Then
    assertThat(result.exitCode()).isNotZero();
    assertThat(result.stderr()).contains("mainstay.dev/allow-deletion=true");
  }

  @Test
  @Order(7)
  void deadNodeFiresAnAlertAndHoldsTheDrainOfAnother() {
    // Given
    LabNode dead = mainstay.holder();
    LabNode other = cluster.others(dead).getFirst();

    // When
    cluster.faults().killNode(dead);

    // Then
    await(
        "an alert fires",
        prometheus::alerts,
        all -> all.contains("firing MainstayEtcdToleranceExhausted"));
    assertThat(prometheus.alerts()).noneMatch(alert -> alert.endsWith("MovesOften"));
    try (Drain drain = Drain.start(cluster, other)) {
      drain.awaitRefusals(6);
      assertThat(new DrainGuard(mainstay).permit()).isEmpty();

      // When the node is back, then
      cluster.faults().startNode(dead);
      var _ = drain.await(LONG);
    }
    Drain.uncordon(cluster, other);
    new DrainGuard(mainstay).awaitIdle();
  }

  @Test
  @Order(8)
  void backupIsReadOnItsNodeAndFromTheBucket() {
    // Given
    run(
        "kubectl create namespace shop; kubectl create secret generic db -n shop --from-literal=a=b");
    var backup = new BackupGuide(mainstay).takeNow();
    run("kubectl delete secret db -n shop");
    await("the backup is off-site", () -> store.has(backup.name()), there -> there);
    LabNode own = cluster.node(backup.node());
    LabNode other = cluster.others(own).getFirst();
    store.installAge(other);
    cluster.write(
        other, FOLDER + "/key.txt", page.run("cat " + FOLDER + "/key.txt", worker) + "\n");
    cluster.copy(other, Checkout.root().resolve("support/fetch-backup.sh"), FOLDER);
    String name = "NAME=" + backup.name() + "\n";
    String fetch = new Guide(cluster).block("Fetch a chosen backup");
    run(store.variables() + name + fetch, other);
    String read = new Guide(cluster).block("Read an object");

    // When, then
    assertThat(run(name + read, own)).contains("a: Yg==");
    assertThat(run(name + "NAME=/var/lib/mainstay/etcd/fetched/$NAME.db\n" + read, other))
        .contains("a: Yg==");
  }

  @Test
  @Order(9)
  void backupBringsTheClusterBackWithTheDrainGuard() {
    // When, then
    RestoreSteps.assertOlderBackupIsRestored(mainstay, RestoreSteps.takeBackupForLater(mainstay));
    new DrainGuard(mainstay).awaitIdle();
  }

  private static <T> void await(String what, Supplier<T> read, Predicate<T> reached) {
    System.out.println(
        what + ": " + Waiting.untilSeen(what, LONG, Duration.ofSeconds(2), read, reached));
  }

  private static String row(String output, String start) {
    return output.lines().filter(line -> line.startsWith(start)).findFirst().orElseThrow();
  }

  private String run(String commands) {
    return run(commands, worker);
  }

  private String run(String commands, LabNode node) {
    String output = page.run("exec 2>&1; cd " + FOLDER + "\n" + commands, node);
    System.out.println(output);
    return output;
  }
}
