package dev.mainstay.operator.etcd.quorum;

import static dev.mainstay.operator.etcd.quorum.SimulatedEtcd.Fate.LEARNER;
import static dev.mainstay.operator.etcd.quorum.SimulatedEtcd.Fate.UP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.RestoreStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

public class RestoreRecordTest {
  /** Fits {@link SimulatedEtcd}. A line in front of it replaces the one with the same key. */
  public static final String RECORD =
      """
      format=1
      time=2026-11-21T10:01:30Z
      node=cp-1
      backup=etcd-1
      backup-time=2026-11-21T09:45:00Z
      cluster-id=00000000000000c1
      members=cp-2 cp-3
      """;

  private final SimulatedEtcd sim = SimulatedEtcd.of(UP).become(UP);

  @Test
  void releasedRecordOpensWhole() throws IOException {
    // Given
    String text = Files.readString(Path.of("../golden/released/formats/objects/restore.record"));

    // When
    RestoreStatus read = RestoreRecord.parse(text, 0x943c38b0fd145caeL);

    // Then
    assertThat(read)
        .extracting(
            RestoreStatus::time,
            RestoreStatus::node,
            RestoreStatus::backup,
            RestoreStatus::backupTime)
        .containsExactly(
            "2027-01-09T14:24:30Z", "cp-3", "etcd-20270109T142250Z-cp-2", "2027-01-09T14:22:50Z");
    assertThat(read.awaitedNodes()).containsExactlyInAnyOrder("cp-1", "cp-2");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          newer=line       | restored from the backup etcd-1 (taken at 2026-11-21T09:45:00Z)
          no pair          | restored from the backup etcd-1 (taken at 2026-11-21T09:45:00Z)
          backup=a\033b    | restored from the backup a b (taken at 2026-11-21T09:45:00Z)
          backup-time=     | restored from the backup etcd-1
          backup-time=noon | restored from the backup etcd-1
          backup=          | rebuilt from the member's own data
          """)
  void recordIsDescribed(String line, String source) {
    assertThat(RestoreRecord.describe(RestoreRecord.parse(line + "\n" + RECORD, 0xC1)))
        .isEqualTo("etcd was " + source + " on node cp-1 at 2026-11-21T10:01:30Z.");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "format=2",
        "cluster-id=00000000000000c2",
        "time=",
        "time=2026-13-45T10:00:00Z",
        "time=+1000000-01-01T00:00:00Z",
        "node=",
        "node=a;b"
      })
  void foreignOrMalformedRecordIsIgnored(String line) {
    assertThat(RestoreRecord.parse(line + "\n" + RECORD, 0xC1)).isNull();
  }

  @Test
  void valuesStayWithinTheSchema() {
    // Given
    String names = IntStream.range(0, 99).mapToObj(i -> " n" + i).collect(Collectors.joining());
    String lines =
        "backup=%s\nmembers=$(x) n0 %s%s\n".formatted("b".repeat(999), "m".repeat(254), names);

    // When
    RestoreStatus restore = RestoreRecord.parse(lines + RECORD, 0xC1);

    // Then
    assertThat(restore.backup()).hasSize(300);
    assertThat(restore.awaitedNodes()).hasSize(16).startsWith("n0", "n1");
  }

  @Test
  void nodeIsAwaitedUntilItVotesAndNeverAgain() {
    // Given
    sim.restoreRecord = RECORD;

    // When, Then
    assertThat(awaited()).containsExactly("cp-2", "cp-3");
    sim.become(UP, LEARNER);
    assertThat(awaited()).containsExactly("cp-2", "cp-3");
    sim.become(UP, UP);
    assertThat(awaited()).containsExactly("cp-3");
    assertThat(StateMessage.of(sim.view())).contains("let cp-3 rejoin").doesNotContain("three");
    sim.become(UP, UP, UP);
    assertThat(awaited()).isNull();
    sim.become(UP, UP);
    assertThat(awaited()).isNull();
    assertThat(StateMessage.of(sim.view())).contains("use three").doesNotContain("rejoin");
  }

  @Test
  void deletedNodeIsNotAwaitedOnceTheApiSaysSo() {
    // Given
    sim.restoreRecord = RECORD;
    sim.otherNodes.removeLast();
    sim.apiReachable = false;

    // When, Then
    assertThat(awaited()).containsExactly("cp-2", "cp-3");
    sim.apiReachable = true;
    assertThat(awaited()).containsExactly("cp-2");
    sim.become(UP);
    assertThat(awaited()).containsExactly("cp-2");
  }

  @ParameterizedTest(name = "the status has the restore of {0}: awaits {1}")
  @CsvSource({"2026-11-21T10:01:30Z, false", "2026-01-01T00:00:00Z, true"})
  void newReplicaAwaitsOnlyWhatTheStatusOfThisRestoreAwaits(String time, boolean awaits) {
    // Given
    sim.restoreRecord = RECORD;
    sim.writtenRestore = new RestoreStatus(time, "cp-1", "etcd-1", null, null);

    // When, Then
    assertThat(awaited()).isEqualTo(awaits ? List.of("cp-2", "cp-3") : null);
  }

  @Test
  void writtenRestoreHoldsUntilTheRecordIsRead() {
    // Given
    sim.writtenRestore = RestoreRecord.parse(RECORD, 0xC1);

    // When, Then
    assertThat(sim.rounds(2).restore()).isEqualTo(sim.writtenRestore);
    sim.restoreRecord = "";
    assertThat(sim.rounds(1).restore()).isNull();
  }

  private List<String> awaited() {
    return sim.rounds(10).restore().awaitedNodes();
  }
}
