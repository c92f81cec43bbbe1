package dev.mainstay.operator.backup.offsite;

import static dev.mainstay.operator.protocol.backup.BackupFailure.Cause.OFFSITE_FAILED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mainstay.operator.backup.BackupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ArchiveEncryptorTest {
  private static final Instant NOW = Instant.parse("2026-12-27T09:15:00Z");

  private NodeFixture node;
  private String backup;

  @BeforeEach
  void createNode(@TempDir Path folder) throws IOException {
    node = new NodeFixture(folder);
    backup = node.backup(NOW, 200_000);
  }

  @Test
  @Tag("daemons")
  void everyRecipientOpensTheFilesWithAgeAndTar() throws Exception {
    // Given
    var first = node.newKey("first");
    var second = node.newKey("second");
    node.secret("recipients", "# Ann\r\n" + first + " \t" + second + " # Bob\r\n\r\n");

    // When
    node.seal(NodeFixture.ORDER, backup, NOW);

    // Then
    var data = node.unpack(node.outbox.resolve(backup + ".tar.age"), "first");
    assertThat(NodeFixture.files(data)).containsExactly(backup + ".db", backup + ".info");
    assertThat(data.resolve(backup + ".db"))
        .hasSameBinaryContentAs(node.backups.resolve(backup + ".db"));
    var tools = node.unpack(node.outbox.resolve(node.sealed("tools")), "second");
    assertThat(NodeFixture.files(tools)).containsExactly("bin/etcd", "cluster.info", "restore");
    assertThat(mode(tools.resolve("restore"))).isEqualTo("rwx------");
    var keys = node.unpack(node.outbox.resolve(node.sealed("keys")), "second");
    assertThat(NodeFixture.files(keys))
        .containsExactly(
            "enc/config.yaml",
            "manifests.before/kube-apiserver.yaml",
            "pki/ca.crt",
            "pki/ca.key",
            "pki/etcd/ca.key",
            "pki/sa.key");
    assertThat(mode(keys.resolve("pki/ca.key"))).isEqualTo("rw-------");
  }

  /** The first archive ends exactly with a chunk of age, and the second has over 256 chunks. */
  @ParameterizedTest
  @ValueSource(ints = {320_000, 17_000_000})
  @Tag("daemons")
  void ageOpensArchivesAtTheLimitsOfItsChunks(int bytes) throws Exception {
    // Given
    node.secret("recipients", node.newKey("key"));

    // When
    var name = node.sealNewBackup(NOW, bytes);

    // Then
    var file = node.unpack(node.outbox.resolve(name + ".tar.age"), "key").resolve(name + ".db");
    assertThat(Files.mismatch(file, node.backups.resolve(name + ".db"))).isEqualTo(-1);
  }

  @Test
  void outboxHasOnlyCompleteFilesThatEverybodyCanRead() throws Exception {
    // When
    node.seal(NodeFixture.ORDER, backup, NOW);

    // Then
    assertThat(String.join(" ", NodeFixture.files(node.outbox)))
        .matches(
            "etcd-20261227T091500Z-cp-1.tar.age keys-20261227T091500Z-cp-1-[0-9a-f]{16}.tar.age"
                + " tools-20261227T091500Z-cp-1-[0-9a-f]{16}.tar.age");
    assertThat(mode(node.outbox.resolve(node.sealed("keys")))).isEqualTo("rw-r--r--");
  }

  @ParameterizedTest
  @CsvSource({
    "backups/cluster.info, false, false",
    "backups/bin/etcd, true, false",
    "kubernetes/pki/sa.key, false, true",
    "kubernetes/pki/apiserver.key, false, false"
  })
  void digestsFollowTheContent(String file, boolean toolsChange, boolean keysChange)
      throws Exception {
    // Given
    node.seal(NodeFixture.ORDER, backup, NOW);
    var before = NodeFixture.files(node.outbox);
    NodeFixture.write(node.root.resolve(file), "changed");

    // When
    node.seal(NodeFixture.ORDER, backup, NOW);

    // Then
    assertThat(!before.contains(node.sealed("tools"))).isEqualTo(toolsChange);
    assertThat(!before.contains(node.sealed("keys"))).isEqualTo(keysChange);
  }

  @Test
  @Tag("daemons")
  void digestsChangeWithTheRecipients() throws Exception {
    // Given
    node.seal(NodeFixture.ORDER, backup, NOW);
    var before = NodeFixture.files(node.outbox);
    node.secret("recipients", NodeFixture.RECIPIENT + "\n" + node.newKey("new"));

    // When
    node.seal(NodeFixture.ORDER, backup, NOW);

    // Then
    assertThat(before).doesNotContain(node.sealed("tools"), node.sealed("keys"));
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, true"})
  void keysNeedTheOrderAndAStackedEtcd(boolean stacked, boolean keys) throws Exception {
    // When
    node.seal(NodeFixture.order(stacked, keys), backup, NOW);

    // Then
    assertOnlyBackupAndToolsAreSealed();
  }

  @ParameterizedTest
  @CsvSource({
    "AGE-SECRET-KEY-1HUSHHUSH, has a private key",
    "# AGE-SECRET-KEY-1HUSHHUSH x, has a private key",
    "AGE-SECRET-KEY-PQ-1HUSHHUSH, has a private key",
    "age1pq1HUSHHUSH, age-keygen -pq=false -o key.txt",
    "ssh-ed25519 HUSHHUSH ann, has an ssh key",
    "HUSHHUSH, is not an age X25519 public key",
    "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8q, is not an age X25519",
    "'# HUSHHUSH', has no public key"
  })
  void badRecipientsAreRefusedAndNotRepeated(String text, String cause) throws Exception {
    // Given
    node.secret("recipients", text);

    // When, Then
    assertThat(failure()).contains(cause, "age-keygen -y").doesNotContain("HUSH");
    assertThat(node.outbox).isEmptyDirectory();
  }

  @Test
  void missingSecretIsNamed() throws Exception {
    // Given
    Files.delete(node.store.resolve("recipients"));

    // When, Then
    assertThat(failure()).contains("Secret is missing");
  }

  @Test
  void damagedBackupIsNotSealed() throws Exception {
    // Given
    NodeFixture.write(node.backups.resolve(backup + ".db"), "damaged");

    // When, Then
    assertThat(failure()).contains(backup, "SHA-256");
    assertThat(node.outbox).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource({
    "/srv/enc.yaml, /srv/enc.yaml is outside /etc/kubernetes",
    "/etc/kubernetes/gone.yaml, gone.yaml is missing",
    "/etc/kubernetes/link.yaml, is a link to a file outside"
  })
  void unreachableEncryptionConfigIsAFailureButTheOtherKeysAreSent(String path, String cause)
      throws Exception {
    // Given
    Files.createSymbolicLink(node.kubernetes.resolve("link.yaml"), node.backups.resolve("restore"));
    node.apiServerHas("- --encryption-provider-config=" + path);

    // When, Then
    assertThat(failure()).contains(cause, "backup.keys=false");
    assertThat(NodeFixture.files(node.outbox))
        .containsExactly(backup + ".tar.age", node.sealed("keys"), node.sealed("tools"));
  }

  @Test
  @Tag("daemons")
  void keysHaveTheFilesThatFlagsNameAndAListOfTheRest() throws Exception {
    // Given
    node.secret("recipients", node.newKey("key"));
    node.apiServerHas(
        """
        - --audit-policy-file=/etc/kubernetes/audit.yaml
        - --audit-log-path=/etc/kubernetes/audit.log
        - --admission-control-config-file=/etc/kubernetes/admission/all.yaml
        - --authentication-config=/srv/users.yaml
        - --service-account-key-file=/etc/kubernetes/pki/old.pub
        - --service-account-key-file=/etc/kubernetes/pki/sa.key
        """);
    for (var name : List.of("audit.yaml", "audit.log", "pki/old.pub")) {
      NodeFixture.write(node.kubernetes.resolve(name), name);
    }
    NodeFixture.write(node.kubernetes.resolve("admission/all.yaml"), "- path: 'hook.yaml'\n");
    NodeFixture.write(
        node.kubernetes.resolve("admission/hook.yaml"),
        "path: all.yaml\nclient-key: /etc/kubernetes/pki/apiserver.key\n");

    // When
    node.seal(NodeFixture.ORDER, backup, NOW);

    // Then
    var keys = node.unpack(node.outbox.resolve(node.sealed("keys")), "key");
    assertThat(NodeFixture.files(keys))
        .contains("audit.yaml", "admission/all.yaml", "admission/hook.yaml", "pki/old.pub")
        .doesNotContain("audit.log", "pki/apiserver.key");
    assertThat(keys.resolve("not-included.txt"))
        .hasContent("/srv/users.yaml is outside /etc/kubernetes");
  }

  @Test
  void fullDiskIsNamedAndLeavesNoFile() throws Exception {
    // Given
    Files.createSymbolicLink(node.outbox.resolve(".partial"), Path.of("/dev/full"));

    // When, Then
    assertThat(failure()).contains("the disk is full");
    assertThat(node.outbox).isEmptyDirectory();
  }

  @Test
  void failureOfTarLeavesNoFile() throws Exception {
    // Given
    var recipients = Recipients.read(node.store);
    var target = node.outbox.resolve("target");

    // When, Then
    assertThatThrownBy(() -> AgeArchive.write(node.backups, List.of("gone"), recipients, target))
        .hasMessageContainingAll("tar exited with status 2", "gone");
    assertThat(node.outbox).isEmptyDirectory();
  }

  private String failure() {
    var e = assertThrows(BackupException.class, () -> node.seal(NodeFixture.ORDER, backup, NOW));
    assertThat(e.failure().cause()).isEqualTo(OFFSITE_FAILED);
    return e.failure().message();
  }

  private void assertOnlyBackupAndToolsAreSealed() throws IOException {
    assertThat(NodeFixture.files(node.outbox))
        .containsExactly(backup + ".tar.age", node.sealed("tools"));
  }

  private static String mode(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }
}
