package dev.mainstay.e2e.parts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.lab.ExecResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code parts.sh} in a small repository, in which a class is a shell script. */
class PartsScriptTest {
  private static final String REPOSITORY =
      """
      mkdir -p e2e/lab e2e/src/test/java operator/agent/src/{main,test/training} operator/images helm docs
      cp "$LAB"/../../operator/images/portable.sh operator/images
      cp "$LAB"/{lib,parts}.sh e2e/lab
      printf '%s\\n' '# parts' 'one quick' '  A' 'two slow kube-vip' '  B C' '  D' >e2e/parts.txt
      touch e2e/src/test/java/{A,B,C,D}.java operator/agent/src/main/Agent.java
      echo target >.gitignore
      echo 'echo image >>../ran' >e2e/lab/prepare.sh
      cat >e2e/lab/part.sh <<'END'
      echo "$*" >>../ran
      mkdir -p e2e/target/failsafe-reports
      for class in ${2//,/ }; do
        . "e2e/src/test/java/$class.java" >"e2e/target/failsafe-reports/TEST-e2e.$class.xml"
      done
      END
      git init -q && git add . && git -c user.name=a -c user.email=a@b.invalid commit -q -m first
      """;
  private static final String ALL = "bash e2e/lab/parts.sh";
  private static final String ONE = "quick A";
  private static final String TWO = "slow B,C,D kube-vip";

  @TempDir private Path folder;

  @BeforeEach
  void createRepository() throws Exception {
    Files.createDirectory(folder.resolve("clone"));
    shell(REPOSITORY).orThrow("creating the repository");
  }

  @Test
  void allPartsRunWithOneImageAndTableNamesCommit() throws Exception {
    // Given
    String commit = shell("git rev-parse --short=8 HEAD").orThrow("rev-parse");

    // When
    String table = shell(ALL).orThrow(ALL);

    // Then
    assertThat(ran()).containsExactly("image", ONE, TWO);
    assertThat(table).containsPattern("one +passed +\\d+ +" + commit + "\ntwo +passed");
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      delimiter = '|',
      textBlock =
          """
          change                                                        | one   | two
          true                                                          | false | false
          echo x >docs/new.md; echo x >helm/README.md                   | false | false
          echo x >operator/agent/src/test/AgentTest.java                | false | false
          mkdir operator/target; echo x >operator/target/jar            | false | false
          mkdir operator/golden; echo x >operator/golden/lb.cfg         | false | false
          echo : >e2e/src/test/java/A.java                              | true  | false
          echo : >e2e/src/test/java/D.java                              | false | true
          echo x >operator/agent/src/main/Agent.java                    | true  | true
          echo x >helm/new.yaml                                         | true  | true
          echo x >operator/agent/src/test/training/Training.java        | true  | true
          rm operator/agent/src/main/Agent.java                         | true  | true
          git mv operator/agent/src/main/{Agent,Main}.java              | true  | true
          """)
  void partRunsAgainOnlyIfItsCodeHasChanged(String change, boolean one, boolean two)
      throws Exception {
    // Given
    shell(ALL + "; " + change).orThrow(change);

    // When
    shell(ALL).orThrow(ALL);

    // Then
    assertThat(List.of(ran().contains(ONE), ran().contains(TWO))).containsExactly(one, two);
  }

  @Test
  void resultOfUncommittedCodeOutlastsItsCommit() throws Exception {
    // Given
    shell("echo x >helm/new.yaml; " + ALL + "; git add .").orThrow(ALL);

    // When
    String table = shell(ALL + " --table").orThrow("table");

    // Then
    assertThat(table).containsPattern("one +passed .*\\+changes");
  }

  @Test
  void failedPartDoesNotStopTheOthersAndRunsAgain() throws Exception {
    // Given
    ExecResult first = shell("echo 'exit 1' >e2e/src/test/java/A.java; " + ALL);

    // When
    ExecResult second = shell(ALL);

    // Then
    assertThat(List.of(first.exitCode(), second.exitCode())).containsOnly(1);
    assertThat(first.stdout()).containsPattern("one +failed .*\n  log: .*one.log\ntwo +passed");
    assertThat(ran()).containsExactly("image", ONE);
  }

