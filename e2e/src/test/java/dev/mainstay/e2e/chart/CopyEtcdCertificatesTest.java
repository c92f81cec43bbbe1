package dev.mainstay.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the sidecar's script from the chart. The e2e tests the file ownership. */
@Timeout(30)
class CopyEtcdCertificatesTest {
  private static final Path SCRIPT = Chart.FOLDER.resolve("files/copy-etcd-certificates.sh");

  private static final String KUBEADM = "etc/kubernetes/pki/etcd/";
  private static final String RANCHER = "var/lib/rancher/%s/server/tls/etcd/";

  @TempDir Path host;
  @TempDir Path copies;
  private Process script;

  @BeforeEach
  void start() throws IOException {
    start(KUBEADM, "healthcheck-client");
  }

  private void start(String from, String file) throws IOException {
    var builder = new ProcessBuilder("/bin/sh", SCRIPT.toString()).redirectErrorStream(true);
    builder.redirectOutput(host.resolve("log").toFile());
    builder.environment().put("FROM", folder(from));
    builder
        .environment()
        .put("ALSO", folder(RANCHER.formatted("k3s")) + " " + folder(RANCHER.formatted("rke2")));
    builder.environment().put("TO", copies.toString());
    builder.environment().put("INTERVAL", "0.1");
    builder.environment().put("CA", "ca.crt");
    builder.environment().put("CERTIFICATE", file + ".crt");
    builder.environment().put("KEY", file + ".key");
    script = builder.start();
  }

  @AfterEach
  void stop() {
    script.destroyForcibly();
  }

  @Test
  void waitsForFilesAndLogsMissingOne() throws IOException {
    // Given
    write(KUBEADM + "ca.crt", "ca-1");

    // When
    await().untilAsserted(() -> assertThat(log()).contains("healthcheck-client.crt"));

    // Then
    assertThat(copies.resolve("ca.crt")).doesNotExist();
    assertThat(copies.resolve("..problem"))
        .content()
        .endsWith("healthcheck-client.crt on this node: no such file or directory\n");
    assertThat(script.isAlive()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"k3s, K3S", "rke2, RKE2"})
  void findsCertificatesOfAnotherDistributionThatAppearLater(String name, String layout)
      throws IOException {
    // Given
    await().until(() -> Files.exists(copies.resolve("..problem")));

    // When
    for (String file : List.of("server-ca.crt", "client.crt", "client.key")) {
      write(RANCHER.formatted(name) + file, file);
    }

    // Then
    await().untilAsserted(() -> assertThat(copies.resolve("..problem")).doesNotExist());
    assertThat(copied()).containsExactly("server-ca.crt", "client.crt", "client.key");
    assertThat(copies.resolve("..layout")).hasContent(layout);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # folder in the values,                   file in the values, layout
          etc/kubernetes/pki/etcd/,                 healthcheck-client, KUBEADM
          etc/kubernetes/pki/etcd/,                 own,                OTHER
          var/lib/rancher/k3s/server/tls/etcd/,     client,             K3S
          var/lib/rancher/rke2/server/tls/etcd/,    client,             RKE2
          data/k3s/server/tls/etcd/,                client,             OTHER
          """)
  void layoutOfNamedFilesFollowsFromTheirPlace(String folder, String file, String layout)
      throws IOException, InterruptedException {
    // Given
    script.destroyForcibly().waitFor();
    start(folder, file);

    // When
    writeAll(folder, file, "1");

    // Then
    await().untilAsserted(() -> assertThat(copied()).containsExactly("ca-1", "crt-1", "key-1"));
    assertThat(copies.resolve("..layout")).hasContent(layout);
  }

  @Test
  void copiesFilesAgainAfterRotation() throws IOException {
    // Given
    writeAll("1");
    await().untilAsserted(() -> assertThat(copied()).containsExactly("ca-1", "crt-1", "key-1"));

    // When
    writeAll("2");

    // Then
    await().untilAsserted(() -> assertThat(copied()).containsExactly("ca-2", "crt-2", "key-2"));
    assertThat(
            PosixFilePermissions.toString(
                Files.getPosixFilePermissions(copies.resolve("client.key"))))
        .isEqualTo("r--r-----");
    await().untilAsserted(() -> assertThat(folders()).hasSize(1));
  }

  @Test
  void keepsLastCopyWhenFileIsDeleted() throws IOException {
    // Given
    writeAll("1");
    await().untilAsserted(() -> assertThat(copied()).contains("key-1"));

    // When
    Files.delete(host.resolve(KUBEADM + "healthcheck-client.key"));

    // Then
    await()
        .untilAsserted(() -> assertThat(log()).contains("waiting for etcd's client certificate"));
    assertThat(copied()).containsExactly("ca-1", "crt-1", "key-1");
  }

  @Test
  void endsAtOnceAfterSignal() throws InterruptedException, IOException {
    // Given
    writeAll("1");
    await().untilAsserted(() -> assertThat(copied()).contains("key-1"));

    // When
    script.destroy();

    // Then
    assertThat(script.waitFor(Duration.ofSeconds(5).toMillis(), TimeUnit.MILLISECONDS)).isTrue();
    assertThat(script.exitValue()).isZero();
  }

  private void writeAll(String version) throws IOException {
    writeAll(KUBEADM, "healthcheck-client", version);
  }

  private void writeAll(String folder, String file, String version) throws IOException {
    write(folder + "ca.crt", "ca-" + version);
    write(folder + file + ".crt", "crt-" + version);
    write(folder + file + ".key", "key-" + version);
  }

  /** Creates it, as the kubelet does. */
  private String folder(String path) throws IOException {
    return Files.createDirectories(host.resolve(path)).toString();
  }

  private void write(String name, String text) throws IOException {
    Path next = Files.writeString(host.resolve(name + ".next"), text);
    Files.move(next, host.resolve(name), StandardCopyOption.REPLACE_EXISTING);
  }

  /** Reads the copies. A text is empty if its file does not exist yet or is just being replaced. */
  private List<String> copied() throws IOException {
    List<String> texts = new ArrayList<>();
    for (String name : List.of("ca.crt", "client.crt", "client.key")) {
      try {
        texts.add(Files.readString(copies.resolve(name)));
      } catch (NoSuchFileException notYet) {
        texts.add("");
      }
    }
    return texts;
  }

  private List<Path> folders() throws IOException {
    try (var entries = Files.list(copies)) {
      return entries.filter(e -> e.getFileName().toString().startsWith("..at.")).toList();
    }
  }

  private String log() throws IOException {
    return Files.readString(host.resolve("log"));
  }
}
