package dev.mainstay.operator.etcd.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.api.v1alpha1.BackupSpec;
import dev.mainstay.operator.kube.OlderSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Backups go on with the CRD of the first release that had them. */
class BackupUpgradeTest {
  private static final Path RELEASED =
      Path.of("../../crds/src/test/resources/released/etcdtopologies.txt");

  private final BackedUpCluster cluster = new BackedUpCluster().withStore("bucket");

  @BeforeEach
  void withAnOlderCrd() {
    cluster.spec = new BackupSpec(15, 8, cluster.spec.offsite(), 0, null, null);
    cluster.schema =
        OlderSchema.without(
            "oldestTime",
            "uploadingSince",
            "provenTools",
            "unusableImage",
            "problemDetails",
            "extraTime",
            "protection",
            "clusterID");
    cluster.settings = BackupSamples.settings("etcd:chart");
    cluster.sameProcess = true;
  }

  @Test
  void statusFitsTheReleasedCrd() throws IOException {
    // Given
    var declared = Files.readAllLines(RELEASED).stream().map(l -> l.replaceAll(" .*", "")).toList();
    cluster.pods.imagesWithoutEtcdutl = List.of("etcd:cp-2");
    cluster.pods.slowUpload = true;

    // When
    cluster.minutes(20);

    // Then
    assertThat(fields("$.status", new ObjectMapper().valueToTree(cluster.stored)))
        .isSubsetOf(declared);
    assertThat(cluster.warnings).isEmpty();
    var last = cluster.pods.backups().getLast();
    assertThat(last.secret()).as("the store of a backup beside the upload").isNull();
    assertThat(last.order().provenTools()).contains("tools of etcd:chart");
  }

  @Test
  void nextLeaderGoesOnBesideASlowUpload() {
    // Given
    cluster.pods.slowUpload = true;
    cluster.minutes(20).sameProcess = false;
    cluster.step();
    cluster.sameProcess = true;
    String before = cluster.status().last().time();

    // When
    cluster.request = "now";
    cluster.minutes(2);

    // Then
    assertThat(cluster.status().request()).isEqualTo("now");
    assertThat(cluster.status().last().time()).isGreaterThan(before);
  }

  @Test
  void backupsGoOnWhereCriticalPodsAreRefused() {
    // Given
    cluster.putFirstFollowerUnderPressure();
    cluster.pods.refusesPriority = true;

    // When, Then
    assertThat(cluster.minutes(1).condition("BackupCurrent")).startsWith("True");
  }

  private static Stream<String> fields(String path, JsonNode node) {
    if (node.isArray()) {
      return node.valueStream().flatMap(item -> fields(path + "[]", item));
    }
    return node.isObject()
        ? node.propertyStream().flatMap(p -> fields(path + "." + p.getKey(), p.getValue()))
        : Stream.of(path);
  }
}
