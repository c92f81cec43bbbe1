package dev.mainstay.operator.backup.offsite;

import static dev.mainstay.operator.protocol.backup.BackupFailure.Cause.OFFSITE_FAILED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.mainstay.operator.backup.BackupException;
import dev.mainstay.operator.backup.offsite.ObjectName.Kind;
import dev.mainstay.operator.protocol.backup.SendResult;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.s3.S3Client;

/** The sender with a real S3 server. */
@Timeout(180)
@Tag("daemons")
@Execution(ExecutionMode.CONCURRENT)
class SenderTest {
  private final Instant now = Instant.now();

  @TempDir Path folder;
  private NodeFixture node;
  private Versitygw server;
  private Path objects;

  @BeforeEach
  void startServer() throws IOException {
    node = new NodeFixture(folder.resolve("node"));
    use(Versitygw.start(folder.resolve("plain")));
  }

  @AfterEach
  void stopServer() {
    if (server != null) {
      server.close();
    }
  }

  @Test
  void ageOpensEveryObjectThatWasSentWithTls() throws Exception {
    // Given
    useTls("127.0.0.1");
    node.secret("ca.crt", Files.readString(folder.resolve("tls/tls.crt")));
    node.secret("recipients", node.newKey("key"));
    var backup = node.sealNewBackup(now, 100_000);

    // When
    var result = node.send();

    // Then
    assertStored(result, backup);
    var unpacked = new ArrayList<String>();
    for (var object : NodeFixture.files(objects)) {
      unpacked.addAll(NodeFixture.files(node.unpack(objects.resolve(object), "key")));
    }
    assertThat(unpacked).contains(backup + ".db", "restore", "pki/ca.key");
  }

  @ParameterizedTest
  @CsvSource({"[::1]", "[0:0::0001]"})
  void storeMayHaveAnIpv6Address(String host) throws Exception {
    // Given
    assumeTrue(NetworkInterface.getByInetAddress(InetAddress.ofLiteral("::1")) != null, "no IPv6");
    useTls("::1");
    node.secret("endpoint", server.endpoint.replace("[::1]", host));
    node.secret("ca.crt", Files.readString(folder.resolve("tls/tls.crt")));
    var backup = node.sealNewBackup(now, 100);

    // When, Then
    assertStored(node.send(), backup);
  }

  @Test
  void certificateOfAnotherCaIsRefused() throws Exception {
    // Given
    useTls("127.0.0.1");
    node.secret("ca.crt", Files.readString(Versitygw.newCertificate(folder.resolve("other"))));
    node.sealNewBackup(now, 100);

    // When, Then
    assertThat(failure(node.send())).contains("TLS has failed", "ca.crt");
  }

  @Test
  void largeBackupIsSentInParts() throws Exception {
    // Given
    var backup = node.sealNewBackup(now, 2 * Bucket.PART_BYTES + 1);

    // When
    var result = node.send();

    // Then
    assertStored(result, backup);
    var file = backup + ".tar.age";
    assertThat(Files.mismatch(objects.resolve(file), node.outbox.resolve(file))).isEqualTo(-1);
    try (var s3 = client()) {
      assertThat(s3.headObject(head -> head.bucket("backups").key("a b/c/main/" + file)).eTag())
          .contains("-3");
    }
  }

  @Test
  void toolsAndKeysAreSentOnlyWhenTheyDifferFromTheNewest() throws Exception {
    // Given
    var versions = List.of("first", "first", "second", "first");

    // When
    for (int i = 0; i < versions.size(); i++) {
      NodeFixture.write(node.kubernetes.resolve("pki/sa.key"), versions.get(i));
      var backup = node.sealNewBackup(now.minusSeconds(100 - i), 100);
      assertStored(node.send(), backup);
    }

    // Then
    assertThat(NodeFixture.files(objects))
        .map(name -> name.substring(0, name.indexOf('-')))
        .containsExactly("etcd", "etcd", "etcd", "etcd", "keys", "keys", "keys", "tools");
  }

  @Test
  void onlyExpiredBackupsOfTheTopologyAreDeletedEvenIfTheClockIsAhead() throws Exception {
    // Given
    var expired = oldBackup(31);
    var others =
        List.of(oldBackup(20), "notes.txt", "etcd-20200230T000000Z-a.tar.age", "sub/" + expired);
    for (int days = 31; days > 0; days--) {
      NodeFixture.write(objects.resolve(oldBackup(days)), "old");
    }
    for (var name : others) {
      NodeFixture.write(objects.resolve(name), "old");
    }
    var otherTopology = objects.resolveSibling("main2").resolve(expired);
    NodeFixture.write(otherTopology, "old");
    var backup = node.sealNewBackup(now, 100);

    // When
    var result = sendAt(now.plus(Duration.ofDays(365)));

    // Then
    assertStored(result, backup);
    assertThat(NodeFixture.files(objects)).containsAll(others).doesNotContain(expired);
    assertThat(otherTopology).exists();
  }

