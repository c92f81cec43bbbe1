package dev.mainstay.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the script of the sidecar recovery-file. The e2e tests the file ownership. */
class KeepRecoveryFileTest {
  @TempDir Path state;
  @TempDir Path host;
  @TempDir Path image;
  @TempDir Path usr;
  private Path from;
  private Path copy;
  private Process script;

  @BeforeEach
  void start() throws IOException {
    from = state.resolve("recovery.txt");
    copy = Files.writeString(host.resolve("recovery.txt"), "old");
    var builder =
        new ProcessBuilder(
                "/bin/sh", Chart.FOLDER.resolve("files/keep-recovery-file.sh").toString())
            .redirectErrorStream(true)
            .redirectOutput(state.resolve("log").toFile());
    builder
        .environment()
        .putAll(Map.of("FROM", from.toString(), "TO", host.toString(), "INTERVAL", "0.05"));
    builder.environment().put("REPORT", state.resolve("problem").toString());
    builder
        .environment()
        .put("SCRIPT", Files.writeString(image.resolve("restore"), "shipped").toString());
    builder.environment().put("BACKUPS", "/mnt/backups");
    builder.environment().put("USR", usr.toString());
    Files.createDirectory(usr.resolve("bin"));
    script = builder.start();
  }

  @AfterEach
  void stop() {
    script.destroyForcibly();
  }

  @Test
  void newTextIsCopiedOnce() throws IOException {
    // When
    Files.writeString(from, "new");

    // Then
    await().untilAsserted(() -> assertThat(copy).hasContent("new"));
    var written = Files.getLastModifiedTime(copy);
    assertStays("new");
    assertThat(Files.getLastModifiedTime(copy)).isEqualTo(written);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(copy)))
        .isEqualTo("rw-r--r--");
    assertThat(host.resolve("etcd")).doesNotExist();
    assertThat(state.resolve("problem.kubectl")).doesNotExist();
  }

  @Test
  void copyStaysWhileTheOperatorHasNothing() throws IOException {
    assertStays("old");
    Files.writeString(from, "");
    assertStays("old");
  }

  @Test
  void scriptOfTheImageIsKeptWhereTheStepsCallIt() throws IOException {
    // When
    Files.writeString(from, "run /var/lib/mainstay/etcd/restore");

    // Then
    Path restore = host.resolve("etcd/restore");
    await().untilAsserted(() -> assertThat(restore).hasContent("shipped").isExecutable());
    assertThat(host.resolve("etcd/backups.path")).hasContent("/mnt/backups");
    Files.writeString(restore, "older");
    await().untilAsserted(() -> assertThat(restore).hasContent("shipped"));
  }

  @Test
  void scriptStaysOutOfAFolderThatOthersCanWrite() throws IOException {
    // Given
    Path folder = Files.createDirectory(host.resolve("etcd"));
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwx---"));

    // When
    Files.writeString(from, "run /var/lib/mainstay/etcd/restore");

    // Then
    await()
        .untilAsserted(() -> assertThat(state.resolve("problem")).content().contains("root alone"));
    assertThat(folder).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "touch bin/kubectl",
        "ln -s /absent bin/kubectl",
        "mkdir -p local/bin; touch local/bin/kubectl",
        "ln -s /absent/kubectl $0/etcd/kubectl",
        "ln -s /absent local",
        "touch local",
        "rmdir bin"
      })
  void kubectlIsReportedOnlyWhileItIsCertainlyMissing(String change) throws Exception {
    // Given
    Path report = state.resolve("problem.kubectl");
    Files.writeString(from, "run /var/lib/mainstay/etcd/restore");
    await().until(() -> Files.exists(report));

    // When
    new ProcessBuilder("/bin/sh", "-c", change, host.toString())
        .directory(usr.toFile())
        .start()
        .waitFor();

    // Then
    await().untilAsserted(() -> assertThat(report).doesNotExist());
    assertThat(state.resolve("problem")).doesNotExist();
    assertThat(script.isAlive()).isTrue();
  }

  @Test
  void linkIsNotFollowed() throws IOException {
    // When
    Files.createSymbolicLink(from, Files.writeString(state.resolve("other"), "other"));

    // Then
    assertStays("old");
  }

  @Test
  void folderThatOthersCanWriteIsRefused() throws IOException {
    // Given
    Files.setPosixFilePermissions(host, PosixFilePermissions.fromString("rwxrwxr-x"));

    // When
    Files.writeString(from, "new");

    // Then
    await().untilAsserted(() -> assertThat(state.resolve("log")).content().contains("chmod go-w"));
    await()
        .untilAsserted(() -> assertThat(state.resolve("problem")).content().contains("chmod go-w"));
    assertThat(copy).hasContent("old");
  }

  @Test
  void failedCopyIsReportedUntilItWorks() throws IOException {
    // Given
    Path obstacle = Files.createDirectory(host.resolve(".recovery.next"));
    Path report = state.resolve("problem");

    // When
    Files.writeString(from, "new");

    // Then
    await()
        .untilAsserted(
            () -> assertThat(report).content().contains(".recovery.next", "seLinuxType"));
    Files.delete(obstacle);
    await().untilAsserted(() -> assertThat(report).doesNotExist());
    assertThat(copy).hasContent("new");
  }

  @Test
  void sidecarSeesNeitherKeysNorToken() {
    // When
    JsonNode sidecar = Chart.podOf(Chart.render(Map.of())).at("/initContainers/1");

    // Then
    assertThat(sidecar.path("volumeMounts").findValuesAsText("name"))
        .containsExactly("state", "host-recovery", "host-usr", "recovery-report");
    assertThat(sidecar.at("/volumeMounts/2/readOnly").asBoolean()).isTrue();
    assertThat(sidecar.at("/securityContext/capabilities").toString())
        .isEqualTo("{\"drop\":[\"ALL\"]}");
  }

  private void assertStays(String content) {
    await()
        .during(Duration.ofMillis(400))
        .untilAsserted(() -> assertThat(copy).hasContent(content));
    assertThat(script.isAlive()).isTrue();
  }
}
