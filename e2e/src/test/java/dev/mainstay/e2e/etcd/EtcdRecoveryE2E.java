package dev.mainstay.e2e.etcd;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A majority of etcd's members is lost, and Mainstay's steps restore the cluster word for word. */
@RequiresDocker
@Tag("whole")
class EtcdRecoveryE2E {
  private static final String PLAN = "/etcd/status/recoveryPlan";
  private static final String FILE = "/var/lib/mainstay/recovery.txt";
  private static final String SCRIPT = "/var/lib/mainstay/etcd/restore";
  private static final Duration LOOK = Duration.ofSeconds(1);

  private Mainstay mainstay;
  private KubeadmCluster cluster;
  private LabNode survivor;

  @BeforeEach
  void hostsWithoutEtcdsToolsAndCrictl() {
    mainstay = SharedCluster.settled();
    cluster = mainstay.cluster();
    survivor = cluster.others(mainstay.etcdLeader()).getFirst();
    for (LabNode node : cluster.nodes()) {
      Waiting.until(
          node.name() + " has the script",
          LONG,
          LOOK,
          () -> cluster.exec(node, "test", "-x", SCRIPT).exitCode() == 0);
    }
    cluster.nodes().forEach(node -> run(node, "mv /usr/local/bin/{etcd[cu]tl,crictl} /root/"));
  }

  @AfterEach
  void healthyAgain() {
    for (LabNode node : cluster.nodes()) {
      cluster.faults().startNode(node);
      run(
          node,
          "mv /root/{etcd[cu]tl,crictl} /usr/local/bin/; chmod 755 /var/lib/mainstay; rm -rf /etc/kubernetes/mainstay");
    }
    SharedCluster.awaitAllMembers(mainstay);
  }

  @Test
  void fileOnTheNodeRestoresTheClusterAfterAPowerLoss() {
    // Given
    String first = awaitCurrentFile();
    assertThat(run(survivor, "stat -c '%U %a' /var/lib/mainstay " + FILE).lines())
        .containsExactly("root 755", "root 644");
    run(survivor, "kubectl create configmap before-power-loss");
    assertRefusedBesideAnotherNode(first);
    cluster.faults().startNode(survivor);
    awaitEtcdContainer();
    String file = run(survivor, "cat " + FILE);
    assertThat(run(survivor, SCRIPT)).containsSubsequence("loses nothing", "this member's data");

    // When
    ExecResult pasted = paste(survivor, file);

    // Then
    assertThat(pasted.stdout())
        .as(pasted.toString())
        .contains("Restored the data of " + survivor.name());
    awaitWrite("after-power-loss");
    run(survivor, "kubectl get configmap before-power-loss");
    mainstay.replicas().awaitStatus(survivor, "one voter", LONG, p -> voters(p) == 1);
    bringBackOthers(
        () -> {
          assertThat(run(survivor, "cat " + FILE)).isEqualTo(file);
          return Stream.of(file.split("\n\n")).map(EtcdRecoveryE2E::asStep).toList();
        });
    assertThat(awaitCurrentFile()).isNotEqualTo(first);
  }

  /** The survivor restarts, so its etcd serves no client. The plan is read anew for each step. */
  @Test
  void planRestoresQuorumAndStaysTheSameMeanwhile() {
    // Given: the script cannot be installed on the survivor
    run(survivor, "chmod g+w /var/lib/mainstay; rm " + SCRIPT);
    cluster.others(survivor).forEach(cluster.faults()::killNode);
    JsonNode plan = plan();
    assertThat(plan.path("member").asText()).isEqualTo(survivor.name());
    assertThat(mainstay.replicas().page(survivor, "/"))
        .containsSubsequence("start etcd again", "restore-cluster.sh", "recover rebuild --yes");
    restart("etcd");
    restart("operator");
    mainstay
        .replicas()
        .awaitStatus(survivor, "that etcd is silent", LONG, p -> p.toString().contains("Unreach"));
    Supplier<List<String>> steps =
        () -> {
          assertThat(plan()).isEqualTo(plan);
          return plan.path("steps").valueStream().map(JsonNode::asText).toList();
        };

    // When
    follow(steps, survivor, "as root, create a single-member cluster");

    // Then
    awaitWrite("after-plan");
    restart("operator");
    bringBackOthers(steps);
    mainstay.awaitEtcd("no plan any more", LONG, s -> !s.toString().contains("recoveryPlan"));
  }