  @Test
  void firstBackupAfterALongPauseDeletesNoDailyCopy() throws Exception {
    // Given
    var old = List.of(oldBackup(42), oldBackup(41), oldBackup(40));
    for (var name : old) {
      NodeFixture.write(objects.resolve(name), "old");
    }
    var backup = node.sealNewBackup(now, 100);

    // When
    assertStored(node.send(), backup);

    // Then
    assertThat(NodeFixture.files(objects)).containsAll(old);
  }

  /** A restore changes only etcd's id, and kubeadm init at the same address only the CA. */
  @ParameterizedTest
  @CsvSource({"bbbbbbbbbbbbbbbb, first CA", "aaaaaaaaaaaaaaaa, second CA"})
  void secondClusterReplacesNothingOfTheFirst(String id, String ca) throws Exception {
    // Given
    var day = now.minus(Duration.ofDays(3)).truncatedTo(ChronoUnit.DAYS);
    node.belongsTo("a".repeat(16), "first CA");
    var first = node.sealNewBackup(day, 100);
    assertStored(node.send(), first);
    var before = NodeFixture.files(objects);
    node.belongsTo(id, ca);

    // When
    var second = node.sealNewBackup(day.plusSeconds(60), 100);
    assertStored(node.send(), second);

    // Then
    assertThat(NodeFixture.files(objects)).containsAll(before).hasSize(6);
  }

  @Test
  void proxyCarriesTheConnection() throws Exception {
    // Given
    useTls("127.0.0.1");
    node.secret("ca.crt", Files.readString(folder.resolve("tls/tls.crt")));
    var store = URI.create(server.endpoint);
    try (var proxy = new TunnelProxy(store.getPort())) {
      node.secret("proxy", proxy.url());
      var backup = node.sealNewBackup(now, 100_000);

      // When
      assertStored(node.send(), backup);

      // Then
      assertThat(proxy.requests).containsOnly("CONNECT " + store.getAuthority() + " HTTP/1.1");
    }
  }

  @ParameterizedTest
  @CsvSource({"23, 2", "25, 1"})
  void ownUnfinishedUploadsAreAbortedAfterADay(int hours, int remaining) throws Exception {
    try (var s3 = client()) {
      // Given
      for (var name : List.of(oldBackup(2), "notes.txt")) {
        s3.createMultipartUpload(create -> create.bucket("backups").key("a b/c/main/" + name));
      }
      var backup = node.sealNewBackup(now, 100);

      // When
      var result = sendAt(now.plus(Duration.ofHours(hours)));

      // Then
      assertStored(result, backup);
      assertThat(s3.listMultipartUploads(list -> list.bucket("backups")).uploads())
          .hasSize(remaining);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "secretKey, wrong-secret-key, 403, Check accessKey and secretKey",
    "accessKey, replaced, 40, current accessKey and secretKey",
    "bucket, missing, 404, The bucket does not exist",
    "region, eu-west-9, 400, the key region"
  })
  void wrongSettingIsNamed(String key, String value, String status, String remedy)
      throws Exception {
    // Given
    node.secret(key, value);
    node.sealNewBackup(now, 2 << 20);

    // When, Then
    assertThat(failure(node.send()))
        .contains(server.endpoint, "answers " + status, remedy)
        .doesNotContain("secret-key", NodeFixture.ACCESS_KEY);
  }

  @Test
  void endpointWithTheBucketInItGetsNoCopy() throws Exception {
    // Given
    node.secret("endpoint", server.endpoint + "/backups");
    node.sealNewBackup(now, 100);

    // When, Then
    assertThat(failure(node.send())).contains("without the bucket's name");
    assertThat(NodeFixture.files(server.data)).isEmpty();
  }

  private void useTls(String address) throws Exception {
    server.close();
    use(Versitygw.startWithTls(folder.resolve("tls"), IpAddress.of(address)));
  }

  private void use(Versitygw started) throws IOException {
    server = started;
    objects = Files.createDirectory(server.data.resolve("backups")).resolve("a b/c/main");
    node.useStore(server.endpoint + "/", "backups");
    node.secret("prefix", "/a b/c/\n");
  }

  private S3Client client() throws BackupException {
    return StoreClient.create(StoreSettings.read(node.store), Timeouts.DEFAULT);
  }

  private SendResult sendAt(Instant time) {
    return Sender.send(
        NodeFixture.ORDER, node.outbox, node.store, Clock.fixed(time, ZoneOffset.UTC));
  }

  private String oldBackup(int days) {
    return new ObjectName(Kind.BACKUP, now.minus(Duration.ofDays(days)), "cp-2", "", "").file();
  }

  static void assertStored(SendResult result, String backup) {
    assertThat(result.failure()).isNull();
    assertThat(result.backup()).isEqualTo(backup);
  }

  static String failure(SendResult result) {
    assertThat(result.backup()).isNull();
    assertThat(result.failure().cause()).isEqualTo(OFFSITE_FAILED);
    return result.failure().message();
  }
}
