package dev.mainstay.operator.backup.offsite;

import static org.assertj.core.api.Assertions.assertThat;

import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import dev.mainstay.operator.backup.Scripts;
import dev.mainstay.operator.backup.folder.BackupFolder;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** fetch-backup.sh opens each format of the bucket. FetchGuideTest has the real curl and age. */
@EnabledOnOs(OS.LINUX)
class StoredArchivesTest {
  private static final Path SAMPLES = Path.of("../golden/released/formats/backup/archives");
  private static final String NAME = "etcd-20261227T091500Z-cp-1";
  private static final String CURL =
      """
      #!/bin/bash
      cat >/dev/null
      until [[ $1 == --output ]]; do shift; done
      if [[ ${!#} == *list-type* ]]; then
        echo "<Contents><Key>etcd-20261227T091500Z-cp-1.tar.age</Key><LastModified>2026-12-27T09:16:00Z</LastModified></Contents><IsTruncated>false<" >"$2"
      else
        cp "$DECRYPTED" "$2"
      fi
      printf 200
      """;

  @ParameterizedTest
  @ValueSource(strings = {"plain", "gzip"})
  void sampleOpens(String format, @TempDir Path folder) throws Exception {
    // Given
    var key = SAMPLES.resolve("key.txt");
    var reader =
        X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(
            Files.readAllLines(key).getLast());
    try (var file = Files.newByteChannel(SAMPLES.resolve(format + ".tar.age"));
        var age =
            new StandardDecryptingChannelFactory().newDecryptingChannel(file, List.of(reader))) {
      Files.copy(Channels.newInputStream(age), folder.resolve("decrypted"));
    }
    Scripts.write(folder.resolve("curl"), CURL);
    Scripts.write(folder.resolve("age"), "#!/bin/sh\ncat \"$4\"\n");

    // When
    NodeFixture.run(
        "env",
        "PATH=" + folder + ":" + System.getenv("PATH"),
        "DECRYPTED=" + folder + "/decrypted",
        "ENDPOINT=http://store.invalid",
        "BUCKET=b",
        "ACCESS_KEY=a",
        "SECRET_KEY=s",
        "KEY_FILE=" + key,
        "KUBERNETES_DIR=" + folder,
        "BACKUP_DIR=" + folder + "/backups",
        "bash",
        "../../support/fetch-backup.sh",
        "newest");

    // Then
    assertThat(folder.resolve("backups/" + NAME + ".db"))
        .hasDigest(
            "SHA-256", new BackupFolder(folder.resolve("backups")).proven().getFirst().sha256());
  }
}
