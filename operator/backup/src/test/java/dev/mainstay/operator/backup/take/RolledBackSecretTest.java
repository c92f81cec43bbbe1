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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("daemons")
class RolledBackSecretTest extends WithLiveEtcd {
  /** A version is a day in December, of which today is the 27th, and its targets. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the key was replaced,              10 old; 20 new; 10 old,         false",
    "and the refusal lasts,             20 new; 10 old; 10 old,         false",
    "one of two keys was retired,       20 new; 10 old new,             false",
    "the Secret is written again,       20 new; 10 old; 26 new,         true",
    "also with the old key on purpose,  20 new; 10 old; 26 old,         true",
    "a key was only added,              20 old new; 10 old,             true",
    "two restores forget nothing,       20 new; 15 new; 17 old,         false",
    "a clock was wrong,                 31 old; 26 new,                 true"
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
    all.subList(0, all.size() - 1).forEach(version -> run(node, version, false));

    // When
    var result = run(node, all.getLast(), true);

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

  private static TakeResult run(FakeNode node, String version, boolean offsite) {
    var words = List.of(version.split(" ", -1));
    var store =
        new StoreVersion(
            "2026-12-" + words.getFirst() + "T00:00:00Z", words.subList(1, words.size()));
    return node.take(
        new BackupOrder(
            "main", "cp-1", false, "0", List.of(), 2, null, offsite, false, 0, false, List.of(), 0,
            store));
  }
}
