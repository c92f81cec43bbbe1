package dev.mainstay.e2e;

import static dev.mainstay.e2e.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A stacked etcd runs full in the default mode, on hosts that have none of etcd's tools. */
@RequiresDocker
@Tag("whole")
class FullDatabaseE2E {
  private static final String NAME = "full";
  private static final long QUOTA = 32L << 20;
  private static final Duration SOON = Duration.ofMinutes(2);
  private static final Duration LOOK = Duration.ofSeconds(1);
  private static final String STEPS = "/etcd/spacePlan/steps";

  /** A step of the text page: the word after "On", and the command in the next line. */
  private static final Pattern STEP = Pattern.compile("(?m)^ ?\\d+\\. On ([^ ,]+).*\\n {4}(.+)$");

  /** Each change stores the whole object again. */
  private static final String REWRITE = "kubectl annotate --overwrite configmap filler n=$RANDOM$i";

  private Mainstay mainstay;
  private KubeadmCluster cluster;
  private LabNode first;

  @BeforeEach
  void startWithSmallQuota() {
    SharedCluster.remove();
    cluster = Mainstay.threeNodes(NAME).start();
    first = cluster.nodes().getFirst();
    cluster.nodes().parallelStream().forEach(this::prepare);
    Waiting.until("the API takes writes", SOON, LOOK, () -> takesWrite("before"));
    mainstay = Mainstay.install(cluster);
    mainstay.applySamples();
    mainstay.awaitSettled(3, 1, LONG);
  }

  @AfterEach
  void remove() {
    KubeadmCluster.remove(NAME);
  }

  @Test
  void commandsOfPageMakeFullDatabaseWritableAgain() {
    // Given
    fillUntilWarning();
    fillUntilAlarm();
    JsonNode steps = awaitPlan(first);
    restartReplica(first);
    cluster.nodes().forEach(node -> assertPageHas(node, steps));
    awaitOldAnswerOnResource();
    assertReadsAndDeletesWork();

    // When
    String page = mainstay.replicas().page(first, "/");
    System.out.println(page);
    List<MatchResult> printed = STEP.matcher(page).results().toList();
    assertThat(printed).as(page).hasSize(6);
    String output = "";
    for (MatchResult step : printed) {
      LabNode node = step.group(1).equals("any") ? first : cluster.node(step.group(1));
      output = run(node, "sh", step.group(2));
      System.out.println(node.name() + ": " + output);
      assertThat(awaitPlan(first)).as("after " + step.group()).isEqualTo(steps);
    }

    // Then
    assertThat(output).as("alarms after the last step").isEmpty();
    assertThat(takesWrite("after")).isTrue();
    mainstay.awaitEtcd(
        "Ready after ReadOnly",
        LONG,
        s ->
            Conditions.find(s, "Ready").path("status").asText().equals("True")
                && s.path("history").findValuesAsText("to").contains("ReadOnly"));
    mainstay.awaitSettled(3, 1, LONG);
  }

  private void prepare(LabNode node) {
    run(
        node,
        "bash",
        """
        set -e
        rm "$(command -v etcdctl)" "$(command -v etcdutl)"
        cd /etc/kubernetes
        sed 's/^\\( *\\)- etcd$/&\\n\\1- --quota-backend-bytes=%d/' manifests/etcd.yaml >etcd.new
        mv etcd.new manifests/etcd.yaml
        """
            .formatted(QUOTA));
    Waiting.until(
        "etcd on " + node.name() + " has the small quota",
        SOON,
        LOOK,
        () -> !cluster.faults().processes(node, "^etcd --quota-backend-bytes").isEmpty());
  }

  private void fillUntilWarning() {
    run(
        first,
        "bash",
        """
        set -e
        head -c 600000 /dev/zero | tr '\\0' x >/tmp/filler
        kubectl create configmap filler --from-file=/tmp/filler
        for i in $(seq 100); do
          %s
          curl -s 127.0.0.1:2381/metrics |
            awk '$1 == "etcd_mvcc_db_total_size_in_bytes" { exit $2 + 0 < %d }' && exit
        done
        exit 1
        """
            .formatted(REWRITE, QUOTA * 78 / 100));
    mainstay.awaitEtcd(
        "a warning before the quota",
        SOON,
        s ->
            Conditions.find(s, "StorageHealthy")
                .path("reason")
                .asText()
                .matches("Quota(High|Critical)"));
  }

  private void fillUntilAlarm() {
    ExecResult filled =
        cluster.exec(
            first, SOON, "bash", "-c", "for i in $(seq 100); do " + REWRITE + " || exit; done");
    assertThat(filled.stderr()).contains("database space exceeded");
  }

  private JsonNode awaitPlan(LabNode node) {
    return mainstay
        .replicas()
        .awaitStatus(node, "how to free space", SOON, p -> !p.at(STEPS).isEmpty())
        .at(STEPS);
  }

  private void restartReplica(LabNode node) {
    run(node, "sh", "crictl stop $(crictl ps -q --name '^operator$')");
  }

  private void assertPageHas(LabNode node, JsonNode steps) {
    JsonNode page =
        mainstay
            .replicas()
            .awaitStatus(
                node,
                "ReadOnly",
                SOON,
                p -> p.at("/etcd/status/state").asText().equals("ReadOnly"));
    assertThat(page.at(STEPS)).as(node.name()).isEqualTo(steps);
    assertThat(page.at("/etcd/status/disruption/nodes").toString()).as(node.name()).isEqualTo("[]");
    assertThat(run(node, "sh", "curl -sf -H 'Accept: text/html' 127.0.0.1:9430"))
        .contains("<ol class=\"steps\">", "alarm disarm</pre>");
  }

  /** Meanwhile every Lease in the cluster ends, as in a real outage. */
  private void awaitOldAnswerOnResource() {
    mainstay.awaitEtcd(
        "an answer that is no longer valid",
        LONG,
        s -> Instant.parse(s.at("/disruption/validUntil").asText()).isBefore(Instant.now()));
  }

  /** What docs/etcd-repairs.md says about the time of the alarm. */
  private void assertReadsAndDeletesWork() {
    assertThat(takesWrite("during")).isFalse();
    String kubectl = "kubectl --server https://" + mainstay.virtualIp() + ":" + Mainstay.PORT;
    run(first, "sh", kubectl + " get --raw /readyz");
    run(first, "sh", kubectl + " -n kube-system exec etcd-" + first.name() + " -- etcdctl version");
    run(first, "sh", kubectl + " delete configmap before");
  }

  private boolean takesWrite(String name) {
    String write =
        "kubectl create configmap " + name + " --dry-run=client -o json | kubectl apply -f -";
    return cluster.exec(first, "sh", "-c", write).exitCode() == 0;
  }

  private String run(LabNode node, String shell, String command) {
    return cluster.exec(node, SOON, shell, "-c", command).orThrow(node.name() + ": " + command);
  }
}
