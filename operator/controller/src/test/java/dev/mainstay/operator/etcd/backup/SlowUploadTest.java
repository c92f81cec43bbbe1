package dev.mainstay.operator.etcd.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.BackupSpec;
import dev.mainstay.operator.testing.Seeded;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Backups on the nodes go on while an earlier one is still being sent. */
class SlowUploadTest {
  private final BackedUpCluster cluster = new BackedUpCluster().withStore("bucket");

  @BeforeEach
  void beginASlowUpload() {
    cluster.minutes(3).pods.created.clear();
    cluster.pods.slowUpload = true;
    cluster.request = "first";
    cluster.minutes(2);
  }

  @Test
  void newestBackupIsNeverOlderThanTheInterval() {
    for (int minute = 0; minute < 90; minute++) {
      // When
      var last = Instant.parse(cluster.minutes(1).status().last().time());

      // Then
      assertThat(Duration.between(last, cluster.prober.time.instant()))
          .isLessThanOrEqualTo(Duration.ofMinutes(15));
    }
  }

  @Test
  void uploadOutlastsTheNextBackupAndThenAnswersItsRequest() {
    // Given
    var first = cluster.status().last();
    assertThat(cluster.minutes(20).status().last()).isNotEqualTo(first);
    assertThat(cluster.status().request()).isNull();

    // When
    cluster.pods.slowUpload = false;
    cluster.step();

    // Then
    assertThat(cluster.status().offsite().name()).isEqualTo(first.name());
    assertThat(cluster.status().request()).isEqualTo("first");
    assertThat(cluster.pods.backups()).hasSize(2);
    assertThat(cluster.warnings).isEmpty();
  }

  @Seeded(10)
  void laterRequestsAreAnsweredOnceThoughTheOperatorIsKilled(int seed) {
    // Given
    var random = new Random(seed);

    // When
    for (int i = 0; i < 70; i++) {
      cluster.request = i < 20 ? "second" : "third";
      cluster.pods.slowUpload = i < 20 + seed;
      cluster.killedBeforeWrite = i < 60 && random.nextInt(3) == 0;
      cluster.killedAfterWrite = i < 60 && random.nextInt(3) == 0;
      cluster.step();
    }

    // Then
    assertThat(cluster.pods.backups())
        .extracting(task -> task.request())
        .containsExactly("first", "second", "third");
    assertThat(cluster.status().request()).isEqualTo("third");
    assertThat(cluster.status().offsite().name()).isEqualTo(cluster.status().last().name());
  }

  @Test
  void optOutRemovesBothPods() {
    // Given
    cluster.request = "second";
    cluster.step();
    assertThat(cluster.pods.second).isNotNull();

    // When
    cluster.spec = new BackupSpec(0, 0, null, 0, null, false);
    cluster.step();

    // Then
    assertThat(cluster.pods.pod).isNull();
    assertThat(cluster.pods.second).isNull();
  }
}
