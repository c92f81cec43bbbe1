package dev.mainstay.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Leases;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.Manual;
import dev.mainstay.e2e.NodeRotation;
import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.Parallel;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import dev.mainstay.e2e.support.StopAfterFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the cloud-init files of docs/new-cluster.md#with-cloud-init on new machines, which get their
 * pod network last. Each test builds on the ones before it.
 */
@RequiresDocker
@Tag("whole")
@ExtendWith(StopAfterFailure.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UnattendedE2E {
  private static final String NAME = "unattended";
  private static final Duration LONG = Duration.ofMinutes(8);
  private static final String CNI = "/etc/cni/net.d";
  private static final String HIDDEN_CNI = "/root/net.d";

  private static final String TOKEN = "manual.0123456789abcdef";
  private static final String KEY = "ab".repeat(32);

  private static KubeadmCluster cluster;
  private static Mainstay mainstay;
  private static String firstFile;
  private static String joinFile;

  @BeforeAll
  static void startMachines(@TempDir Path folder) throws Exception {
    SharedCluster.remove();
    cluster =
        KubeadmCluster.named(NAME).workers(1).images(Mainstay.IMAGES).withoutKubernetes().start();
    firstFile = commands("The first control-plane node");
    joinFile = commands("A node that joins");
    Process make =
        new ProcessBuilder(
                "make",
                "-C",
                Checkout.root().toString(),
                "manifest",
                "IMAGE=" + Mainstay.IMAGE,
                "VIRTUAL_IP=" + cluster.virtualIp(0),
                "DIRECTORY=" + folder)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile())
            .start();
    assertThat(make.waitFor(1, TimeUnit.MINUTES)).isTrue();
    assertThat(make.exitValue()).as(Files.readString(folder.resolve("log"))).isZero();
    for (String file : List.of("mainstay-operator.yaml", "mainstay-resources.yaml")) {
      cluster.copy(cluster.nodes().getFirst(), folder.resolve(file), "/root");
    }
    cluster.nodes().forEach(UnattendedE2E::hidePodNetwork);
  }

  @AfterAll
  static void remove() {
    KubeadmCluster.remove(NAME);
  }

  @Test
  @Order(1)
  void clusterWithoutPodNetworkHasTheAddressAndABackup() {
    // When
    String worker = joinFile.replaceAll("(?m)^.* --control-plane .*\n", "");
    Parallel.run(
        () -> {
          run(cluster.nodes().getFirst(), firstFile);
          cluster.controlPlaneNodes().stream().skip(1).forEach(node -> run(node, joinFile));
        },
        () -> run(cluster.nodes().getLast(), worker));

    // Then
    mainstay = Mainstay.installed(cluster);
    mainstay.awaitSettled(3, 1, LONG);
    mainstay.awaitEtcd("there is a backup", LONG, status -> status.at("/backup/last").has("node"));
    assertThat(readiness()).containsExactly("False", "False", "False", "False");
    assertThat(tokenExpiries())
        .isNotEmpty()
        .allMatch(Instant.now().plus(Duration.ofHours(2))::isAfter);
    run(
        cluster.nodes().getFirst(),
        "export KUBECONFIG=/etc/kubernetes/admin.conf\n" + clusterApiCheck());
  }

  @Test
  @Order(2)
  void addressFailsOverWithoutPodNetwork() {
    // When
    LabNode holder = mainstay.holder();
    List<LabNode> others = cluster.others(holder).stream().filter(LabNode::controlPlane).toList();
    cluster.faults().killNode(holder);

    // Then
    Waiting.until(
        "another node has the address",
        LONG,
        Duration.ofSeconds(1),
        () -> mainstay.kernelHolders(others).size() == 1);
    var _ = Leases.awaitRenewal(cluster, cluster.nodes().getLast(), Instant.now());
    cluster.faults().startNode(holder);
    mainstay.awaitSettled(3, 1, LONG);
    assertThat(mainstay.kernelHolders(cluster.controlPlaneNodes())).hasSize(1);
    assertThat(readiness()).hasSize(4).doesNotContain("True");
  }

  @Test
  @Order(3)
  void firstNodeIsReplacedOnceThePodNetworkIsThere() {
    // Given
    cluster.nodes().forEach(node -> run(node, "cp " + HIDDEN_CNI + "/* " + CNI));
    Parallel.each(cluster.nodes(), cluster::awaitReady);
    LabNode first = cluster.nodes().getFirst();
    LabNode fresh = cluster.addNextMachine(Mainstay.IMAGES);
    String server = "https://" + mainstay.virtualIp() + ":" + Mainstay.PORT;

    // When the new machine gets the wrong file, then
    assertThat(attempt(fresh, firstFile).stderr()).contains("belongs to a cluster already");
    assertThat(mainstay.kernelHolders(List.of(fresh))).isEmpty();

    // When
    OutageReport seen;
    try (OutageProbe probe =
        OutageProbe.to(mainstay.virtualIp(), Mainstay.PORT).every(Duration.ofMillis(100)).start()) {
      run(fresh, joinFile);
      cluster.awaitReady(fresh);
      var _ =
          new NodeRotation(cluster, Mainstay.IMAGES, server, _ -> {}, mainstay::takesPart)
              .replace(List.of(first));
      mainstay.awaitSettled(3, 1, LONG);
      seen = probe.stop();
    }

    // Then
    System.out.println("first node replaced: " + seen.summary());
    assertThat(seen.failed()).as(seen.summary()).isLessThan(seen.requests() / 10);
    assertThat(mainstay.takesPart(fresh)).isTrue();
    assertThat(mainstay.kernelHolders(cluster.controlPlaneNodes())).hasSize(1);
  }

  /** The lab writes the file again at each boot and join. */
  private static void hidePodNetwork(LabNode node) {
    run(
        node,
        "sed -i 's#%1$s#%2$s#' /usr/local/sbin/lab-network && rm -f %1$s/* && lab-network"
            .formatted(CNI, HIDDEN_CNI));
  }

  private static List<Instant> tokenExpiries() {
    String template = "go-template={{range .items}}{{.data.expiration | base64decode}} {{end}}";
    String type = "--field-selector=type=bootstrap.kubernetes.io/token";
    return Stream.of(
            cluster
                .kubectl("-n", "kube-system", "get", "secrets", type, "-o", template)
                .orThrow("kubectl get")
                .strip()
                .split(" ", -1))
        .map(Instant::parse)
        .toList();
  }

  private static String clusterApiCheck() {
    return Manual.block("Check that Mainstay has the address").text();
  }

  private static List<String> readiness() {
    String path = "jsonpath={.items[*].status.conditions[?(@.type==\"Ready\")].status}";
    return List.of(
        cluster.kubectl("get", "nodes", "-o", path).orThrow("kubectl get").strip().split(" ", -1));
  }

  /** The script that cloud-init makes of the file with this comment. */
  private static String commands(String comment) throws IOException {
    return new YAMLMapper()
        .readTree(Manual.block(comment).text())
        .at("/runcmd/0")
        .asText()
        .replace("172.30.0.100", cluster.virtualIp(0))
        .replace("MANIFESTS", "/root")
        .replace("TOKEN", TOKEN)
        .replace("CERTIFICATE_KEY", KEY);
  }

  private static void run(LabNode node, String script) {
    ExecResult result = attempt(node, script);
    result.orThrow("the commands on " + node.name());
    // cloud-init copies all output to the console.
    assertThat(result.stdout() + result.stderr())
        .doesNotContain(KEY)
        .doesNotContainPattern("\\b[a-z0-9]{6}\\.[a-z0-9]{16}\\b");
  }

  private static ExecResult attempt(LabNode node, String script) {
    return cluster.exec(node, LONG, "sh", "-c", script);
  }
}
