package dev.mainstay.operator.etcd.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.BackupSpec;
import dev.mainstay.api.v1alpha1.BackupStatus.NodeBackups;
import dev.mainstay.operator.protocol.backup.KeyChange;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each reconcile is that of a new operator, which has only the fields of every released CRD. */
class ChangedKeysTest {
  private final BackedUpCluster cluster = new BackedUpCluster();

  @BeforeEach
  void encryptionChangesOnTheLeaderWhichTakesNoBackups() {
    cluster.spec = new BackupSpec(15, 8, null, 0, null, null);
    cluster.minutes(3);
    report("cp-1", change(KeyChange.Key.ENCRYPTION, 3, 2, 5));
  }

  @Test
  void statusAndOneEventNameTheBackupsUntilTheyAreGone() {
    // When
    cluster.minutes(32);

    // Then
    String sentence =
        "3 backups from 2026-01-02T00:00:00Z to 2026-01-05T00:00:00Z may need an older encryption configuration.";
    assertThat(cluster.status().nodes())
        .extracting(NodeBackups::problem)
        .containsExactly(sentence, null, null);
    assertThat(cluster.warnings).containsExactly("KeysChanged");
    assertThat(cluster.lastWarning).startsWith("On cp-1: " + sentence);
    assertThat(cluster.condition("BackupRestorable"))
        .startsWith("True Proven")
        .endsWith("are the same.");
    assertThat(cluster.listed()).isEqualTo(cluster.lastWarning);
    assertThat(cluster.condition("BackupCurrent"))
        .startsWith("True Succeeded")
        .doesNotContain("failed");
    assertThat(BackupLine.of(cluster.status())).contains(sentence);
    report("cp-1");
    assertThat(cluster.listed()).isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          CASE,                  NODE, KEY,        BACKUPS, FROM, TO, EVENTS, TOTAL
          the oldest is deleted, cp-1, ENCRYPTION, 2,       3,    5,  1,      cp-1: 2
          the newest is deleted, cp-1, ENCRYPTION, 1,       2,    2,  1,      cp-1: 1
          a second change,       cp-1, ENCRYPTION, 3,       3,    6,  2,      cp-1: 3
          another key,           cp-1, CA,         3,       2,    5,  2,      cp-1: 3
          another node,          cp-2, ENCRYPTION, 2,       3,    4,  2,      'cp-1, cp-2: 5'
          """)
  void onlyFurtherBackupsCauseAnotherEvent(
      String name,
      String node,
      KeyChange.Key key,
      int backups,
      int from,
      int to,
      int events,
      String total) {
    // When
    report(node, change(key, backups, from, to));

    // Then
    assertThat(cluster.warnings).as(name).hasSize(events);
    assertThat(cluster.listed()).contains("On " + total + " backup");
  }

  @ParameterizedTest
  @CsvSource(
      nullValues = "starts",
      value = {"starts", "violates PodSecurity"})
  void podThatCannotTellDoesNotEndTheReport(String refusal) {
    // Given
    cluster.pods.keyChanges.put("cp-1", null);
    cluster.pods.refusal = refusal;

    // When
    cluster.minutes(31);

    // Then
    assertThat(cluster.listed()).contains("On cp-1: 3 backups");
    assertThat(cluster.warnings).containsOnlyOnce("KeysChanged");
  }

  @Test
  void problemIsReadFromItsFieldsAndASentenceAloneStaysText() {
    // Given
    var changes = Stream.of(KeyChange.Key.values()).map(key -> change(key, 1, 2, 2)).toList();
    var problem =
        new NodeProblem(true, changes, "etcd said: " + ChangedKeys.sentence(changes.getFirst()));

    // When, Then
    assertThat(
            NodeProblem.of(
                new NodeBackups(
                    "cp-1",
                    "",
                    null,
                    1,
                    null,
                    problem.text(),
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null)))
        .isEqualTo(new NodeProblem(false, List.of(), problem.text()));
    assertThat(
            NodeProblem.of(
                new NodeBackups(
                    "cp-1",
                    "",
                    null,
                    1,
                    null,
                    "other words",
                    null,
                    null,
                    null,
                    problem.details(),
                    null,
                    null,
                    null,
                    null,
                    null,
                    null)))
        .isEqualTo(problem);
    assertThat(problem.text())
        .startsWith(
            "Lack of space has shortened the backup history. 1 backup from 2026-01-02T00:00:00Z may"
                + " need an older encryption configuration. ");
  }

  private void report(String node, KeyChange... changes) {
    cluster.pods.keyChanges.put(node, List.of(changes));
    cluster.minutes(31);
  }

  private static KeyChange change(KeyChange.Key key, int backups, int fromDay, int toDay) {
    return new KeyChange(key, backups, day(fromDay), day(toDay));
  }

  private static String day(int day) {
    return "2026-01-0" + day + "T00:00:00Z";
  }
}
