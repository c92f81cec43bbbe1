package dev.mainstay.operator.etcd.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Pastes the whole file of cp-1 into bash. The node is a folder with a stand-in for crictl, and the
 * members have loopback addresses.
 */
@EnabledOnOs(OS.LINUX)
class KubeadmRecoveryTest {
  private static final int PEER_PORT = 23801;

  /** etcd has a quorum as soon as it runs with the restored data. */
  private static final String CRICTL =
      """
      #!/bin/bash
      case "$*" in
        *'--state exited'*)
          data=$(sed -n 's/.*hostPath: {path: "\\(.*\\)"}.*/\\1/p' manifests/mainstay-restore-*.yaml)
          mkdir -p "$data/restoring/member" && touch "$data/restoring/member/new" && echo restore ;;
        inspect*) echo '"exitCode":' "$(cat exit-code)" ;;
        exec*) grep -qF "$(cat loopback)" <<<"$*" && [ -e manifests/etcd.yaml ] && find . -name new | grep -q . ;;
      esac
      """;

  @TempDir Path node;
  private final Replica replica = new Replica(3);

  @BeforeEach
  void nodeWithoutQuorum() throws IOException {
    for (Replica.Machine machine : replica.machines) {
      machine.host = "127.0.36." + machine.id;
      machine.peerPort = PEER_PORT;
    }
    for (String tool : List.of("crictl", "systemctl", "sync", "sleep")) {
      Path file = write("bin/" + tool, tool.equals("crictl") ? CRICTL : "#!/bin/sh\n");
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
    write("exit-code", "0");
    write("loopback", "https://127.0.0.1:2379");
    write("manifests/kube-apiserver.yaml", "");
    write("disk/member/snap/db", "old");
    manifest(1, "/var/lib/etcd", "/var/lib/etcd", "disk");
  }

  @ParameterizedTest(name = "--data-dir={0}, {2} mounted at {1}")
  @CsvSource({
    "/var/lib/etcd,     /var/lib/etcd, disk,  disk",
    "/mnt/etcd,         /mnt/etcd,     other, other",
    "/var/lib/etcd/new2, /var/lib/etcd, disk,  disk/new2"
  })
  void dataIsExchangedWhereTheManifestHasIt(String flag, String mount, String host, String data)
      throws Exception {
    // Given
    write(data + "/member/snap/db", "old");
    manifest(1, flag, mount, host);

    // When
    String said = paste();

    // Then
    assertThat(node.resolve(data + "/member/new")).as(said).exists();
    assertThat(files(data)).anyMatch(f -> f.matches("member\\.lost-\\d+/snap/db"));
    assertThat(files("manifests")).containsExactly("etcd.yaml", "kube-apiserver.yaml");
  }

  /**
   * Neither port ever sends anything. The second is that of a kubelet whose etcd is in back-off.
   */
  @ParameterizedTest
  @ValueSource(ints = {PEER_PORT, 10250})
  void nothingChangesWhileAnotherNodeAnswers(int port) throws Exception {
    try (var _ = listen(3, port)) {
      assertRefused("127.0.36.3 answers");
    }
  }

  @Test
  void nothingChangesWhileEtcdHasAQuorum() throws Exception {
    // Given
    write("disk/member/new", "");

    // When, Then
    assertRefused("etcd has a quorum here");
  }

  @Test
  void nothingChangesOnANodeOfAnotherCluster() throws Exception {
    // Given
    manifest(9, "/var/lib/etcd", "/var/lib/etcd", "disk");

    // When, Then
    assertRefused("this step is for cp-1");
  }

  @Test
  void dataStaysIfTheRestoreFails() throws Exception {
    // Given
    write("exit-code", "1");

    // When, Then
    assertThat(paste()).contains("the restore failed", "the step before has not succeeded");
    assertThat(node.resolve("disk/member/snap/db")).hasContent("old");
    assertThat(files("manifests")).isEmpty();
  }

  @Test
  void otherNodeStartsEmptyAndNamesTheMembersThatAnswer() throws Exception {
    // Given
    manifest(3, "/var/lib/etcd", "/var/lib/etcd", "disk");

    // When
    try (var _ = listen(1, PEER_PORT)) {
      paste();
    }

    // Then
    assertThat(node.resolve("disk/member")).doesNotExist();
    assertThat(node.resolve("manifests/etcd.yaml"))
        .content()
        .contains(
            "    - --initial-cluster=cp-3=https://127.0.36.3:23801,peer0=https://127.0.36.1:23801\n"
                + "    - --initial-cluster-state=existing\n");
  }

  @Test
  void quorumIsNoticedOnTheLoopbackOfIpv6() throws Exception {
    // Given
    moveToIpv6(1);
    write("disk/member/new", "");

    // When, Then
    assertRefused("etcd has a quorum here");
  }

  @Test
  void ipv6NodeStartsEmptyBesideTheSurvivor() throws Exception {
    // Given
    manifest(3, "/var/lib/etcd", "/var/lib/etcd", "disk");
    moveToIpv6(3);

    // When
    try (var _ = listen(1, PEER_PORT)) {
      paste();
    }

    // Then
    assertThat(node.resolve("manifests/etcd.yaml"))
        .content()
        .contains("--initial-cluster=cp-3=https://[::1]:23801,peer0=https://127.0.36.1:23801\n");
  }

  /** The member is that of the manifest. Loopback has only one IPv6 address. */
  private void moveToIpv6(int member) throws IOException {
    replica.machine(member).host = "::1";
    String manifest = Files.readString(node.resolve("manifests/etcd.yaml"));
    write("manifests/etcd.yaml", manifest.replace("127.0.36." + member, "[::1]"));
    write("loopback", "https://[::1]:2379");
  }

  private void assertRefused(String why) throws Exception {
    List<String> before = files(".");
    assertThat(paste()).contains("Refused: " + why);
    assertThat(files(".")).isEqualTo(before);
  }

  private static ServerSocket listen(int member, int port) throws IOException {
    return new ServerSocket(port, 50, InetAddress.getByName("127.0.36." + member));
  }

  private String paste() throws Exception {
    String text = replica.watch().fileText().replace("/etc/kubernetes", node.toString());
    var shell = new ProcessBuilder("bash", "-c", text).directory(node.toFile());
    shell.environment().merge("PATH", node + "/bin", (old, first) -> first + ":" + old);
    Process run = shell.redirectErrorStream(true).start();
    try {
      assertThat(run.waitFor(1, TimeUnit.MINUTES)).isTrue();
      return run.inputReader().readAllAsString();
    } finally {
      run.destroyForcibly();
    }
  }

  private void manifest(int member, String flag, String mount, String host) throws IOException {
    write(
        "manifests/etcd.yaml",
        """
        spec:
          containers:
          - command:
            - etcd
            - --data-dir=%2$s
            - --initial-advertise-peer-urls=https://127.0.36.%1$s:%5$s
            - --initial-cluster=cp-%1$s=https://127.0.36.%1$s:%5$s
            - --name=cp-%1$s
            image: etcd:3.6.6-0
            volumeMounts:
            - mountPath: %3$s
              name: etcd-data
          volumes:
          - hostPath:
              path: %4$s
              type: DirectoryOrCreate
            name: etcd-data
        """
            .formatted(member, flag, mount, node.resolve(host), PEER_PORT));
  }

  private Path write(String name, String content) throws IOException {
    Files.createDirectories(node.resolve(name).getParent());
    return Files.writeString(node.resolve(name), content);
  }

  private List<String> files(String folder) throws IOException {
    Path root = node.resolve(folder);
    try (Stream<Path> all = Files.walk(root)) {
      return all.filter(Files::isRegularFile)
          .map(f -> root.relativize(f).toString())
          .sorted()
          .toList();
    }
  }
}
