package dev.mainstay.operator.etcd.recovery;

import static dev.mainstay.operator.etcd.client.Failure.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.etcd.backup.BackupSamples;
import java.util.List;
import org.junit.jupiter.api.Test;

class NewestBackupTest {
  private final Replica replica = new Replica(3).watch();

  @Test
  void planNamesTheBackupAndTheMinutesThatAreLost() {
    // Given
    replica.backups = BackupSamples.status("cp-2", replica.view.time().minusSeconds(7 * 60 + 1));

    // When
    List<String> steps = replica.then(TIMEOUT, 2, 3).plan().orElseThrow().steps();

    // Then
    assertThat(String.join("\n", steps))
        .contains("on node cp-2", "/var/lib/mainstay/etcd/restore plan")
        .containsPattern("loses about (8|9) minutes");
  }

  @Test
  void fileNamesTheBackupInACommentOnly() {
    // Given
    replica.backups = BackupSamples.status("cp-2\nreboot", replica.view.time());

    // When
    String file = replica.watch().fileText();

    // Then
    assertThat(file.replace("\n# ", " ")).contains("on node cp-2_reboot", "up to 15 minutes");
    assertThat(file).doesNotContain("\nreboot");
  }
}
