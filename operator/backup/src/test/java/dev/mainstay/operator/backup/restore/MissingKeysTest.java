package dev.mainstay.operator.backup.restore;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.backup.Digests;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restore and the keys for encryption at rest, read by the real kubectl. */
@EnabledOnOs(OS.LINUX)
@Execution(ExecutionMode.CONCURRENT)
class MissingKeysTest {
  private MockNode mock;

  @BeforeEach
  void install(@TempDir Path folder) throws Exception {
    var nodes = MockNode.three(folder);
    nodes.get(1).run("stop").succeeded();
    nodes.get(2).run("stop").succeeded();
    mock = nodes.getFirst();
    mock.node().useRealKubectl();
    mock.giveData("original", 5);
  }

  /** See {@link #config} for the notation. */
  @ParameterizedTest(name = "{0} to {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          secrets: a=1             | secrets: b=2 a=1             |
          secrets: a=1             | *.*: b=2 a=1 identity        |
          ''                       | secrets: a=1 identity        |
          secrets: a=1             | secrets: a=2                 | the aescbc key a for secrets
          secrets: a=1             | secrets: a=2 a=1             | put the backup's before it
          secrets: a=1 identity    | secrets: a=1                 | the provider identity for secrets
          secrets: kms=vault       | secrets: kms=other           | the kms key vault for secrets
          *.apps: a=1              | secrets: a=1 identity        | the aescbc key a for *.apps
          secrets: a=1             | ''                           | --encryption-provider-config
          ''                       | secrets: a=1                 | add "- identity: {}"
          """)
  void refusesOnlyIfAKeyIsMissing(String then, String now, String expected) throws Exception {
    // Given
    backupNeeds(mock, Cluster.BACKUP, then);
    apiServerHas(mock, now);

    // When
    var result = mock.run("now --yes --dry-run");

    // Then
    if (expected == null) {
      assertThat(result.succeeded()).doesNotContain("Warning");
    } else {
      assertThat(result.refused())
          .contains(expected, "--ignore-missing-keys")
          .doesNotContain("HUSH");
    }
  }

  @Test
  void refusalNamesTheKeptFileAndCanBeOverridden() throws Exception {
    // Given
    var kept = backupNeeds(mock, Cluster.BACKUP, "secrets: a=1");
    apiServerHas(mock, "secrets: b=2");

    // When, Then
    assertThat(mock.run("now --yes").refused())
        .contains(kept.toString(), "On each control-plane node");
    assertThat(mock.run("plan " + Cluster.BACKUP).refused()).contains(kept.toString());
    assertThat(mock.run("plan").succeeded()).contains("Mend that first", "now NAME");
    assertThat(mock.run("plan " + Cluster.BACKUP + " --ignore-missing-keys").succeeded())
        .contains("now " + Cluster.BACKUP + " --ignore-missing-keys");
    assertThat(mock.runs()).isTrue();
    assertThat(mock.current()).isEqualTo("original");
    assertThat(mock.run("now --yes --ignore-missing-keys --dry-run").succeeded())
        .contains("Warning: the API server could not read");

    // When the file is lost, Then
    Files.delete(kept);
    assertThat(mock.run("now --yes --dry-run").succeeded())
        .contains("has changed since the backup");
  }

  @Test
  void changeBesideAKmsIsStillAWarning() throws Exception {
    // Given
    backupNeeds(mock, Cluster.BACKUP, "secrets: kms=vault");
    apiServerHas(mock, "secrets: kms=vault");

    // When, Then
    assertThat(mock.run("now --yes --dry-run").succeeded())
        .contains("has changed since the backup");
  }

  static Path backupNeeds(MockNode mock, String backup, String keys) throws Exception {
    var text = config(keys);
    var hash = Digests.sha256(text.getBytes(StandardCharsets.UTF_8));
    Files.writeString(
        mock.node().backups().resolve(backup + ".info"),
        keys.isEmpty() ? "unencrypted=true\n" : "encryption-sha256=" + hash + "\n",
        APPEND);
    var folder = Files.createDirectories(mock.node().kubernetes().resolve("mainstay-keys"));
    return Files.writeString(folder.resolve(hash), text);
  }

  /** The file is saved as an editor on Windows does it. */
  static void apiServerHas(MockNode mock, String keys) throws Exception {
    var file = mock.node().kubernetes().resolve("enc.yaml");
    Files.writeString(file, ("\uFEFF# rotated\n" + config(keys)).replace("\n", "\r\n"));
    var manifest = mock.node().manifest("kube-apiserver");
    var text = Files.readString(manifest).replaceAll(" +- --encryption.*\n", "");
    Files.writeString(
        manifest,
        keys.isEmpty()
            ? text
            : text.replaceFirst(
                "( +- )kube-apiserver\n", "$0$1--encryption-provider-config=" + file + "\n"));
  }

  /** From "RESOURCE: PROVIDER...", where each is identity, kms=NAME, or NAME=SECRET of aescbc. */
  private static String config(String keys) {
    var words = List.of(keys.split(":? ", -1));
    var text =
        new StringBuilder(
            "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\n");
    text.append("resources:\n- resources: ['" + words.getFirst() + "']\n  providers:\n");
    for (var word : words.subList(1, words.size())) {
      text.append(
          word.replaceFirst("^identity$", "  - identity: {}\n")
              .replaceFirst(
                  "^kms=(.*)", "  - kms: {apiVersion: v2, name: $1, endpoint: 'unix:///kms'}\n")
              .replaceFirst("^(\\w+)=(.*)", "  - aescbc: {keys: [{name: $1, secret: HUSH$2}]}\n"));
    }
    return text.toString();
  }
}
