package dev.mainstay.operator.etcd.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.mainstay.operator.etcd.backup.BackupSamples;
import dev.mainstay.operator.protocol.restore.RestoreScript;
import dev.mainstay.operator.testing.LabPrograms;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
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
 * Pastes the whole file of cp-1 into bash. The node is a folder with the real script and kubectl,
 * and stand-ins for etcd's tools, and the members have loopback addresses.
 */
@EnabledOnOs(OS.LINUX)
class KubeadmRecoveryTest {
  private static final int PEER_PORT = 23801;

  private static final int CLIENT_PORT = 23791;
  private static final String SCRIPT = "lib/mainstay/etcd/restore";

  /** etcd has a quorum wherever its client port is open. */
  private static final String ETCDCTL =
      """
      #!/bin/bash
      member() { printf 'ID : %s\\nName : cp-%s\\nPeerURL : %s\\nIsLearner : false\\n' $1 $1 "$2"; }
      case "$*" in
        *--help) echo --bump-revision ;;
        'snapshot restore'*) mkdir -p "$6/member/snap" && touch "$6"/member/{new,snap/db} && exit "$(cat exit-code)" ;;
        *'member add'*) url=${!#}; member 3 "${url#*=}" >added ;;
        *'-w fields') echo '"ClusterID" : 7'; member 1 https://127.0.36.1:23801; [ ! -e added ] || cat added ;;
      esac
      """;

  /** The kubelet starts both pods. No real process can have their ID. */
  private static final String SYSTEMCTL =
      """
      #!/bin/bash
      [ "$1" = start ] || exit 0
      mkdir -p proc/99999999/fd
      { echo pods; grep -h -e ' - --' manifests/* mainstay-stopped/*.yaml; } | sed 's/^ *- //' | tr '\\n' '\\0' >proc/99999999/cmdline
      for db in $(find "$PWD" -path '*/member/snap/db'); do ln -s "$db" proc/99999999/fd/$((++fd)); done
      """;

  /** Stands for the status page and the API server. */
  private static final String CURL =
      """
      #!/bin/sh
      case "$*" in *:9430/restore) cp ../page download ;; *) echo 200 ;; esac
      """;

  @TempDir Path node;
  private final Replica replica = new Replica(3);

