package dev.mainstay.e2e.services;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Helm;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The policy of {@code serviceGuard.enabled} in a real API server. No operator runs. */
@RequiresDocker
@Tag("whole")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ServiceGuardE2E {
  private static final String NAME = "service-guard";
  private static final String POLICY = "mainstay-service-guard";
  private static final String VIRTUAL_IP = "192.0.2.100";
  private static final String NO_OPERATOR = "operator.nodeSelector.no-such=node";

  private static KubeadmCluster cluster;
  private static final String ONLY_VIRTUAL_IPS = "serviceGuard.nodeAddresses=false";
  private static Helm helm;

  @BeforeAll
  static void start() {
    SharedCluster.remove();
    cluster = KubeadmCluster.named(NAME).controlPlaneNodes(1).start();
    helm = new Helm(cluster, Mainstay.NAMESPACE);
    cluster.apply(service("old", VIRTUAL_IP, "22 6443"));
  }

  @AfterAll
  static void remove() {
    KubeadmCluster.remove(NAME);
  }

  @Test
  @Order(1)
  void policyWaitsForItsCrdAndAnEndpoint() {
    // When, then
    var _ = helm.upgrade(false, NO_OPERATOR, ONLY_VIRTUAL_IPS, "crds.enabled=false");
    Waiting.sleep(Duration.ofSeconds(3)); // the API server loads policies once a second
    assertAnswer(dryRun("new", VIRTUAL_IP, "6443"), null);

    // When, then
    var _ = helm.upgrade(false, NO_OPERATOR, ONLY_VIRTUAL_IPS);
    cluster.kubectl("wait", "crd", "--all", "--for=condition=Established").orThrow("wait");
    assertAnswer(dryRun("new", VIRTUAL_IP, "6443"), null);

    // When, then
    createEndpoints();
  }

  /** The Service "old" had the virtual IP with the ports 22 and 6443 before the policy came. */
  @ParameterizedTest
  @Order(2)
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          SERVICE, EXTERNAL_IPS,              PORTS,       REFUSAL
          new,     192.0.2.1 192.0.2.100,     80 6443,     default/new cannot have port 6443 with 192.0.2.100
          new,     192.0.2.100,               10250,       port 10250
          new,     192.0.2.100,               80 443 8443,
          new,     192.0.2.100,               6443/UDP,
          new,     192.0.2.10 2001:db8::1000, 6443,
          new,     192.0.2.101,               8443,        ControlPlaneEndpoint second
          new,     192.0.2.102,               7443,        ControlPlaneEndpoint second
          new,     192.000.02.100,            6443,        port 6443
          new,     192.000.02.010,            6443,
          new,     ::ffff:192.0.2.100,        6443,        port 6443
          new,     0:0:0:0:0:FFFF:C000:0264,  6443,        port 6443
          new,     2001:db8::100,             6443,        port 6443
          new,     2001:0DB8:0:0:0:0:0:00100, 6443,        port 6443
          new,     2001:db8::0.0.1.0,         6443,        port 6443
          old,     192.0.2.100,               22 6443,
          old,     192.0.2.100,               22 443,
          old,     192.0.2.1,                 22 6443,
          old,     192.0.2.100,               22 2379,     port 2379
          old,     192.0.2.100 2001:db8::100, 22 6443,     port 22
          """)
  void onlyANewClaimOnAPortOfTheControlPlaneIsRefused(
      String name, String addresses, String ports, @Nullable String refusal) {
    assertAnswer(dryRun(name, addresses, ports), refusal);
  }

  /** The API server would admit a Service for which the policy exceeds its cost limit. */
  @ParameterizedTest
  @Order(3)
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          ADDRESSES, LAST,        PORTS, LAST, REFUSAL
          256,       192.0.2.100, 1024,  6443, port 6443
          257,       192.0.2.100, 1,     6443, at most 256 addresses
          257,       192.0.2.100, 1,     80,
          1,         192.0.2.100, 1025,  6443, at most 1024 ports
          1,         192.0.2.1,   1025,  6443,
          257,       192.0.2.100, 1025,  6443, too large
          """)
  void longListsHideNothing(
      int addresses, String lastAddress, int ports, int lastPort, @Nullable String refusal) {
    // Given
    String otherAddresses =
        IntStream.range(1, addresses).mapToObj("2001:db8:1::%x "::formatted).collect(joining());
    String otherPorts =
        IntStream.range(1, ports).mapToObj(i -> (20_000 + i) + " ").collect(joining());

    // When, then
    assertAnswer(dryRun("new", otherAddresses + lastAddress, otherPorts + lastPort), refusal);
  }

  @Test
  @Order(4)
  void offendingServiceWithAFinalizerCanBeDeleted() {
    // Given
    setFinalizers("[\"example.com/hold\"]");

    // When
    cluster.kubectl("delete", "service/old", "--wait=false").orThrow("delete");
    setFinalizers("null");

    // Then
    assertThat(cluster.kubectl("get", "service/old").stderr()).contains("NotFound");
  }

  @Test
  @Order(5)
  void nothingIsRefusedOnceTheChartTheEndpointsOrTheCrdAreGone() {
    // When, then
    helm.uninstall();
    awaitAdmitted();

    // When, then
    var _ = helm.upgrade(false, NO_OPERATOR, ONLY_VIRTUAL_IPS);
    awaitRefused(VIRTUAL_IP);
    cluster.kubectl("delete", "controlplaneendpoints", "--all").orThrow("delete the endpoints");
    awaitAdmitted();

    // When, then
    createEndpoints();
    cluster.kubectl("delete", "crd/controlplaneendpoints.mainstay.dev").orThrow("delete the CRD");
    awaitAdmitted();
  }

  /** No endpoint is left, and this policy needs none. */
  @Test
  @Order(6)
  void addressOfANodeIsGuardedOnlyOnRequest() {
    // Given
    String node = cluster.liveControlPlaneNode().address();
    assertAnswer(dryRun("new", node, "6443"), null);
    cluster.apply(
        """
        apiVersion: v1
        kind: Node
        metadata: {name: worker}
        status: {addresses: [{type: InternalIP, address: 192.0.2.21}]}
        """);

    // When
    var _ = helm.upgrade(false, NO_OPERATOR);

    // Then
    awaitRefused(node);
  }

  @ParameterizedTest
  @Order(7)
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          EXTERNAL_IPS,   PORTS,     REFUSAL
          NODE,           80 6443,   That is an address of Node
          192.0.2.1 NODE, 2380,      port 2380
          NODE,           9430,      port 9430
          ::ffff:NODE,    10250,     port 10250
          NODE,           22 80 443,
          NODE,           6443/UDP,
          192.0.2.21,     6443,
          """)
  void portOfTheControlPlaneIsRefusedOnItsNodes(
      String addresses, String ports, @Nullable String refusal) {
    String node = cluster.liveControlPlaneNode().address();

    assertAnswer(dryRun("new", addresses.replace("NODE", node), ports), refusal);
  }

  /** The second one has an edit that is held back, so it still serves 192.0.2.102:7443. */
  private static void createEndpoints() {
    cluster.apply(
        """
        apiVersion: mainstay.dev/v1alpha1
        kind: ControlPlaneEndpoint
        metadata: {name: main}
        spec: {virtualIPs: [{address: 192.0.2.100}, {address: "2001:db8::100"}]}
        ---
        apiVersion: mainstay.dev/v1alpha1
        kind: ControlPlaneEndpoint
        metadata: {name: second}
        spec: {port: 8443, virtualIPs: [{address: 192.0.2.101}]}
        """);
    String status =
        "status: {endpoint: 'https://192.0.2.102:7443', virtualIPs: [{address: 192.0.2.102}]}";
    cluster
        .kubectl("patch", "cpep/second", "--subresource=status", "--type=merge", "-p", status)
        .orThrow("patch the status");
    awaitRefused("192.0.2.102");
  }

  private static void setFinalizers(String list) {
    cluster
        .kubectl(
            "patch", "service/old", "--type=merge", "-p", "metadata: {finalizers: " + list + "}")
        .orThrow("set the finalizers");
  }

  private static void awaitRefused(String address) {
    Waiting.until(
        "a Service on " + address + " is refused",
        LONG,
        Duration.ofSeconds(1),
        () -> dryRun("new", address, "6443").stderr().contains("cannot have port"));
  }

  private static void awaitAdmitted() {
    Waiting.until(
        "a Service on the virtual IP is admitted",
        LONG,
        Duration.ofSeconds(1),
        () -> dryRun("new", VIRTUAL_IP, "6443").exitCode() == 0);
  }

  private static void assertAnswer(ExecResult answer, @Nullable String refusal) {
    assertThat(answer.exitCode()).as(answer.stderr()).isEqualTo(refusal == null ? 0 : 1);
    if (refusal != null) {
      assertThat(answer.stderr()).contains(POLICY, refusal);
    }
  }

  private static ExecResult dryRun(String name, String addresses, String ports) {
    LabNode node = cluster.liveControlPlaneNode();
    String file = "/etc/lab/service.yaml";
    cluster.write(node, file, service(name, addresses, ports));
    return cluster.kubectl("apply", "--server-side", "--dry-run=server", "-f", file);
  }

  private static String service(String name, String addresses, String ports) {
    return """
        apiVersion: v1
        kind: Service
        metadata: {name: %s}
        spec: {externalIPs: ['%s'], ports: [%s]}
        """
        .formatted(
            name,
            addresses.replace(" ", "', '"),
            Stream.of(ports.split(" ", -1))
                .map(port -> (port + "/TCP").split("/", -1))
                .map(p -> "{name: p%1$s, port: %1$s, protocol: %2$s}".formatted(p[0], p[1]))
                .collect(joining(", ")));
  }
}
