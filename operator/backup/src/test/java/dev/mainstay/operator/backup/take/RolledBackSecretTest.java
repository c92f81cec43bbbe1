package dev.mainstay.operator.backup.take;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.backup.BackupOrder;
import dev.mainstay.operator.protocol.backup.StoreVersion;
import dev.mainstay.operator.protocol.backup.TakeResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("daemons")
class RolledBackSecretTest extends WithLiveEtcd {
  /** A version is the day of its write, its revision, and its targets. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the key was replaced,              10 1 old; 20 2 new; 10 1 old, false",
    "the Secret has no managed fields,  10 1 old; 10 2 new; 10 1 old, false",
    "and the refusal lasts,             20 2 new; 10 1 old; 10 1 old, false",
    "one of two keys was retired,       20 2 new; 10 1 old new,       false",
    "two restores forget nothing,       20 3 new; 15 1 new; 17 2 old, false",
    "the Secret is written again,       20 2 new; 10 1 old; 26 9 new, true",
    "also with the old key on purpose,  20 2 new; 10 1 old; 26 9 old, true",
    "a key was only added,              20 2 old new; 10 1 old,       true",
    "an edit has removed the time,      20 2 old; 10 3 new,           true",
    "a new cluster on the same disk,    20 9 old; 26 1 new,           true"
  })
  void nothingIsSealedForARetiredTarget(
      String name, String versions, boolean sealed, @TempDir Path folder) throws IOException {
    // Given
    var node = new FakeNode(folder);
    node.take(FakeNode.order(etcd()));
    Files.writeString(
        folder.resolve("store/recipients"),
        "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p");
    var all = List.of(versions.split("; ", -1));
    all.subList(0, all.size() - 1).forEach(version -> run(node, version, false, null));

    // When
    var result = run(node, all.getLast(), true, null);

    // Then
    assertThat(result.failure()).isNull();
    if (sealed) {
      assertThat(result.sealFailure()).isNull();
      assertThat(folder.resolve("outbox")).isNotEmptyDirectory();
    } else {
      assertThat(result.sealFailure().message()).contains("Write it again");
      assertThat(folder.resolve("outbox")).isEmptyDirectory();
    }
  }

  @Test
  void nodeThatHasJoinedLaterLearnsItFromAnother(@TempDir Path folder) throws IOException {
    // Given
    var knowing = new FakeNode(folder.resolve("knowing"));
    var joined = new FakeNode(folder.resolve("joined"));
    joined.take(FakeNode.order(etcd()));
    run(knowing, "20 2 new", false, null);

    // When
    var told = run(joined, "10 1 old", true, run(knowing, "10 1 old", false, null).newerStore());

    // Then, also when the other node has left
    assertThat(List.of(told, run(joined, "10 1 old", true, null)))
        .allSatisfy(
            result -> assertThat(result.sealFailure().message()).contains("Write it again"));
  }

  private static TakeResult run(
      FakeNode node, String version, boolean offsite, StoreVersion newer) {
    var store = StoreVersion.parse(version).orElseThrow();
    return node.take(
        new BackupOrder(
            "main", "cp-1", false, "0", List.of(), 2, null, offsite, false, 0, false, List.of(), 0,
            store, newer));
  }
}
