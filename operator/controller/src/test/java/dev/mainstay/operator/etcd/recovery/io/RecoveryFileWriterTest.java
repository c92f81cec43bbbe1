package dev.mainstay.operator.etcd.recovery.io;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.etcd.quorum.SimulatedEtcd;
import dev.mainstay.operator.etcd.recovery.RecoveryFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryFileWriterTest {
  @TempDir Path folder;

  @Test
  void recoveryFileThatCannotBeWrittenIsReportedAndTriedAgain() throws Exception {
    // Given
    var writer = new RecoveryFileWriter(folder, Runnable::run);
    var steps = new RecoveryFile(SimulatedEtcd.START, "same");
    Path obstacle = Files.createDirectory(folder.resolve("recovery.txt.new"));

    // When
    writer.offer(steps);

    // Then
    assertThat(writer.problem(folder.resolve("none"))).contains("cannot write");
    Files.delete(obstacle);
    writer.offer(steps);
    assertThat(folder.resolve("recovery.txt")).exists();
    assertThat(writer.problem(folder.resolve("none"))).isEmpty();
  }

  @Test
  void missingKubectlIsNotOnThePageThatOlderReplicasRead() throws Exception {
    // Given
    var writer = new RecoveryFileWriter(folder, Runnable::run);
    Path report = folder.resolve("problem");

    // When
    Files.createFile(folder.resolve("problem.kubectl"));

    // Then
    assertThat(writer.problems(report)).isEqualTo("kubectl-missing\n\n");
    assertThat(writer.problem(report)).isEmpty();
  }

  @ParameterizedTest(name = "{0} after {1} hours: dated {2} hours later")
  @CsvSource({"same, 23, 0", "same, 24, 24", "other, 1, 1"})
  void recoveryFileIsWrittenAfterChangeAndOnceADay(String body, int hours, int dated) {
    // Given
    var writer = new RecoveryFileWriter(folder, Runnable::run);
    writer.offer(new RecoveryFile(SimulatedEtcd.START, "same"));

    // When
    writer.offer(new RecoveryFile(SimulatedEtcd.START.plus(Duration.ofHours(hours)), body));

    // Then
    assertThat(folder.resolve("recovery.txt"))
        .content()
        .startsWith("# " + SimulatedEtcd.START.plus(Duration.ofHours(dated)))
        .endsWith(body);
  }
}
