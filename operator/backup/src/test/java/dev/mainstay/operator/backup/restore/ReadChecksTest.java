package dev.mainstay.operator.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What read and export refuse before they start a copy. DeletedObjectsE2E runs a real one. */
class ReadChecksTest {
  private static final String READ = "read NAME -- get pods";

  private Node node;
  private Path run;

  @BeforeEach
  void install(@TempDir Path folder) throws Exception {
    node = MockNode.three(folder).getFirst().node();
    run = Files.createDirectory(folder.resolve("run"));
    for (var program : List.of("ip", "unshare", "nsenter", "jq")) {
      node.shim(program, "#!/bin/sh\nexit 99\n");
    }
    node.shim("stat", "#!/bin/sh\n[ $1 = -f ] || PATH=${PATH#*:} exec stat \"$@\"\necho xfs\n");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "read NAME get pods,                        read takes a backup",
    "read -- get pods,                          read takes a backup",
    "read NAME -- get pods --kubeconfig=admin,  --kubeconfig is not allowed",
    "read NAME -- -s localhost get pods,        -s is not allowed",
    "read NAME --encryption-config -- get pods, --encryption-config needs a path",
    "read etcd-other -- get pods,               does not have both etcd-other.db",
    "export NAME shop --encryption-config=gone, cannot read the file gone",
    "export NAME,                               export takes a backup and a namespace",
    "export NAME ../shop,                       is not the name of a namespace",
    "export NAME shop --output-dir backups,     exists already",
    "export NAME shop --output-dir no/where,    cannot create"
  })
  void wrongArgumentsAreExplained(String command, String message) throws Exception {
    assertThat(refusal(command)).contains(message);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void externalEtcdAndNodesWithoutStaticPodsAreRefused(boolean external) throws Exception {
    // Given
    if (external) {
      Files.writeString(node.backups().resolve("cluster.info"), "format=1\nstacked=false\n");
    } else {
      Files.move(node.kubernetes(), node.root().resolve("elsewhere"));
    }

    // When, then
    assertThat(List.of(refusal(READ), refusal("export NAME shop")))
        .allSatisfy(text -> assertThat(text).contains("external etcd, k3s", "spare machine"));
  }

  @ParameterizedTest(name = "{0} kB of memory, {1} of 100 GiB free")
  @CsvSource({
    "500000,  50, '512.0 MB of memory available, but reading "
        + Cluster.BACKUP
        + " needs 536.9 MB'",
    "9000000, 15, 'has 16106.2 MB free, but needs 16643.0 MB'",
    "9000000, 10, 'has 10737.5 MB free, but needs 11274.3 MB'",
    "9000000, 12, etcd does not run on this node"
  })
  void memoryAndDiskAreCheckedFirst(long memory, long disk, String message) throws Exception {
    // Given
    node.shim("df", "#!/bin/sh\necho; echo disk %d 0 %d\n".formatted(100 << 20, disk << 20));
    node.shim(
        "awk",
        "#!/bin/sh\n[ \"$2\" = /proc/meminfo ] || PATH=${PATH#*:} exec awk \"$@\"\necho " + memory);

    // When, then
    assertThat(refusal(READ)).contains(message);
  }

  @Test
  void damagedBackupIsRefusedAndLeftoversAreRemoved() throws Exception {
    // Given
    Files.writeString(node.backups().resolve(Cluster.BACKUP + ".db"), "backed UP");
    var data = Files.createDirectory(node.backups().resolve("mainstay-read"));
    var draft = Files.createDirectory(node.root().resolve("shop.unfinished"));
    var state = Files.createDirectory(run.resolve("mainstay-read.state"));
    Files.createSymbolicLink(state.resolve("export.remove"), draft);

    // When, then
    assertThat(refusal(READ)).contains("checksum is wrong");
    assertThat(List.of(data, draft)).noneMatch(Files::exists);
  }

  private String refusal(String command) throws Exception {
    var arguments = command.replace("NAME", Cluster.BACKUP).split(" ", -1);
    var output = node.restoreWith(Map.of("RUN_DIR", run.toString()), arguments).refused();
    assertThat(run).isEmptyDirectory();
    return output;
  }
}
