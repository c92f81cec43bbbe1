package dev.mainstay.operator.backup.take;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.backup.folder.BackupInfo;
import dev.mainstay.operator.protocol.backup.KeyChange;
import dev.mainstay.operator.protocol.backup.ProvenBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeKeysTest {
  private static final String MANIFEST = "manifests/kube-apiserver.yaml";
  private static final String FLAG = "--encryption-provider-config=";

  @TempDir Path kubernetes;

  @BeforeEach
  void nodeWithEncryption() throws IOException {
    write(MANIFEST, FLAG + "/etc/kubernetes/enc/a.yaml");
    for (var file :
        List.of("pki/ca.crt", "pki/sa.pub", "pki/apiserver.crt", "enc/a.yaml", "enc/copy.yaml")) {
      write(file, "old");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "enc/a.yaml, new, ENCRYPTION",
    "pki/ca.crt, new, CA",
    "pki/sa.pub, new, SERVICE_ACCOUNT",
    "pki/ca.crt, old,",
    "pki/apiserver.crt, renewed,",
    "enc/copy.yaml, new,",
    MANIFEST + ", --v=2, ENCRYPTION",
    MANIFEST + "," + FLAG + "/srv/a.yaml, ENCRYPTION",
    MANIFEST + "," + FLAG + "/etc/kubernetes/enc/copy.yaml,"
  })
  void reportsTheBackupsFromBeforeAChange(String file, String text, KeyChange.Key expected)
      throws IOException {
    // Given
    var old = keys().fingerprints();
    write(file, text);
    var backups = List.of(backup("1", old), backup("2", old), backup("3", keys().fingerprints()));

    // When, Then
    assertThat(keys().changesSince(backups, Set.of()))
        .contains(Stream.ofNullable(expected).map(key -> new KeyChange(key, 2, "1", "2")).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          CONFIGURATION                                            | CHANGES
          providers: [aescbc: {}, identity: {}]                    | 0
          {"providers": [{"kms": {}}, {"identity": {}}]}           | 0
          providers: [aescbc: {}] # identity: {}                   | 1
          [{providers: [identity: {}]}, {providers: [aescbc: {}]}] | 1
          """)
  void backupFromBeforeEncryptionNeedsTheProviderIdentity(String config, int changes)
      throws IOException {
    // Given
    write(MANIFEST, "--v=2");
    var backups = List.of(backup("1", keys().fingerprints()));
    write(MANIFEST, FLAG + "/etc/kubernetes/enc/a.yaml");
    write("enc/a.yaml", config);

    // When, Then
    assertThat(keys().changesSince(backups, Set.of()).orElseThrow()).hasSize(changes);
  }

  @Test
  void cannotTellWhileTheManifestIsMovedAway() throws IOException {
    // Given
    var backups = List.of(backup("1", keys().fingerprints()));
    Files.delete(kubernetes.resolve(MANIFEST));

    // When, Then
    assertThat(keys().changesSince(backups, Set.of())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"b410acc0", "b76dcc32"})
  void comparesTheBackupsOfEarlierReleases(String release) throws IOException {
    // Given
    var file =
        Path.of(
            "../golden/released/formats/backup", release, "folder/etcd-20261227T091500Z-cp-1.info");
    var backups = List.of(BackupInfo.parse(Files.readString(file)).orElseThrow());

    // When, Then
    assertThat(keys().changesSince(backups, Set.of()).orElseThrow())
        .extracting(KeyChange::key)
        .containsExactly(KeyChange.Key.CA, KeyChange.Key.SERVICE_ACCOUNT);
  }

  private NodeKeys keys() {
    return NodeKeys.read(kubernetes, _ -> {});
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(kubernetes.resolve(file).getParent());
    Files.writeString(kubernetes.resolve(file), text);
  }

  private static BackupInfo backup(String time, Map<String, String> fingerprints) {
    var backup = new ProvenBackup("name", time, "cp-1", 1, 1, 1, "", 1, 1, 1, 1);
    return new BackupInfo(backup, "cp-1", "", "", "", fingerprints, "", false, false);
  }
}
