package dev.mainstay.operator.backup.take;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.backup.Digests;
import dev.mainstay.operator.backup.folder.StoredBackups;
import dev.mainstay.operator.protocol.backup.KeyChange;
import dev.mainstay.operator.protocol.backup.TakeResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("daemons")
class KeptKeysTest extends WithLiveEtcd {
  @TempDir Path folder;
  private FakeNode node;
  private Path config;
  private Path kept;

  @BeforeEach
  void nodeWithEncryption() throws IOException {
    node = new FakeNode(folder);
    Files.writeString(
        Files.createDirectory(node.kubernetes.resolve("manifests")).resolve("kube-apiserver.yaml"),
        "- --etcd-servers=x\n- --encryption-provider-config=/etc/kubernetes/enc.yaml\n");
    config = Files.writeString(node.kubernetes.resolve("enc.yaml"), "old key");
    kept = node.keptKeys.resolve(Digests.sha256(config));
  }

  @Test
  void keyStaysExactlyAsLongAsItsBackups() throws IOException {
    // Given that the key is removed while the snapshot is saved
    node.onSave("real \"$@\"; printf 'new key' >'" + config + "'");
    var before = backUp();

    // When
    var after = backUp();

    // Then
    assertThat(after.keysDigest()).isNotEqualTo(before.keysDigest());
    assertThat(after.keyChanges()).isEmpty();
    assertThat(kept).hasContent("old key");
    assertThat(List.of(node.keptKeys, kept))
        .map(path -> PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
        .containsExactly("rwx------", "rw-------");
    assertThat(node.backups).isDirectoryNotContaining("glob:**/" + kept.getFileName());

    // When the node keeps two
    backUp();

    // Then
    assertThat(node.keptKeys.toFile().list())
        .containsOnly(Digests.sha256(config), Digests.sha256(config) + ".for");
  }

  @Test
  void backupOfAnEarlierVersionGetsItsKeyWhileTheNodeHasIt() throws IOException {
    // Given
    var name = StoredBackups.write(node.backups, node.now, 1);
    Files.writeString(
        node.backups.resolve(name + ".info"),
        "encryption-sha256=" + Digests.sha256(config) + "\n",
        APPEND);

    // When
    visit();
    Files.writeString(config, "new key");

    // Then
    assertThat(visit().keyChanges()).isEmpty();
    assertThat(node.keptKeys.toFile().list()).hasSize(2);

    // When somebody destroys the key
    Files.delete(kept);

    // Then
    assertThat(visit().keyChanges()).map(KeyChange::key).containsExactly(KeyChange.Key.ENCRYPTION);
  }

  @Test
  void anotherDirectoryDeletesAKeyOnlyAfterItHasHadTheBackup() throws IOException {
    // Given
    backUp();
    Files.writeString(config, "new key");
    var files = node.backupFiles();
    var old = Files.move(node.backups, folder.resolve("old disk"));
    Files.createDirectory(node.backups);

    // When, Then
    visit();
    assertThat(kept).exists();

    // When the user moves the backup, and later deletes it
    for (var file : files) {
      Files.move(old.resolve(file), node.backups.resolve(file));
    }
    visit();
    assertThat(kept).exists();
    for (var file : files) {
      Files.delete(node.backups.resolve(file));
    }
    visit();

    // Then
    assertThat(node.keptKeys).isEmptyDirectory();
  }

  @Test
  void keyThatCannotBeKeptIsAFailureButCostsNoBackup() throws IOException {
    // Given
    Files.delete(node.keptKeys);

    // When
    var result = node.take(FakeNode.order(etcd()));

    // Then
    assertThat(result.failure().message()).contains("/etc/kubernetes/mainstay-keys");
    assertThat(result.count()).isEqualTo(1);
  }

  @Test
  void backupWithoutEncryptionSaysSo() throws IOException {
    // Given
    Files.writeString(
        node.kubernetes.resolve("manifests/kube-apiserver.yaml"), "- --etcd-servers=x\n");

    // When, Then
    assertThat(node.backups.resolve(backUp().newest().name() + ".info"))
        .content()
        .contains("\nunencrypted=true\n");
    assertThat(node.keptKeys).isEmptyDirectory();
  }

  private TakeResult backUp() throws IOException {
    var result = node.take(FakeNode.order(etcd()));
    assertThat(result.failure()).isNull();
    return result;
  }

  private TakeResult visit() throws IOException {
    var result = node.take(FakeNode.order(etcd(), null));
    assertThat(result.failure()).isNull();
    return result;
  }
}
