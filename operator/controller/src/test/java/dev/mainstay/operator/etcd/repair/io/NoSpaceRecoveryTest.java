package dev.mainstay.operator.etcd.repair.io;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.PlannedAction.ActionType;
import dev.mainstay.api.v1alpha1.RepairStatus;
import dev.mainstay.api.v1alpha1.RepairStatus.Repair;
import dev.mainstay.api.v1alpha1.RepairStatus.Result;
import dev.mainstay.operator.etcd.EtcdSamples;
import dev.mainstay.operator.etcd.client.EtcdCallException;
import dev.mainstay.operator.etcd.client.Failure;
import dev.mainstay.operator.etcd.repair.nospace.NoSpaceRecovery;
import dev.mainstay.operator.testing.Seeded;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Planner, runner and notes together, in simulated time. {@link RealEtcdCureTest} has a real etcd.
 */
@Execution(ExecutionMode.CONCURRENT)
class NoSpaceRecoveryTest {
  private static final List<String> WHOLE = List.of("compact", "cp-2", "cp-3", "cp-1", "disarm");

  /** Seconds until the first member is defragmented. */
  private static final int HALFWAY = 3;

  private final CuringReplicas cluster;
  private final FullEtcd etcd;

  NoSpaceRecoveryTest(@TempDir Path folder) {
    cluster = new CuringReplicas(folder);
    etcd = cluster.etcd;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          CASE             | CHANGES                       | RESULT    | TEXT
          nothing          | compact cp-2 cp-3 cp-1 disarm | Succeeded | 3 of 3. The largest file has 30 MiB
          data 79          | compact cp-2 cp-3 cp-1 disarm | Succeeded | accepts writes again
          drops 2          | compact cp-2 cp-3 cp-1 disarm | Succeeded | accepts writes again
          version 3.5.23   | compact cp-2 cp-3 cp-1 disarm | Succeeded | accepts writes again
          version 3.7.0    | compact cp-2 cp-3 cp-1 disarm | Succeeded | accepts writes again
          quota-in-metrics | compact cp-2 cp-3 cp-1 disarm | Succeeded | accepts writes again
          leader 2         | compact cp-1 cp-3 cp-2 disarm | Succeeded | accepts writes again
          quota 200        | disarm                        | Succeeded | 0 of 3
          data 80          | compact                       | Failed    | cp-2 uses 80 MiB of its quota of 100 MiB
          no-room 3        | compact cp-2 cp-3             | Failed    | cp-3 did not shrink its file (no space left
          killed 3         | compact cp-2 cp-3             | Failed    | cp-3 stopped during its defragmentation, most likely killed by the kubelet
          terminated 2     | compact cp-2                  | Failed    | cp-2 stopped during its defragmentation
          drops 3          | ''                            | Failed    | did not compact in 3 tries
          """)
  void oneReplicaCuresOrSaysWhyItStopped(String fault, String changes, Result result, String text)
      throws IOException {
    // Given
    cause(fault);

    // When
    cluster.pass(40);

    // Then
    assertThat(String.join(" ", etcd.changes)).isEqualTo(changes);
    assertThat(cluster.lines()).extracting(Repair::result).containsExactly(result);
    assertThat(cluster.lines().getFirst().message()).contains(text);
    assertThat(cluster.pages())
        .allMatch(page -> result == Result.Failed ? page.contains(text) : page.isEmpty())
        .noneMatch(page -> page.contains(NoSpaceRecovery.HANDS_OFF));
  }

  @Test
  void everyPageTellsAPersonToWaitWhileTheCureRuns() {
    // When
    cluster.pass(1);

    // Then
    assertThat(etcd.alarms).isNotEmpty();
    assertThat(cluster.pages())
        .isNotEmpty()
        .allMatch(page -> page.endsWith(NoSpaceRecovery.HANDS_OFF));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          CASE               | TEXT
          observe            | spec.actions.mode is not Repair
          only-moves         | spec.actions.mode is not Repair
          no-rights          | maintenance.enabled
          paused             | spec.paused
          stop-file          | the replica on cp-3 has the stop file
          corrupt            | CORRUPT
          down 3             | cp-3 cannot be read (no answer in time)
          learner            | cp-1 is a learner
          old-list           | a different member list
          two-clusters       | different clusters
          quota 0            | reports its quota neither
          version 3.4.40     | cp-3 runs etcd 3.4.40
          version 3.5.22     | can damage data
          version 3.6.4      | can damage data
          version 3.7.0-rc.0 | can damage data
          """)
  void closedGateAllowsNeitherAFirstNorAFurtherStep(String fault, String text, @TempDir Path other)
      throws IOException {
    // Given
    var begun = new NoSpaceRecoveryTest(other);
    begun.cluster.pass(HALFWAY);
    begun.cause(fault);
    cause(fault);

    // When
    cluster.pass(35);
    begun.cluster.pass(35);

    // Then
    assertThat(etcd.changes).isEmpty();
    assertThat(cluster.lines()).isEmpty();
    assertThat(cluster.pages()).allMatch(page -> page.contains(text));
    assertThat(begun.etcd.changes).containsExactly("compact", "cp-2");
  }

  @ParameterizedTest
  @CsvSource({"other-repair, 20", "no-api, 30", "dead cp-1, 15"})
  void beginsLater(String fault, int seconds) throws IOException {
    // Given
    cause(fault);

    // When
    cluster.pass(seconds);
    List<Repair> early = cluster.lines();
    cluster.pass(10);

    // Then
    assertThat(early).isEmpty();
    assertThat(etcd.changes).isEqualTo(WHOLE);
  }

  @ParameterizedTest
  @CsvSource({"restart cp-1, 5", "dead cp-1, 85"})
  void cureOutlivesItsProcess(String fault, int seconds) throws IOException {
    // Given
    cluster.pass(HALFWAY);
    cause(fault);

    // When
    cluster.pass(seconds);

    // Then
    assertThat(etcd.changes).containsSubsequence(WHOLE);
    assertThat(cluster.lines()).extracting(Repair::result).containsExactly(Result.Succeeded);
  }

  @ParameterizedTest
  @CsvSource({"restart cp-1, 1", "dead cp-1, 0", "leader 2, 1"})
  void nobodyRepeatsAFailedCure(String fault, int lines) throws IOException {
    // Given
    etcd.noRoom.add(2L);
    cluster.pass(5);
    cause(fault);

    // When
    cluster.time.pass(Duration.ofHours(2));
    cluster.pass(40);

    // Then
    assertThat(etcd.changes).containsExactly("compact", "cp-2");
    assertThat(cluster.pages()).allMatch(page -> page.contains("room for a copy of 30 MiB"));
    assertThat(cluster.lines()).hasSize(lines);
  }

  @Test
  void deletedResourceStopsIt() {
    // Given
    cluster.pass(HALFWAY);

    // When
    cluster.deleteResource();
    cluster.pass(5);

    // Then
    assertThat(etcd.changes).containsExactly("compact", "cp-2");
  }

  @Test
  void beginsAgainWhenEnoughWasDeleted() {
    // Given
    etcd.dataMib = 95;
    cluster.pass(70);

    // When
    etcd.dataMib = 30;
    cluster.pass(40);

    // Then
    assertThat(etcd.changes).isEqualTo(WHOLE);
    assertThat(cluster.lines())
        .extracting(Repair::result)
        .containsExactly(Result.Failed, Result.Succeeded);
  }

  @ParameterizedTest
  @CsvSource({"nothing", "no-room 2", "slow"})
  void nextAlarmIsCuredAfterAnHour(String fault) throws IOException {
    // Given: the first alarm has ended, if need be by hand
    cause(fault);
    cluster.pass(10);
    List.of(etcd.noRoom, etcd.busy, etcd.alarms).forEach(Set::clear);
    etcd.slow = false;
    cluster.pass(1);

    // When
    etcd.fill();
    cluster.pass(35);
    List<String> early = cluster.pages();
    cluster.time.pass(Duration.ofHours(1));
    cluster.pass(10);

    // Then
    assertThat(early).allMatch(page -> page.contains("next at 2026-01-01T11:00:00Z"));
    assertThat(etcd.changes).isEqualTo(WHOLE);
    assertThat(cluster.lines()).hasSize(2).noneMatch(line -> line.result() == Result.Running);
  }

  /** {@link FullEtcd} checks each call. */
  @Seeded(24)
  void randomFaultsCauseNoHarmAndTheCureEndsAfterThem(int seed) {
    // Given
    var random = new Random(seed * 0x9E3779B97F4A7C15L);
    etcd.dataMib = random.nextInt(60, 100);
    etcd.slow = true;

    // When
    for (int i = 0; i < 30; i++) {
      long member = random.nextInt(1, 4);
      switch (random.nextInt(10)) {
        case 0 -> etcd.down.add(member);
        case 1 -> etcd.corrupt = true;
        case 2 -> etcd.leader = member;
        case 3, 4 -> cluster.kill("cp-" + member);
        case 5, 6 -> cluster.restart("cp-" + member);
        case 7 -> etcd.dataMib = 30;
        default -> heal();
      }
      cluster.time.pass(Duration.ofSeconds(random.nextInt(40)));
      cluster.pass(random.nextInt(4));
    }
    heal();
    etcd.slow = false;
    etcd.dataMib = 30;
    CuringReplicas.NODES.forEach(cluster::restart);
    cluster.pass(45);

    // Then
    assertThat(etcd.alarms).as("%s", cluster.pages()).isEmpty();
    assertThat(cluster.lines()).noneMatch(line -> line.result() == Result.Running);
  }

  private void heal() {
    etcd.down.clear();
    etcd.busy.clear();
    etcd.corrupt = false;
  }

  private void cause(String fault) throws IOException {
    String[] words = fault.split(" ", -1);
    switch (words[0]) {
      case "nothing" -> {}
      case "data" -> etcd.dataMib = Long.parseLong(words[1]);
      case "quota" -> etcd.quotaMib = Long.parseLong(words[1]);
      case "leader" -> etcd.leader = Long.parseLong(words[1]);
      case "drops" -> etcd.drops = Integer.parseInt(words[1]);
      case "down" -> etcd.down.add(Long.valueOf(words[1]));
      case "no-room" -> etcd.noRoom.add(Long.valueOf(words[1]));
      case "killed" ->
          etcd.stopped.put(
              Long.valueOf(words[1]),
              new EtcdCallException(Failure.UNREACHABLE, "the connection failed", null));
      // As recorded from etcd 3.6 after SIGTERM.
      case "terminated" ->
          etcd.stopped.put(
              Long.valueOf(words[1]),
              new EtcdCallException(
                  Failure.ERROR, "HTTP status code 200\ninvalid content-type: null", null));
      case "version" -> etcd.version = words[1];
      case "slow" -> etcd.slow = true;
      case "corrupt" -> etcd.corrupt = true;
      case "learner" ->
          cluster.members.set(0, EtcdSamples.member(1, "cp-1", "192.0.2.1", true, true));
      case "old-list" -> cluster.members.removeLast();
      case "two-clusters" -> cluster.clusters = 2;
      case "observe" -> cluster.repairs = null;
      case "paused" -> cluster.paused = true;
      case "no-api" -> cluster.apiReachable = false;
      case "stop-file" -> Files.createFile(cluster.stopFile("cp-3"));
      case "dead" -> cluster.kill(words[1]);
      case "restart" -> cluster.restart(words[1]);
      case "other-repair" ->
          cluster.repairs =
              RepairStatus.EMPTY.with(
                  new Repair(
                      ActionType.MoveLeader,
                      null,
                      cluster.time.instant().toString(),
                      Result.Running,
                      ""));
      case "quota-in-metrics" -> {
        etcd.tellsQuota = false;
        cluster.measuredQuota = 100 << 20;
      }
      case "only-moves" -> cluster.onlyMoves = true;
      case "no-rights" -> {
        cluster.maintenance = false;
        CuringReplicas.NODES.forEach(cluster::restart);
      }
      default -> throw new IllegalArgumentException(fault);
    }
  }
}