  @Test
  void interruptedRunGoesOnWithTheInterruptedPart() throws Exception {
    // Given
    String interrupt = "echo '[ -e ../once ] || { touch ../once; kill $PPID; }'";
    ExecResult first = shell(interrupt + " >e2e/src/test/java/B.java; " + ALL);

    // When
    shell(ALL).orThrow(ALL);

    // Then
    assertThat(first.exitCode()).isEqualTo(130);
    assertThat(first.stdout()).containsPattern("two +interrupted");
    assertThat(ran()).containsExactly("image", TWO);
  }

  @Test
  void namedPartRunsEvenIfItHasPassed() throws Exception {
    // Given
    shell(ALL + " two").orThrow("the first run");

    // When
    String table = shell(ALL + " two").orThrow("the second run");

    // Then
    assertThat(ran()).containsExactly("image", TWO);
    assertThat(table).containsPattern("one +open");
  }

  @Test
  void unknownNameGivesTheList() throws Exception {
    // When
    ExecResult result = shell(ALL + " three");

    // Then
    assertThat(result.exitCode()).isEqualTo(2);
    assertThat(result.stderr()).contains("there is no part three. The parts are: one two");
  }

  @Test
  void skippedTestStaysInTheTable() throws Exception {
    // Given
    Files.writeString(
        folder.resolve("clone/e2e/src/test/java/C.java"),
        "printf '%s\\n' '<testcase name=\"a\"/>' '<testcase name=\"b\">' '<skipped/>'");
    shell(ALL).orThrow(ALL);

    // When
    String table = shell(ALL + " --table").orThrow("table");

    // Then
    assertThat(table).containsPattern("two +passed .*\n  SKIPPED C.b$");
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      delimiter = '|',
      textBlock =
          """
          command                            | status | result
          true                               | 0      | passed
          exit 3                             | 3      | open
          echo x >helm/new.yaml              | 0      | outdated
          rm e2e/target/failsafe-reports/*   | 0      | incomplete
          """)
  void greenMakeTestCountsForQuickParts(String command, int status, String result)
      throws Exception {
    // Given
    Files.writeString(folder.resolve("clone/e2e/src/test/java/A.java"), command);

    // When
    ExecResult test = shell(ALL + " --quick one");

    // Then
    assertThat(test.exitCode()).isEqualTo(status);
    assertThat(shell(ALL + " --table").stdout())
        .containsPattern("one +" + result + " .*\ntwo +open");
  }

  @Test
  void allOtherQuickPartsRunInOneProcess() throws Exception {
    // Given
    shell("printf '%s\\n' 'three quick' '  B' 'four quick kube-vip' '  C D' >>e2e/parts.txt")
        .orThrow("adding parts");

    // When
    shell(ALL + " --quick-except one").orThrow(ALL);

    // Then
    assertThat(ran()).containsExactly("quick B,C,D kube-vip");
  }

  /** What the last call of {@link #shell} has built and run. */
  private List<String> ran() throws IOException {
    return Files.readAllLines(folder.resolve("ran"));
  }

  private ExecResult shell(String script) throws IOException, InterruptedException {
    Files.writeString(folder.resolve("ran"), "");
    Path out = folder.resolve("out");
    Path err = folder.resolve("err");
    var builder =
        new ProcessBuilder("bash", "-ec", script)
            .directory(folder.resolve("clone").toFile())
            .redirectOutput(out.toFile())
            .redirectError(err.toFile());
    // In a hook of Git, these variables lead to the real repository.
    builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
    builder.environment().put("LAB", Checkout.root().resolve("e2e/lab").toString());
    Process process = builder.start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("%s ends", script).isTrue();
      return new ExecResult(process.exitValue(), Files.readString(out), Files.readString(err));
    } finally {
      process.destroyForcibly();
    }
  }
}
