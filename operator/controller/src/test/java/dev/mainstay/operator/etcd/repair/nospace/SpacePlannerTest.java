package dev.mainstay.operator.etcd.repair.nospace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.etcd.client.MemberStatus.Space;
import dev.mainstay.operator.etcd.repair.SimulatedRounds;
import dev.mainstay.operator.etcd.repair.SimulatedRounds.Fate;
import dev.mainstay.operator.etcd.repair.nospace.SpacePlan.Step;
import dev.mainstay.operator.status.Layout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The way out of a full database. FullDatabaseE2E runs its commands in a cluster. */
class SpacePlannerTest {
  private static final String NOSPACE = "memberID:1 alarm:NOSPACE";

  private SimulatedRounds cluster = SimulatedRounds.ofThree();

  @Test
  void noPlanWithoutAlarm() {
    cluster.minutes(1);
    assertThat(plan()).isEmpty();
  }

  @Test
  void commandsForIpv6MembersUseTheirLoopback() {
    // Given
    cluster.network = "2001:db8::";

    // When
    fill();

    // Then
    assertThat(commands())
        .isNotEmpty()
        .allMatch(c -> c.contains("--endpoints='https://[::1]:2379' "));
  }

  @ParameterizedTest
  @CsvSource({"UP, 1", "UP UP UP, 3", "UP UP DOWN, 3", "UP UP UP LEARNER UNSTARTED, 3"})
  void planIsWholeAtOnce(String fates, int defragmented) {
    // Given
    cluster =
        SimulatedRounds.of(
            Arrays.stream(fates.split(" ", -1)).map(Fate::valueOf).toArray(Fate[]::new));

    // When
    fill();

    // Then
    assertThat(String.join("\n", commands()))
        .matches(
            ".* compact .*\n(.* defrag .*\n){%d}.* alarm disarm\n.* alarm list"
                .formatted(defragmented));
    assertThat(steps().getLast().text()).contains("too large", "--quota-backend-bytes");
  }

  @Test
  void stepsStayTheSameWhileTheyAreFollowed() {
    // Given
    fill();
    List<Step> first = steps();
    List<Runnable> events =
        List.of(
            () -> cluster.part(2).space = new Space(1L << 20, 1L << 20, 2L << 30),
            () -> cluster.leader = 3,
            () -> cluster.part(2).fate = Fate.DOWN,
            cluster::restarted,
            () -> cluster.parts.forEach(part -> part.fate = Fate.DOWN),
            cluster::restarted,
            () -> cluster.parts.forEach(part -> part.fate = Fate.UP),
            () -> cluster.errors = List.of(),
            cluster::restarted);
    for (int i = 0; i < events.size(); i++) {
      // When
      events.get(i).run();
      cluster.minutes(1);

      // Then
      assertThat(steps()).as("after event %d", i).isEqualTo(first);
    }
  }

  @Test
  void planSaysThatAlarmHasEndedAndGoesLater() {
    // Given
    fill();

    // When
    cluster.errors = List.of();

    // Then
    cluster.minutes(14);
    assertThat(plan().orElseThrow().summary()).contains("is cleared");
    cluster.minutes(2);
    assertThat(plan()).isEmpty();
  }

  @Test
  void corruptionLeavesNoCommand() {
    // When
    cluster.errors = List.of(NOSPACE, "memberID:2 alarm:CORRUPT");
    cluster.confirmed();

    // Then
    assertThat(commands()).isEmpty();
    assertThat(steps().getFirst().text()).contains("Do not disarm");
  }

  @ParameterizedTest
  @CsvSource({
    "KUBEADM, as root,        e() { $(if command -v crictl,           /etc/kubernetes/pki/etcd/ca.crt",
    "RKE2,    as root,        e() { /var/lib/rancher/rke2/bin/crictl, rke2/server/tls/etcd/server-client.crt",
    "K3S,     has no etcdctl, e() { NO_PROXY='*' etcdctl,             k3s/server/tls/etcd/client.crt"
  })
  void commandsFitLayout(Layout layout, String preparation, String start, String file) {
    // Given
    cluster.layout = layout;

    // When
    fill();

    // Then
    assertThat(steps().getFirst().text()).contains(preparation);
    assertThat(commands())
        .hasSize(6)
        .allSatisfy(c -> assertThat(c).startsWith(start).contains(file));
  }

  @ParameterizedTest
  @CsvSource({"crictl, exec ps", "mainstay/etcd/restore, etcdctl --endpoints="})
  void kubeadmNeedsCrictlOrTheScript(String program, String start, @TempDir Path folder)
      throws IOException {
    // Given
    cluster.layout = Layout.KUBEADM;
    fill();
    var mode = PosixFilePermissions.fromString("rwx------");
    Files.createDirectories(
        folder.resolve("mainstay/etcd"), PosixFilePermissions.asFileAttribute(mode));
    Files.setPosixFilePermissions(
        Files.writeString(folder.resolve(program), "#!/bin/sh\necho \"$@\"\n"), mode);
    String defragment =
        commands()
            .get(1)
            .replaceAll("/(var/lib|etc/kubernetes)/mainstay", folder + "/mainstay")
            .replace("-user root", "-user " + Files.getOwner(folder).getName());

    // When
    Process shell =
        new ProcessBuilder(
                "sh",
                "-c",
                "find() { command -p find \"$@\"; }; PATH=" + folder + "; " + defragment)
            .start();

    // Then
    assertThat(shell.inputReader().readAllAsString()).startsWith(start).contains(" defrag");
  }

  @Test
  void unknownLayoutHasStepsWithoutCommands() {
    // Given
    cluster.layout = Layout.OTHER;

    // When
    fill();

    // Then
    assertThat(steps()).hasSize(8).allMatch(step -> step.command() == null);
  }

  /** The command may have been copied before the corruption was found. */
  @ParameterizedTest
  @CsvSource({
    "echo alarm:NOSPACE, true",
    "echo alarm:NOSPACE; echo alarm:CORRUPT, false",
    "false, false"
  })
  void commandDisarmsOnlyIfItSeesNoCorruption(String list, boolean disarms, @TempDir Path folder)
      throws IOException, InterruptedException {
    // Given
    cluster.external = true;
    fill();
    Path etcdctl =
        Files.writeString(
            folder.resolve("etcdctl"),
            "#!/bin/sh\ncase \"$*\" in *list) %s;; *disarm) echo disarmed;; esac\n"
                .formatted(list));
    Files.setPosixFilePermissions(etcdctl, PosixFilePermissions.fromString("rwx------"));

    // When
    Process shell =
        new ProcessBuilder("sh", "-c", "PATH=" + folder + ":$PATH; " + commands().get(4)).start();

    // Then
    assertThat(shell.waitFor(1, TimeUnit.MINUTES)).isTrue();
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(output.contains("disarmed")).isEqualTo(disarms);
    assertThat(shell.exitValue() == 0).isEqualTo(disarms);
  }

  private void fill() {
    cluster.errors = List.of(NOSPACE);
    cluster.confirmed();
  }

  private Optional<SpacePlan> plan() {
    return SpacePlanner.plan(cluster.targets(), cluster.view());
  }

  private List<Step> steps() {
    return plan().orElseThrow().steps();
  }

  private List<String> commands() {
    return steps().stream().map(Step::command).filter(Objects::nonNull).toList();
  }
}