  /** Switches all nodes off, tries the file while a second one runs, and switches both off. */
  private void assertRefusedBesideAnotherNode(String file) {
    List<LabNode> two = List.of(survivor, cluster.others(survivor).getFirst());
    cluster.nodes().forEach(cluster.faults()::killNode);
    two.forEach(cluster.faults()::startNode);
    awaitWrite("with-two-nodes");
    assertThat(paste(survivor, file).stderr()).contains("etcd has a quorum here");
    awaitWrite("after-refusal");
    two.forEach(cluster.faults()::killNode);
  }

  private void bringBackOthers(Supplier<List<String>> steps) {
    for (LabNode node : cluster.others(survivor)) {
      cluster.faults().startNode(node);
      cluster.faults().cutNetwork(node);
      follow(steps, node, "On every other running node");
      cluster.faults().restoreNetwork(node);
      follow(steps, node, "Bring back the other nodes");
    }
    mainstay.awaitSettled(3, 1, LONG);
    assertThat(mainstay.etcd().at("/status/members").findValuesAsText("name"))
        .containsAll(cluster.nodes().stream().map(LabNode::name).toList());
  }

  private void follow(Supplier<List<String>> steps, LabNode node, String words) {
    String definitions = commands(steps, "make sure that it has the restore script");
    paste(node, definitions + "\n" + commands(steps, words)).orThrow(words + " on " + node.name());
  }

  private static String commands(Supplier<List<String>> steps, String words) {
    String step =
        steps.get().stream()
            .filter(s -> s.lines().findFirst().orElse("").contains(words))
            .findFirst()
            .orElseThrow(() -> new AssertionError("no step says: " + words));
    return step.substring(step.indexOf('\n'));
  }

  /** A paragraph of the file in the form of the plan: one line of text, and then the commands. */
  private static String asStep(String paragraph) {
    String text =
        paragraph
            .lines()
            .filter(l -> l.startsWith("#"))
            .collect(Collectors.joining())
            .replace("#", "");
    return text + "\n" + paragraph;
  }

  private ExecResult paste(LabNode node, String lines) {
    ExecResult result = cluster.exec(node, LONG, "bash", "-c", lines);
    System.out.println("recovery on " + node.name() + ": " + result);
    return result;
  }

  private JsonNode plan() {
    return mainstay
        .replicas()
        .awaitStatus(survivor, "how to recover", LONG, p -> p.at(PLAN + "/steps").size() > 0)
        .at(PLAN);
  }

  private static int voters(JsonNode page) {
    return page.at("/etcd/status/members").size();
  }

  private String awaitCurrentFile() {
    String id = mainstay.etcd().at("/status/clusterID").asText();
    assertThat(id).isNotEmpty();
    return Waiting.untilSeen(
        FILE + " names three voters of cluster " + id,
        LONG,
        LOOK,
        () -> cluster.exec(survivor, "cat", FILE).stdout(),
        text -> text.contains(id) && text.contains("2 of its 3") && !text.contains("may be old"));
  }

  private void awaitWrite(String name) {
    var _ =
        Waiting.untilSeen(
            "the API server of " + survivor.name() + " takes a write",
            LONG,
            LOOK,
            () ->
                cluster.exec(
                    survivor,
                    "bash",
                    "-c",
                    "kubectl annotate --overwrite --request-timeout=5s namespace default last="
                        + name),
            result -> result.exitCode() == 0);
  }

  private void awaitEtcdContainer() {
    Waiting.until(
        "etcd runs on " + survivor.name(),
        LONG,
        LOOK,
        () -> !run(survivor, "/root/crictl ps -q --name '^etcd$'").isBlank());
  }

  private void restart(String container) {
    run(survivor, "/root/crictl stop $(/root/crictl ps -q --name '^" + container + "$')");
  }

  private String run(LabNode node, String command) {
    return cluster.exec(node, "bash", "-c", command).orThrow(command + " on " + node.name());
  }
}
