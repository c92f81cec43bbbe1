package dev.mainstay.operator.backup.offsite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.backup.offsite.ObjectName.Kind;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.testing.LabPrograms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The commands of docs/recovery.md, with a real S3 server behind a private CA. */
@Tag("daemons")
@Execution(ExecutionMode.CONCURRENT)
class FetchGuideTest {
  private static final String NEWEST = "Prepare new machines: on the first one";
  private static final String CHOSEN = "Fetch a chosen backup";
  private static final String PREFIX = "a b/r&d";
  private static final String ID = "a".repeat(16);

  private final Instant now = Instant.now();
  private final Map<String, String> variables = new HashMap<>();

  @TempDir Path folder;
  private NodeFixture node;
  private Versitygw server;
  private Path objects;
  private Path kubernetes;
  private Path backups;

  @BeforeEach
  void startServer() throws Exception {
    node = new NodeFixture(folder);
    server = Versitygw.startWithTls(folder.resolve("s3"), IpAddress.of("127.0.0.1"));
    objects = Files.createDirectory(server.data.resolve("backups")).resolve(PREFIX + "/main");
    kubernetes = folder.resolve("new/kubernetes");
    backups = folder.resolve("new/backups");
    node.useStore(server.endpoint, "backups");
    node.secret("prefix", PREFIX);
    node.secret("ca.crt", Files.readString(folder.resolve("s3/tls.crt")));
    node.secret("recipients", node.newKey("key.txt"));
    Files.copy(Path.of("../../support/fetch-backup.sh"), folder.resolve("fetch-backup.sh"));
    variables.put("PATH", LabPrograms.path("age").getParent() + ":" + System.getenv("PATH"));
    variables.put("ENDPOINT", server.endpoint);
    variables.put("BUCKET", "backups");
    variables.put("ACCESS_KEY", NodeFixture.ACCESS_KEY);
    variables.put("SECRET_KEY", NodeFixture.SECRET_KEY);
    variables.put("PREFIX", "/" + PREFIX + "/");
    variables.put("CA_FILE", "s3/tls.crt");
    variables.put("KUBERNETES_DIR", kubernetes.toString());
    variables.put("BACKUP_DIR", backups.toString());
  }

  @AfterEach
  void stopServer() {
    if (server != null) {
      server.close();
    }
  }

  @Test
  void findsTheNewestAmongTenThousandAndNoneFromTheFuture() throws Exception {
    // Given
    var newest = sendHoursAgo(0);
    var future = sendHoursAgo(-48);
    for (int i = 1; i <= 10_000; i++) {
      var name = new ObjectName(Kind.BACKUP, now.minusSeconds(900L * i), "cp-2", "", "");
      Files.createFile(objects.resolve(name.file()));
    }

    // When
    var output = run(NEWEST, 0);

    // Then
    assertThat(output).contains("restore now " + newest, future);
    assertThat(NodeFixture.files(backups))
        .containsExactly("bin/etcd", "cluster.info", newest + ".db", newest + ".info", "restore");
    assertThat(NodeFixture.files(kubernetes)).contains("pki/ca.key", "enc/config.yaml");
  }

  @Test
  void personChoosesAmongClustersAndGetsTheKeysOfThatBackup() throws Exception {
    // Given
    var withoutId = sendHoursAgo(9);
    node.belongsTo(ID, "production");
    var chosen = sendHoursAgo(8);
    NodeFixture.write(node.kubernetes.resolve("pki/sa.key"), "rotated");
    var production = sendHoursAgo(7);
    node.belongsTo(ID, "reinstalled");
    var empty = sendHoursAgo(1);

    // When, Then
    assertThat(run(NEWEST, 1)).contains(withoutId, production, empty).doesNotContain(chosen);
    assertThat(kubernetes).doesNotExist();
    assertThat(run("List the backups", 0)).contains(withoutId, chosen, production, empty);
    variables.put("NAME", chosen);
    assertThat(run(CHOSEN, 0)).contains("restore now " + chosen);
    assertThat(kubernetes.resolve("pki/ca.crt")).hasContent("production");
    assertThat(kubernetes.resolve("pki/sa.key")).hasContent("sa.key");
  }

  @Test
  void keysOfAnotherClusterWithoutAnIdAreNotTaken() throws Exception {
    // Given
    node.belongsTo("", "production");
    variables.put("NAME", sendHoursAgo(1));
    node.belongsTo("", "other");
    var other = node.sealNewBackup(now.minus(Duration.ofMinutes(59)), 100);
    SenderTest.assertStored(node.send(), other);

    // When
    run(CHOSEN, 0);

    // Then
    assertThat(kubernetes.resolve("pki/ca.crt")).hasContent("production");
  }

  @Test
  void nodeOfAClusterKeepsItsKeysAndTools() throws Exception {
    // Given
    var backup = sendHoursAgo(1);
    NodeFixture.write(kubernetes.resolve("kubelet.conf"), "");
    NodeFixture.write(backups.resolve("restore"), "newer");

    // When
    var output = run(NEWEST, 0);

    // Then
    var file = backups.resolve("fetched/" + backup + ".db");
    assertThat(output).contains("restore now " + file);
    assertThat(file).exists();
    assertThat(backups.resolve("restore")).hasContent("newer");
    assertThat(NodeFixture.files(kubernetes)).containsExactly("kubelet.conf");
  }

  @Test
  void mistakesAreNamedAndLeaveNoFile() throws Exception {
    // Given
    var backup = sendHoursAgo(1);
    variables.put("NAME", backup);
    node.newKey("other.txt");

    // When, Then
    assertThat(failureWith("CA_FILE", "")).contains("CA_FILE");
    assertThat(failureWith("SECRET_KEY", "wr\"ong")).contains("SignatureDoesNotMatch");
    assertThat(failureWith("PREFIX", "typo")).contains("no backup below typo/main/");
    assertThat(failureWith("NAME", "etcd-2")).contains("no backup etcd-2");
    assertThat(failureWith("KEY_FILE", "other.txt")).contains("cannot open", "other.txt");
    var object = objects.resolve(backup + ".tar.age");
    Files.write(object, Arrays.copyOf(Files.readAllBytes(object), 80_000));
    assertThat(run(CHOSEN, 1)).contains("cannot open");
    assertThat(folder.resolve("new")).doesNotExist();
  }

  private String sendHoursAgo(int hours) throws Exception {
    var backup = node.sealNewBackup(now.minus(Duration.ofHours(hours)), 100_000);
    SenderTest.assertStored(node.send(), backup);
    return backup;
  }

  private String failureWith(String variable, String value) throws Exception {
    var before = variables.getOrDefault(variable, "");
    variables.put(variable, value);
    var output = run(CHOSEN, 1);
    variables.put(variable, before);
    return output;
  }

  private String run(String block, int status) throws Exception {
    var page = Files.readString(Path.of("../../docs/recovery.md"));
    int start = page.indexOf("\n# " + block + "\n");
    var log = folder.resolve("output");
    var shell =
        new ProcessBuilder("bash", "-ec", page.substring(start, page.indexOf("```", start)))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    shell.environment().clear();
    shell.environment().putAll(variables);
    var process = shell.start();
    try {
      assertThat(process.waitFor(3, TimeUnit.MINUTES)).as("%s has ended", block).isTrue();
    } finally {
      process.destroyForcibly();
    }
    var output = Files.readString(log);
    assertThat(process.exitValue()).as(output).isEqualTo(status);
    return output;
  }
}