  @BeforeEach
  void nodeWithoutQuorum() throws IOException {
    for (Replica.Machine machine : replica.machines) {
      machine.host = "127.0.36." + machine.id;
      machine.peerPort = PEER_PORT;
    }
    for (String tool : List.of("sync", "sleep")) {
      write("bin/" + tool, "#!/bin/sh\n");
    }
    for (String file : List.of("ca.crt", "healthcheck-client.crt", "healthcheck-client.key")) {
      write("pki/etcd/" + file, "");
    }
    write("bin/curl", CURL);
    write("bin/systemctl", SYSTEMCTL);
    Files.createSymbolicLink(node.resolve("bin/kubectl"), LabPrograms.path("kubectl"));
    write("lib/mainstay/etcd/bin/etcdctl", ETCDCTL);
    write(SCRIPT, RestoreScript.text());
    write("exit-code", "0");
    write(
        "manifests/kube-apiserver.yaml",
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: kube-apiserver}
        spec:
          containers:
          - name: kube-apiserver
            args:
            - --advertise-address=127.0.36.1
            - --secure-port=16443
        """);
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
    assertThat(files(data)).anyMatch(f -> f.matches("member\\.before-\\w+/snap/db"));
    assertThat(files("manifests")).containsExactly("etcd.yaml", "kube-apiserver.yaml");
  }

  /**
   * Neither port ever sends anything. The second is that of a kubelet whose etcd is in back-off.
   */
  @ParameterizedTest
  @ValueSource(ints = {PEER_PORT, 10250})
  void nothingChangesWhileAnotherNodeAnswers(int port) throws Exception {
    try (var _ = listen(3, port)) {
      assertRefused("still answers: cp-3 at 127.0.36.3:" + port);
    }
  }

  @Test
  void nothingChangesWhileEtcdHasAQuorum() throws Exception {
    try (var _ = listen(1, CLIENT_PORT)) {
      assertRefused("etcd has a quorum here");
    }
  }

  @Test
  void nothingChangesOnANodeOfAnotherCluster() throws Exception {
    // Given
    manifest(9, "/var/lib/etcd", "/var/lib/etcd", "disk");

    // When, Then
    assertRefused("is not among the members");
  }

  @Test
  void dataStaysIfTheRestoreFails() throws Exception {
    // Given
    write("exit-code", "1");

    // When, Then
    assertThat(paste()).contains("etcdctl failed", "The data is unchanged");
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
            "    - --initial-cluster=cp-1=https://127.0.36.1:23801,cp-3=https://127.0.36.3:23801\n"
                + "    - --initial-cluster-state=existing\n");
  }

  @Test
  void quorumIsNoticedOnTheLoopbackOfIpv6() throws Exception {
    // Given
    var loopback = InetAddress.ofLiteral("::1");
    assumeTrue(NetworkInterface.getByInetAddress(loopback) != null, "no IPv6");
    moveToIpv6(1);

    // When, Then
    try (var _ = new ServerSocket(CLIENT_PORT, 50, loopback)) {
      assertRefused("etcd has a quorum here");
    }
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
        .contains("--initial-cluster=cp-1=https://127.0.36.1:23801,cp-3=https://[::1]:23801\n");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void pageReplacesAScriptThatOthersCanChangeIfItsChecksumFits(boolean fits) throws Exception {
    // Given
    Files.setPosixFilePermissions(
        node.resolve("lib/mainstay"), PosixFilePermissions.fromString("rwxrwx---"));
    write("mainstay/bin/etcdctl", ETCDCTL);
    write("page", RestoreScript.text() + (fits ? "" : "# changed"));

    // When
    String said = paste();

    // Then
    assertThat(Files.exists(node.resolve("mainstay/restore"))).as(said).isEqualTo(fits);
    assertThat(Files.exists(node.resolve("disk/member/new"))).as(said).isEqualTo(fits);
  }

  @Test
  void scriptFindsTheNewestBackupInTheOperatorsText() throws Exception {
    // Given
    replica.backups = BackupSamples.status("cp-2", Instant.parse("2020-01-01T00:00:00Z"));
    write("recovery.txt", file().replace("etcd-2020-01-01T00:00:00Z", "etcd-20200101T000000Z"));

    // When
    String said = run("RECOVERY_FILE=recovery.txt bash " + SCRIPT + " plan");

    // Then
    assertThat(said).containsPattern("There is a newer backup: etcd-\\S+ on cp-2");
  }

  /** The member is that of the manifest. Loopback has only one IPv6 address. */
  private void moveToIpv6(int member) throws IOException {
    replica.machine(member).host = "::1";
    String manifest = Files.readString(node.resolve("manifests/etcd.yaml"));
    write("manifests/etcd.yaml", manifest.replace("127.0.36." + member, "[::1]"));
  }

  private void assertRefused(String why) throws Exception {
    List<String> before = files(".");
    assertThat(paste()).contains(why);
    assertThat(files(".")).isEqualTo(before);
  }

  private static ServerSocket listen(int member, int port) throws IOException {
    return new ServerSocket(port, 50, InetAddress.getByName("127.0.36." + member));
  }

  private String paste() throws Exception {
    return run(file());
  }

  private String file() {
    return replica
        .watch()
        .fileText()
        .replace("/etc/kubernetes", node.toString())
        .replace("/var/lib/mainstay", node + "/lib/mainstay")
        .replace("-user root", "-user $(id -u)");
  }

  private String run(String text) throws Exception {
    var shell = new ProcessBuilder("bash", "-c", text).directory(node.toFile());
    shell.environment().merge("PATH", node + "/bin", (old, first) -> first + ":" + old);
    shell.environment().put("KUBERNETES_DIR", node.toString());
    shell.environment().put("PROC_DIR", node + "/proc");
    shell.environment().put("RECOVERY_FILE", node + "/none");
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
        apiVersion: v1
        kind: Pod
        metadata: {name: etcd}
        spec:
          containers:
          - command:
            - etcd
            - --advertise-client-urls=https://127.0.36.%1$s:%6$s
            - --data-dir=%2$s
            - --initial-advertise-peer-urls=https://127.0.36.%1$s:%5$s
            - --initial-cluster=cp-%1$s=https://127.0.36.%1$s:%5$s
            - --name=cp-%1$s
            image: etcd:3.6.6-0
            name: etcd
            volumeMounts:
            - mountPath: %3$s
              name: etcd-data
          volumes:
          - hostPath:
              path: %4$s
              type: DirectoryOrCreate
            name: etcd-data
        """
            .formatted(member, flag, mount, node.resolve(host), PEER_PORT, CLIENT_PORT));
  }

  private void write(String name, String content) throws IOException {
    var mode = PosixFilePermissions.fromString("rwx------");
    Files.createDirectories(
        node.resolve(name).getParent(), PosixFilePermissions.asFileAttribute(mode));
    Files.setPosixFilePermissions(Files.writeString(node.resolve(name), content), mode);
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
