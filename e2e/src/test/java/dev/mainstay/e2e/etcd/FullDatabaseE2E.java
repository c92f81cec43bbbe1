package dev.mainstay.e2e.etcd;

import static dev.mainstay.e2e.etcd.SmallDatabase.LOOK;
import static dev.mainstay.e2e.etcd.SmallDatabase.SOON;
import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Instant;
import java.util.List;
import java.util.regex.MatchResult;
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
  private static final String STEPS = "/etcd/spacePlan/steps";

  /** Each change stores the whole object again. */
  private static final String REWRITE = "kubectl annotate --overwrite configmap filler n=$RANDOM$i";

  private Mainstay mainstay;
  private KubeadmCluster cluster;
  private LabNode first;
  private SmallDatabase database;

  @BeforeEach
  void startWithSmallQuota() {
    SharedCluster.remove();
    cluster = Mainstay.threeNodes(NAME).start();
    database = new SmallDatabase(cluster);
    first = cluster.nodes().getFirst();
    cluster.nodes().parallelStream().forEach(this::prepare);
    Waiting.until("the API takes writes", SOON, LOOK, () -> database.takesWrite("before"));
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
    database.restartReplica(first);
    cluster.nodes().forEach(node -> assertPageHas(node, steps));
    awaitOldAnswerOnResource();
    assertReadsAndDeletesWork();

    // When
    String page = mainstay.replicas().page(first, "/");
    System.out.println(page);
    List<MatchResult> printed = SmallDatabase.STEP.matcher(page).results().toList();
    assertThat(printed).as(page).hasSize(6);
    String output = "";
    for (MatchResult step : printed) {
      LabNode node = step.group(1).equals("any") ? first : cluster.node(step.group(1));
      output = database.run(node, "sh", step.group(2));
      System.out.println(node.name() + ": " + output);
      assertThat(awaitPlan(first)).as("after " + step.group()).isEqualTo(steps);
    }

    // Then
    assertThat(output).as("alarms after the last step").isEmpty();
    assertThat(database.takesWrite("after")).isTrue();
    mainstay.awaitEtcd(
        "Ready after ReadOnly",
        LONG,
        s ->
            Conditions.find(s, "Ready").path("status").asText().equals("True")
                && s.path("history").findValuesAsText("to").contains("ReadOnly"));
    mainstay.awaitSettled(3, 1, LONG);
  }

  private void prepare(LabNode node) {
    database.run(node, "sh", "rm $(command -v etcdctl) $(command -v etcdutl)");
    database.setQuota(node, QUOTA);
  }

  private void fillUntilWarning() {
    database.run(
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
    assertThat(database.run(node, "sh", "curl -sf -H 'Accept: text/html' 127.0.0.1:9430"))
        .contains("<ol start=\"1\">", "alarm disarm</pre>");
  }

  /** Meanwhile every Lease in the cluster ends, as in a real outage. */
  private void awaitOldAnswerOnResource() {
    mainstay.awaitEtcd(
        "an answer that is no longer valid",
        LONG,
        s -> Instant.parse(s.at("/disruption/validUntil").asText()).isBefore(Instant.now()));
  }

  /** What docs/etcd.md#automatic-repairs says about the time of the alarm. */
  private void assertReadsAndDeletesWork() {
    assertThat(database.takesWrite("during")).isFalse();
    String kubectl = "kubectl --server https://" + mainstay.virtualIp() + ":" + Mainstay.PORT;
    database.run(first, "sh", kubectl + " get --raw /readyz");
    database.run(
        first, "sh", kubectl + " -n kube-system exec etcd-" + first.name() + " -- etcdctl version");
    database.run(first, "sh", kubectl + " delete configmap before");
  }
}
