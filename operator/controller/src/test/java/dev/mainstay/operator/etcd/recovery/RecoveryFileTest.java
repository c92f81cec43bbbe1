package dev.mainstay.operator.etcd.recovery;

import static dev.mainstay.operator.etcd.client.Failure.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.restore.RestoreScript;
import dev.mainstay.operator.testing.Golden;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecoveryFileTest {
  private final Replica replica = new Replica(3);

  @Test
  void fileHasDateAdviceMembersAndSteps() throws IOException {
    Golden.of("recovery", "file")
        .expect(
            "kubeadm.txt", replica.watch().fileText().replace(RestoreScript.sha256(), "SHA256"));
  }

  @Test
  void writesAndTheLossOfAnotherMemberDoNotChangeTheFile() {
    // Given
    String before = replica.watch().file.body();
    replica.machines.forEach(m -> m.applied += 500);

    // When, Then
    assertThat(replica.then(TIMEOUT, 3).file.body()).isEqualTo(before);
  }

  @Test
  void newReplicaWithoutQuorumLeavesTheFileAlone() {
    // Given
    String before = replica.watch().fileText();

    // When, Then
    assertThat(replica.forget().then(TIMEOUT, 2, 3).fileText()).isEqualTo(before);
  }

  /** After a power loss the replica sees the new cluster without ever having had a plan. */
  @Test
  void fileStaysTheSameUntilAllVotersAreBack() {
    // Given
    String before = replica.watch().fileText();
    replica.machines.forEach(m -> m.failure = TIMEOUT);

    // When
    String meanwhile = replica.restore(1).rejoin(2).fileText();
    String after = replica.rejoin(3).fileText();

    // Then
    assertThat(meanwhile).isEqualTo(before);
    assertThat(after).contains("cluster 00000000000000c2");
  }

  @Test
  void fileWarnsOfOldData() {
    assertThat(replica.watch().then(TIMEOUT, 1).fileText())
        .contains("The data of this node may be old", "2026-11-21T10:01:20Z");
  }

  @Test
  void corruptMemberGetsNoSteps() {
    // Given
    replica.errors = List.of("memberID:1 alarm:CORRUPT");

    // When, Then
    assertThat(replica.watch().fileText())
        .contains("no intact etcd data")
        .doesNotContain("rebuild");
  }

  @ParameterizedTest
  @ValueSource(strings = {"x\nreboot", "$(reboot)", "\";reboot;\"", "`reboot`", "';reboot;'"})
  void namesStayText(String name) {
    // Given
    replica.machine(2).node = name;

    // When, Then
    assertThat(replica.watch().fileText()).contains("_reboot").doesNotContain(name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a$(reboot)", "a|b", "a\nreboot"})
  void unusualPeerUrlGetsNoCommands(String host) {
    // Given
    replica.machine(2).host = host;

    // When, Then
    assertThat(replica.watch().fileText().lines()).allMatch(l -> l.isEmpty() || l.startsWith("#"));
  }
}
