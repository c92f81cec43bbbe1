package dev.mainstay.operator.agent.watchdog;

import static dev.mainstay.operator.agent.node.ConfigBuilder.VIP;
import static dev.mainstay.operator.agent.node.ConfigBuilder.keepalived;
import static dev.mainstay.operator.agent.node.SnapshotBuilder.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.Action.ClearAnswer;
import dev.mainstay.operator.agent.action.Action.Log;
import dev.mainstay.operator.agent.action.Action.Remove;
import dev.mainstay.operator.agent.action.Action.Signal;
import dev.mainstay.operator.agent.action.AddressSelection.Except;
import dev.mainstay.operator.agent.action.AddressSelection.Leftovers;
import dev.mainstay.operator.agent.addresses.HolderEvidence.Verdict;
import dev.mainstay.operator.agent.node.ConfigBuilder;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.agent.node.SnapshotBuilder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When the agent takes the virtual IPs away from keepalived. */
class KeepalivedWatchdogTest {
  private static final Signal ASK = new Signal(11, "36");

  private final KeepalivedWatchdog watchdog =
      new KeepalivedWatchdog(":ms0", "keepalived.conf", KeepalivedWatchdog.ASK_EVERY_MILLIS);

  @ParameterizedTest(name = "state letters {0}: {1}")
  @CsvSource({
    "SS, ''",
    "RS, ''",
    "--, keepalived is not running",
    "S-, keepalived is not running",
    "SZ, keepalived is not running",
    "TS, keepalived is stopped",
    "St, keepalived is stopped"
  })
  void processStatesShowDeadAndStoppedKeepalived(String letters, String fault) {
    // When
    next(at(0).processes(letters).observe());

    // Then
    assertThat(watchdog.fault()).isEqualTo(fault);
  }

  @Test
  void keepalivedThatAnswersIsNotMuteWhenRoundsAreLate() {
    // An event triggers an extra round. It reads the answer and does not ask again. The next round
    // is late.
    for (long millis : List.of(1000L, 2000L, 2200L, 4300L, 9000L)) {
      // When
      next(at(millis).answered().observe());

      // Then
      assertThat(watchdog.fault()).as("at %d ms", millis).isEmpty();
    }
  }

  @Test
  void keepalivedIsMuteAfterTwoSecondsWithoutAnswer() {
    List<String> faults = new ArrayList<>();
    for (long millis : List.of(1000L, 2000L, 2900L, 3000L, 4000L)) {
      next(at(millis).observe());
      faults.add(watchdog.fault());
    }

    assertThat(faults)
        .containsExactly("", "", "", "keepalived is unresponsive", "keepalived is unresponsive");
  }

  @Test
  void lookThatIsMillisecondsEarlyFindsKeepalivedMute() {
    // When
    List.of(1004L, 2004L, 3003L).forEach(millis -> next(at(millis).observe()));

    // Then
    assertThat(watchdog.fault()).isEqualTo("keepalived is unresponsive");
  }

  @Test
  void roundAfterLateOneAsksAgain() {
    // Given
    next(at(1300).observe());

    // When, Then
    assertThat(next(at(2000).observe())).containsExactly(ASK);
  }

  @Test
  void keepalivedIsAskedAboutOnceASecond() {
    assertThat(next(at(1000).observe())).containsExactly(ASK);
    assertThat(next(at(1500).answered().observe())).containsExactly(new ClearAnswer());
    assertThat(next(at(1900).observe())).containsExactly(ASK);
  }

  /** A file system without room gives keepalived no chance to answer. */
  @Test
  void fullFileSystemIsNotReportedAsMuteKeepalived() {
    for (long millis = 0; millis < 10_000; millis += 1000) {
      // When
      next(at(millis).noRoom().observe());

      // Then
      assertThat(watchdog.fault()).isEmpty();
    }
  }

  @Test
  void addressesOfDeadKeepalivedAreRemovedWhenAnotherNodeCanHaveThem() {
    // When
    List<Action> early = next(at(0).processes("--").observe());
    early.addAll(next(at(900).processes("--").observe()));
    List<Action> late = next(at(1000).processes("--").observe());

    // Then
    assertThat(early).isEmpty();
    assertThat(late).containsExactly(removal("keepalived is not running"));
  }

  /** With the profile Relaxed, a backup needs several seconds. */
  @Test
  void slowProfileGivesOtherNodesMoreTime() {
    // Given
    ConfigBuilder relaxed = keepalived().takeover(6000);

    // When
    List<Action> actions = new ArrayList<>();
    for (long millis = 0; millis < 6000; millis += 1000) {
      actions.addAll(next(at(millis).with(relaxed).processes("--").observe()));
    }

    // Then
    assertThat(actions).isEmpty();
    assertThat(next(at(6000).with(relaxed).processes("--").observe())).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"TS", "ST"})
  void stoppedKeepalivedIsKilledAfterTenSeconds(String letters) {
    // Given
    next(at(0).processes(letters).observe());

    // When
    List<Action> actions = next(at(10_000).processes(letters).observe());

    // Then
    assertThat(actions)
        .containsExactly(
            removal("keepalived is stopped"),
            new Log("keepalived is stopped: killing it"),
            new Signal(11, "KILL"),
            new Signal(10, "KILL"));
  }

  /** Nobody else could serve the address. */
  @Test
  void singleNodeKeepsItsAddress() {
    // When
    List<Action> actions = new ArrayList<>();
    for (long millis = 0; millis < 10_000; millis += 1000) {
      actions.addAll(next(at(millis).with(ConfigBuilder.singleNode()).processes("--").observe()));
    }

    // Then
    assertThat(actions).isEmpty();
  }

  /** The text says that another program has the address, until the operator writes the next one. */
  @Test
  void keepalivedThatTookAddressFromAnotherProgramIsGuardedToo() {
    // Given
    ConfigBuilder awaiting = keepalived().awaiting(2112);
    next(at(0).with(awaiting).processes("ZZ").observe());

    // When
    List<Action> actions = next(at(1000).with(awaiting).processes("ZZ").observe());

    // Then
    assertThat(actions).containsExactly(removal("keepalived is not running"));
  }

  @ParameterizedTest(name = "its entrypoint runs: {0}")
  @ValueSource(booleans = {true, false})
  void addressOfAnotherProgramStaysWhileKeepalivedHasNotStarted(boolean entrypoint) {
    List<Action> actions = new ArrayList<>();
    for (long millis = 0; millis < 5000; millis += 1000) {
      // When
      SnapshotBuilder snapshot = at(millis).with(keepalived().awaiting(2112)).processes("--");
      actions.addAll(next(entrypoint ? snapshot.waiting().observe() : snapshot.observe()));
    }

    // Then
    assertThat(actions).isEmpty();
  }

  /** The node must not hold the address. AddressGuardTest has the cases in which it may. */
  private List<Action> next(NodeSnapshot snapshot) {
    return watchdog.next(snapshot, _ -> false, _ -> Verdict.UNKNOWN);
  }

  private static Remove removal(String reason) {
    return new Remove(new Except(new Leftovers(List.of(VIP), ":ms0"), List.of()), reason);
  }
}
