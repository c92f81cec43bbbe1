package dev.mainstay.e2e.maintenance;

import static dev.mainstay.e2e.Mainstay.NAMESPACE;
import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Drain;
import dev.mainstay.e2e.DrainGuard;
import dev.mainstay.e2e.Guide;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.Manual;
import dev.mainstay.e2e.lab.AnsiblePlay;
import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.services.Events;
import dev.mainstay.e2e.support.SharedCluster;
import dev.mainstay.e2e.support.StaticPods;
import dev.mainstay.e2e.support.StopAfterFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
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
import org.testcontainers.utility.DockerImageName;

/**
 * What administrators and their tools do to a control plane: a bad upgrade, a play that reboots
 * nodes, and the deletion of Mainstay's namespace. Each test builds on the ones before it.
 */
@RequiresDocker
@Tag("whole")
@ExtendWith(StopAfterFailure.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ProtectionE2E {
  private static final String NAME = "protection";
  private static final String BAD_FLAG = "--no-such-flag=true";
  private static final List<String> PROGRAMS = List.of("kube-scheduler", "kube-controller-manager");
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private KubeadmCluster cluster;
  private Mainstay mainstay;
  private DrainGuard guard;
  private List<LabNode> firstTwo;

  @BeforeAll
  void start() {
    SharedCluster.remove();
    cluster = Mainstay.threeNodes(NAME).start();
    firstTwo = List.of(cluster.node("cp-1"), cluster.node("cp-2"));
    mainstay = Mainstay.install(cluster);
    cluster.apply(mainstay.endpointSample());
    new DrainGuard(mainstay).create();
    mainstay.awaitSettled(3, 1, LONG);
    guard = new DrainGuard(mainstay);
    guard.awaitIdle();
  }

  @AfterAll
  void remove() {
    KubeadmCluster.remove(NAME);
  }

  @Test
  @Order(1)
  void dryRunIsRefusedAndTheManualAnswersInstead() {
    // When
    ExecResult dryRun =
        cluster.kubectl("drain", "cp-1", "--dry-run=server", "--ignore-daemonsets", "--timeout=8s");

    // Then
    assertThat(dryRun.exitCode()).isNotZero();
    assertThat(dryRun.stderr()).contains("mainstay-drain-guard-cp-1", "disruption budget");
    guard.awaitIdle();
    assertThat(follow("Ask without draining"))
        .contains("cp-1 cp-2 cp-3", "drained (server dry run)");
  }

  @Test
  @Order(2)
  void unknownFlagOnTwoNodesGivesAWarning() {
    // Given
    awaitComponents("True", "3 of 3 nodes.");

    // When
    for (String program : PROGRAMS) {
      firstTwo.forEach(node -> StaticPods.writeFlags(cluster, node, program, BAD_FLAG));
    }

    // Then
    awaitComponents("False", "1 of 3 nodes; down on cp-1, cp-2.");
    new Events(cluster, "ControlPlaneEndpoint", "main").await("ComponentDown", "down on cp-");
    var _ =
        mainstay.awaitEndpoint(
            "it is ready and fault tolerant all the same",
            LONG,
            e ->
                Stream.of("Ready", "FaultTolerant")
                    .allMatch(type -> Conditions.status(e, type).equals("True")));
    var _ =
        guard.await(
            "only the broken nodes are safe",
            d ->
                !d.path("allowed").asBoolean()
                    && d.path("nodes").toString().equals("[\"cp-1\",\"cp-2\"]"));
  }

  @Test
  @Order(3)
  void drainOfTheThirdNodeWaitsUntilAnotherIsDrainedAndRepaired() {
    LabNode broken = firstTwo.getFirst();
    // When
    try (Drain last = Drain.start(cluster, cluster.node("cp-3"))) {
      // Then
      assertThat(guard.awaitWaiting(last.node(), "ComponentNotRedundant")).contains(PROGRAMS);
      var _ = Drain.start(cluster, broken).await(LONG);
      last.awaitRefusals(1);

      // When
      for (String program : PROGRAMS) {
        firstTwo.forEach(node -> StaticPods.removeFlag(cluster, node, program, BAD_FLAG));
      }
      Drain.uncordon(cluster, broken);

      // Then
      var _ = last.await(LONG);
      Drain.uncordon(cluster, last.node());
      awaitComponents("True", "3 of 3 nodes.");
    }
  }

  @Test
  @Order(4)
  void playOfTheManualRebootsOneEmptyNodeAfterTheOther() throws IOException {
    // Given
    String text = Manual.block("Reboot the control plane").text();
    Map<LabNode, String> daemons =
        firstTwo.stream().collect(Collectors.toMap(node -> node, this::daemonPods));

    // When
    try (var play = new AnsiblePlay(cluster, server(), text, firstTwo)) {
      // Then
      firstTwo.forEach(node -> play.atReboot(node, () -> checkAndReboot(node, daemons.get(node))));
      play.awaitSuccess();
    }
    guard.awaitObjects("each node has its budget and two pods", names -> names.size() == 9);
    guard.awaitIdle();
  }

  private void checkAndReboot(LabNode node, String daemonsBefore) {
    assertThat(guard.permit()).isEqualTo(node.name());
    assertThat(mainstay.kernelHolders(cluster.nodes())).hasSize(1).doesNotContain(node.name());
    assertThat(daemonPods(node)).contains("mainstay-operator").isEqualTo(daemonsBefore);
    guard.awaitObjects(
        "only the other nodes have budgets and pods",
        names -> names.size() == 6 && names.stream().noneMatch(name -> name.endsWith(node.name())));
    cluster.faults().killNode(node);
    mainstay.awaitTolerance(0, LONG);
    cluster.faults().startNode(node);
    cluster.awaitReady(node);
  }

  @Test
  @Order(5)
  void onlyMainstaysNamespaceIsProtectedAlsoAfterTheUninstall() {
    // Given
    String installed = delete(NAMESPACE).stderr();
    cluster.kubectl("create", "namespace", "other").orThrow("create namespace");

    // When
    mainstay.uninstall();

    // Then
    assertThat(List.of(installed, delete(NAMESPACE).stderr()))
        .allMatch(refusal -> refusal.contains("would lose the API"));
    assertThat(delete("other").exitCode()).isZero();
    assertThat(mainstay.kernelHolders(cluster.nodes())).hasSize(1);
  }

  @Test
  @Order(6)
  void commandInTheRefusalAllowsTheDeletion() {
    // Given
    mainstay = Mainstay.install(cluster);
    String refusal = delete(NAMESPACE).stderr();

    // When
    String command = refusal.substring(refusal.indexOf("kubectl annotate"));
    cluster.exec(firstTwo.getFirst(), "sh", "-c", command).orThrow(command);

    // Then
    assertThat(delete(NAMESPACE).exitCode()).isZero();
    Waiting.until(
        "the namespace and the virtual IP are gone",
        LONG,
        PAUSE,
        () ->
            cluster.kubectl("get", "namespace", NAMESPACE).stderr().contains("NotFound")
                && mainstay.kernelHolders(cluster.nodes()).isEmpty());
  }

  @Test
  @Order(7)
  void stepsOfTheManualBringTheAddressBack() {
    // Given an administrator's kubeconfig that names the lost address
    var guide = new Guide(cluster);
    LabNode node = guide.nodeWithChart();
    var image = DockerImageName.parse(Mainstay.IMAGE);
    cluster.write(
        node,
        Map.of(
            "/values.yaml",
            "image: {repository: %s, tag: %s}\n"
                .formatted(image.getUnversionedPart(), image.getVersionPart()),
            "/etc/lab/admin.conf",
            cluster.kubeconfig(server())));
    String steps =
        guide
            .block("Install Mainstay again")
            .replace("192.0.2.100", mainstay.virtualIp())
            .replace("/etc/kubernetes/admin.conf", "/etc/lab/admin.conf");
    var outdated = mainstay.endpoint().getStatus().probe();

    // When
    var _ = guide.run(steps, node);

    // Then
    var _ =
        mainstay.awaitEndpoint(
            "the new operator says that it is ready",
            LONG,
            e ->
                !Objects.equals(outdated, e.getStatus().probe())
                    && Conditions.status(e, "Ready").equals("True"));
    assertThat(mainstay.kernelHolders(cluster.nodes())).hasSize(1);
    assertThat(delete(NAMESPACE).stderr()).contains("would lose the API");
  }

  @Test
  @Order(8)
  void commandOfTheManualRemovesTheGuard() {
    // When
    var _ = follow("Remove the deletion guard");

    // Then
    Waiting.until(
        "the namespace can be deleted", LONG, PAUSE, () -> delete(NAMESPACE).exitCode() == 0);
  }

  private void awaitComponents(String status, String where) {
    var _ =
        mainstay.awaitEndpoint(
            "both programs run on " + where,
            LONG,
            e ->
                Conditions.find(e, "ComponentsHealthy")
                    .filter(c -> c.status().equals(status))
                    .filter(
                        c ->
                            PROGRAMS.stream()
                                .allMatch(p -> c.message().contains(p + " runs on " + where)))
                    .isPresent());
  }

  private String daemonPods(LabNode node) {
    return cluster
        .kubectl(
            "get",
            "pods",
            "--namespace=" + NAMESPACE,
            "--selector=app.kubernetes.io/name=mainstay",
            "--field-selector=spec.nodeName=" + node.name(),
            "--output=name")
        .orThrow("get pods");
  }

  private ExecResult delete(String namespace) {
    return cluster.kubectl("delete", "namespace", namespace, "--wait=false");
  }

  private String follow(String block) {
    var guide = new Guide(cluster);
    return guide.run(guide.block(block), cluster.liveControlPlaneNode());
  }

  private String server() {
    return "https://" + mainstay.virtualIp() + ":" + Mainstay.PORT;
  }
}
