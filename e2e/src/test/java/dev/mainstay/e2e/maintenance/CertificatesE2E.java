package dev.mainstay.e2e.maintenance;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.DrainGuard;
import dev.mainstay.e2e.Guide;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.HeldConnection;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Parallel;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.services.Events;
import dev.mainstay.e2e.support.NewConnections;
import dev.mainstay.e2e.support.SharedCluster;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows {@code docs/maintenance.md#certificates}, before and after the certificates have expired.
 */
@RequiresDocker
@Tag("whole")
class CertificatesE2E {
  private static final String NAME = "certificates";
  private static final String VALID = "CertificatesValid";
  private static final String RESTART = "Restart the control plane";
  private static final String UNCORDON = "Uncordon the renewed node";
  private static final Duration PAUSE = Duration.ofSeconds(2);

  /** Signs the API server's certificate again, as one of a year. kubeadm cannot date one back. */
  private static final String END_AT =
      """
      cd /etc/kubernetes/pki
      openssl x509 -in apiserver.crt -CA ca.crt -CAkey ca.key -out aged.crt \
        -not_before "$(date -ud "$END - 365 days" +%Y%m%d%H%M%SZ)" -not_after "$(date -ud "$END" +%Y%m%d%H%M%SZ)"
      mv aged.crt apiserver.crt
      """;

  private static final String WITHOUT_ADDRESS =
      """
      cd /etc/kubernetes/pki
      names=$(openssl x509 -in apiserver.crt -noout -ext subjectAltName | sed "1d; s/IP Address/IP/g; s/, IP:$VIP\\b//")
      openssl x509 -in apiserver.crt -CA ca.crt -CAkey ca.key -days 365 -out other.crt -extfile <(echo "subjectAltName=$names")
      mv other.crt apiserver.crt
      """;

  /** Long enough for each API server to load its certificate and for each replica to read it. */
  private static final String SHORT_LIFE =
      """
      cat >/tmp/short.yaml <<YAML
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      kubernetesVersion: $(kubeadm version -o short)
      encryptionAlgorithm: ECDSA-P256
      certificateValidityPeriod: 2m
      YAML
      kubeadm certs renew all --config /tmp/short.yaml
      """;

  private static Mainstay mainstay;
  private static KubeadmCluster cluster;
  private static Guide guide;

  @BeforeAll
  static void start() {
    SharedCluster.remove();
    cluster = Mainstay.threeNodes(NAME).start();
    mainstay = Mainstay.install(cluster);
    mainstay.applySamples();
    mainstay.awaitSettled(3, 1, LONG);
    new DrainGuard(mainstay).turnOn();
    guide = new Guide(cluster);
  }

  @AfterAll
  static void remove() {
    KubeadmCluster.remove(NAME);
  }

  @Test
  void certificateThatEndsInThreeDaysIsReportedAndRenewed() {
    // Given
    Instant began = Instant.now();
    LabNode node = cluster.node("cp-2");
    Instant end = began.plus(Duration.ofDays(3)).truncatedTo(ChronoUnit.SECONDS);
    String warning = "The API server's certificate on cp-2 expires at " + end;

    // When
    var _ = guide.run("END=" + end + "\n" + END_AT, node);

    // Then
    ControlPlaneEndpoint warned =
        mainstay.awaitEndpoint(
            VALID + " is False while Ready is True",
            LONG,
            e ->
                Conditions.status(e, VALID).equals("False")
                    && Conditions.status(e, "Ready").equals("True"));
    printTime("the condition warned", began);
    assertThat(Conditions.find(warned, VALID).orElseThrow().message())
        .contains(warning, "kubeadm certs renew all", "Not checked");
    assertThat(warned.getStatus().nodes()).anyMatch(n -> end.toString().equals(n.certNotAfter()));
    new Events(cluster, "ControlPlaneEndpoint", "main").await("CertificateExpiring", warning);
    awaitPages(warning, page -> page.contains(warning));

    // When
    run("Drain the node", node);
    renew(node);
    run(UNCORDON, node);

    // Then
    awaitHealthy();
  }

  @ParameterizedTest
  @ValueSource(strings = {"lacks virtual IP", "has expired"})
  void clientsAvoidOneBadCertificate(String flaw) throws IOException {
    // Given
    LabNode node = cluster.node("cp-3");
    var _ = guide.run("cp /etc/kubernetes/pki/apiserver.crt /root", node);
    List<HeldConnection> open = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      open.add(HeldConnection.open(mainstay.virtualIp(), Mainstay.PORT, LONG));
    }
    Instant began = Instant.now();

    // When
    var _ =
        guide.run(
            flaw.equals("has expired")
                ? "END=" + began.minusSeconds(60) + "\n" + END_AT
                : "VIP=" + mainstay.virtualIp() + "\n" + WITHOUT_ADDRESS,
            node);

    // Then
    Waiting.until(
        "the status counts the server as down",
        LONG,
        PAUSE,
        () -> {
          use(open);
          return "2/3".equals(mainstay.endpoint().getStatus().backends());
        });
    printTime("the status said so", began);
    Waiting.until(
        "the server is avoided",
        LONG,
        PAUSE,
        () -> {
          use(open);
          return !NewConnections.servers(mainstay).contains(node.name());
        });
    printTime("the server was avoided", began);
    new Events(cluster, "ControlPlaneEndpoint", "main")
        .await("CertificateRefused", "on cp-3 " + flaw);
    var _ =
        guide.run(
            "for i in $(seq 18); do kubectl --server=https://%s:%d get --raw /version; done"
                .formatted(mainstay.virtualIp(), Mainstay.PORT),
            cluster.node("cp-1"));
    use(open);
    open.forEach(HeldConnection::close);

    // When
    var _ = guide.run("mv /root/apiserver.crt /etc/kubernetes/pki", node);

    // Then
    NewConnections.awaitOnly(mainstay, cluster.nodes());
  }

  private static void use(List<HeldConnection> open) {
    assertThat(open).allSatisfy(connection -> connection.exchange("/version"));
  }

  @Test
  void mainstayRecoversByItselfAfterTheExpiry() {
    // Given
    List<String> containers = containers();
    Parallel.each(cluster.nodes(), node -> guide.run(SHORT_LIFE, node));
    Predicate<String> namesCause =
        page ->
            page.contains("CERTIFICATES HAVE EXPIRED")
                && cluster.nodes().stream()
                    .allMatch(
                        node ->
                            page.matches(
                                "(?s).*server's certificate on "
                                    + node.name()
                                    + "[^.]* expired at .*"));
    awaitPages("that all have expired", namesCause);
    assertThat(cluster.kubectl("get", "--raw", "/readyz").stderr()).contains("expired");
    // Open connections outlive their certificates, until a program restarts.
    Parallel.each(cluster.nodes(), node -> run(RESTART, node));
    awaitPages(
        "why the API is down",
        namesCause.and(
            page ->
                page.startsWith("OUTAGE: Certificates have expired.")
                    && page.contains("does NOT answer")));

    // When
    Instant began = Instant.now();
    cluster.nodes().forEach(CertificatesE2E::renew);
    cluster.nodes().forEach(node -> run(UNCORDON, node));

    // Then
    awaitHealthy();
    printTime("everything was healthy", began);
    assertThat(containers()).isEqualTo(containers);
  }

  @BeforeEach
  void awaitHealthy() {
    Instant since = Instant.now();
    awaitPages(
        "that all is well",
        page ->
            !page.contains("cannot reach the API")
                && !page.startsWith("OUTAGE")
                && page.contains("etcd main: Healthy")
                && !page.contains("EXPIRE"));
    var _ =
        mainstay.awaitEndpoint(
            "a new status has " + VALID,
            LONG,
            e ->
                Conditions.status(e, VALID).equals("True")
                    && e.getStatus().probe() != null
                    && Instant.parse(e.getStatus().probe().time()).isAfter(since));
    mainstay.awaitSettled(3, 1, LONG);
    new DrainGuard(mainstay).awaitIdle();
    cluster
        .kubectl("--server=https://" + mainstay.virtualIp() + ":" + Mainstay.PORT, "get", "nodes")
        .orThrow("request through the virtual IP");
  }

  private static void renew(LabNode node) {
    run("Renew the certificates", node);
    run(RESTART, node);
  }

  private static void run(String block, LabNode node) {
    System.out.println(guide.run(guide.block(block), node));
  }

  private static void awaitPages(String what, Predicate<String> says) {
    for (LabNode node : cluster.nodes()) {
      var _ =
          Waiting.untilSeen(
              "the page on " + node.name() + " says " + what,
              LONG,
              PAUSE,
              () -> mainstay.replicas().page(node, "/"),
              says);
    }
  }

  /** For each node, the ids of the running containers of the operator and the data plane. */
  private static List<String> containers() {
    String list =
        """
        crictl ps -o json | jq -er '.containers[]
          | select(.labels["io.kubernetes.pod.name"] | test("^mainstay-(operator|main-lb|main-vip)")) | .id' | sort
        """;
    return cluster.nodes().stream().map(node -> guide.run(list, node)).toList();
  }

  private static void printTime(String what, Instant since) {
    System.out.printf("%s after %d s%n", what, Duration.between(since, Instant.now()).toSeconds());
  }
}
