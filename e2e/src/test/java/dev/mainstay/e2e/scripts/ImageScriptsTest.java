package dev.mainstay.e2e.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.lab.ExecResult;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the scripts behind {@code make images}, {@code push} and {@code bundle} without GNU
 * programs.
 */
class ImageScriptsTest {
  private static final String START =
      """
      umask 077; sources; chmod -R go= .
      images() { for script in engine base package; do bash e2e/lab/$script.sh; done; }
      """;

  @TempDir private Path folder;

  @Test
  void pushWarnsOfNameThatMeansDockerHub() throws Exception {
    var result = FakeHost.run(folder, "bash operator/images/push.sh --check myregistry");

    assertThat(result.stderr()).contains("account on Docker Hub");
    assertThat(result.exitCode()).isZero();
  }

  @Test
  void macBuildsForOtherArchitectureBesideImagesOfLab() throws Exception {
    ExecResult result =
        run(
            """
            macos; PLATFORM=linux/amd64; images
            bash operator/images/push.sh registry.invalid:5000/team 1
            bash operator/images/bundle.sh
            """);

    assertThat(result.orThrow("the build"))
        .contains(
            "team/mainstay:1 for linux/amd64",
            "--set-string image.repository=registry.invalid:5000/team/mainstay,image.tag=1",
            "image.repository=mainstay.invalid/mainstay,image.tag=dev-amd64");
    assertThat(result.stderr()).contains("built for linux/amd64").doesNotContain("not found");
    assertThat(folder.resolve("calls"))
        .content()
        .contains(
            "BASE=amd64/debian:trixie-slim", "tag mainstay.invalid/mainstay:dev-amd64 registry");
    assertThat(folder.resolve("images/debian:trixie-slim")).hasContent("arm64");
    assertThat(folder.resolve("images/mainstay_mainstay:dev")).doesNotExist();
  }

  @Test
  void contextIsReadableForAllAndHasNoOldJar() throws Exception {
    ExecResult result =
        run(
            """
            macos; images; echo library-2 >pom.xml; images; cd ~/context
            find . ! -perm -444 -o -perm -100 ! -perm -111 -o -name 'library-*'
            """);

    assertThat(result.orThrow("the build").lines())
        .containsExactlyInAnyOrder("./lib/library-2.jar", "./backup/lib/library-2.jar");
    assertThat(folder.resolve("context/dataplane/lb-stop.sh")).isExecutable();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          umask 022; PLATFORM=linux/amd64                 | false | false
          echo x >crds/src/main/New.java                  | true  | false
          rm operator/agent/target/unchecked/*.jar        | true  | false
          chmod -x operator/images/dataplane/lb-stop.sh   | false | true
          NO_CACHE=1                                      | false | true
          NO_AOT=1                                        | false | true
          ALLOW_UNTESTED=1                                | false | true
          """)
  void onlyWhatChangedIsBuiltAgain(String change, boolean jars, boolean image) throws Exception {
    String calls = run("images; rm ~/calls; " + change + "; images; cat ~/calls").orThrow(change);

    assertThat(calls.contains("mvnw")).as(calls).isEqualTo(jars);
    assertThat(calls.contains("-t mainstay.invalid/mainstay")).as(calls).isEqualTo(image);
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          VARIABLES,               PULLS, WARNS
          NO_AOT=1,                false, false
          NO_CACHE=1,              true,  false
          NO_CACHE=1 PULL_FAILS=1, true,  true
          """)
  void baseIsPulledAgainOnlyWithoutCache(String variables, boolean pulls, boolean warns)
      throws Exception {
    // When
    ExecResult result =
        run("images; rm ~/calls; " + variables + "; bash operator/images/build.sh; cat ~/calls");

    // Then
    String calls = result.orThrow(variables);
    assertThat(calls).contains("-t mainstay.invalid/mainstay");
    assertThat(calls.contains("pull -q debian:trixie-slim")).as(calls).isEqualTo(pulls);
    assertThat(result.stderr().contains("cannot be pulled")).isEqualTo(warns);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PLATFORM=linux/arm64 RUN_FAILS=1; bash e2e/lab/base.sh      | binfmt --install arm64
          PLATFORM=linux/arm64 IGNORES_PLATFORM=1; images             | and not for linux/arm64
          PLATFORM=arm bash operator/images/push.sh --check a.invalid | Set PLATFORM=linux/amd64
          bash operator/images/push.sh --check ""                     | No registry is named
          bash operator/images/push.sh --check https://a.invalid      | no name of an image
          bash operator/images/push.sh --check a.invalid/..           | no name of an image
          bash operator/images/push.sh --check a.invalid 1+2          | no name of an image
          """)
  void failureNamesItsCause(String script, String message) throws Exception {
    ExecResult result = run(script);

    assertThat(result.stderr()).contains(message);
    assertThat(result.exitCode()).isNotZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true                                        | /var/run/docker.sock | --group-add 999 --user 1000:1000
          macos                                       | /var/run/docker.sock | --group-add 0 --user 1000:1000
          ENGINE=name=rootless ADDRESS=unix:///a.sock | /a.sock              | --user 0:0
          """)
  void toolboxMayUseEngineAndCheckout(String machine, String socket, String user) throws Exception {
    String call = run(machine + "; bash e2e/lab/run.sh true; tail -n 1 ~/calls").orThrow(machine);

    assertThat(call)
        .contains("label=disable", "--volume " + socket + ":/var/run/docker.sock " + user);
  }

  @Test
  void homeMadeBaseWithCertificatesIsReported() throws Exception {
    ExecResult result =
        run("has_image debian:trixie-slim amd64; COMMENT='Imported from -' bash e2e/lab/base.sh");

    assertThat(result.stderr()).contains("has ca-certificates", "docker rmi debian:trixie-slim");
  }

  @ParameterizedTest
  @CsvSource({"60 grep -q a <<<a, 0", "60 grep -q a <<<b, 1", "1 sleep 600, 124"})
  void limitWorksWithoutTimeout(String arguments, int status) throws Exception {
    ExecResult result = run("macos; . operator/images/portable.sh; limit " + arguments);

    assertThat(result.exitCode()).isEqualTo(status);
  }

  private ExecResult run(String script) throws Exception {
    return FakeHost.run(folder, START + script);
  }

  @ParameterizedTest
  @CsvSource({
    "2.3.9, 3.0.20, '', built",
    "2.4.0, 3.0.11, '', keepalived has version 2.4",
    "2.3.3, 3.10.1, 0, ALLOW_UNTESTED=1",
    "2.30.0, 3.2.1, 1, built"
  })
  void untestedDaemonStopsTheBuild(String keepalived, String haproxy, String allow, String told)
      throws Exception {
    String script =
        """
        keepalived() { echo 'Keepalived v%s (03/30,2025)' >&2; }
        haproxy() { echo 'HAProxy version %s-1+deb13u1 2025/06/02'; }
        (ALLOW_UNTESTED=%s; . operator/images/check-versions.sh) 2>&1 && echo built
        """
            .formatted(keepalived, haproxy, allow);

    ExecResult result = run(script);

    assertThat(result.stdout()).contains(told);
    assertThat(result.exitCode() == 0).isEqualTo(told.equals("built"));
  }
}
