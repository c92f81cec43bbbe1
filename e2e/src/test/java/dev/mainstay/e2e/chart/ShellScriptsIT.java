package dev.mainstay.e2e.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.Checks;
import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.RequiresDocker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.testcontainers.containers.GenericContainer;

@RequiresDocker
class ShellScriptsIT {
  private static final Path ROOT = Checkout.root();

  static List<String> scripts() throws IOException {
    List<String> scripts = new ArrayList<>();
    for (String folder :
        List.of(
            "e2e/lab",
            "e2e/src",
            "e2e/bench/src",
            "helm",
            "support",
            "operator/images",
            "operator/controller/src",
            "operator/backup/src")) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
        files
            .map(file -> ROOT.relativize(file).toString())
            .filter(name -> name.endsWith(".sh"))
            .forEach(scripts::add);
      }
    }
    scripts.removeAll(
        Files.readAllLines(ROOT.resolve("e2e/src/test/resources/scripts-without-shellcheck.txt")));
    return scripts;
  }

  @ParameterizedTest
  @MethodSource("scripts")
  void scriptHasNoMistake(String script) throws IOException {
    ExecResult result = Checks.shellcheck(Files.readString(ROOT.resolve(script)));

    assertThat(result.exitCode()).as(script + result.stdout()).isZero();
  }

  /** Its sources share their variables, so they are checked as the one file that is shipped. */
  @Test
  void restoreScriptHasNoMistake() {
    try (var image = new GenericContainer<>(Mainstay.IMAGE)) {
      image.withCreateContainerCmdModifier(c -> c.withEntrypoint("sleep", "300")).start();
      String script =
          image.copyFileFromContainer(
              "/app/backup/restore", in -> new String(in.readAllBytes(), UTF_8));

      ExecResult result = Checks.shellcheck(script);

      assertThat(result.exitCode()).as(result.stdout()).isZero();
    }
  }

  @Test
  void createScriptOfAnExportHasNoMistake() throws IOException {
    String source =
        Files.readString(
            ROOT.resolve(
                "operator/protocol/src/main/resources/dev/mainstay/operator/protocol/restore/17-export-create.sh"));
    String script =
        Pattern.compile("(?s)<<'SCRIPT'\n(.*?\n)SCRIPT\n")
            .matcher(source)
            .results()
            .map(part -> part.group(1))
            .collect(Collectors.joining());

    ExecResult result = Checks.shellcheck(script);

    assertThat(script).startsWith("#!/bin/sh");
    assertThat(result.exitCode()).as(result.stdout()).isZero();
  }

  @Test
  void mistakeIsFound() {
    assertThat(Checks.shellcheck("#!/bin/sh\nrm $1\n").stdout()).contains("SC2086");
  }
}
