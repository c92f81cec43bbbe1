package dev.mainstay.e2e.network;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.kubevip.KubeVipE2E;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.SecondNetwork;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The second network of an endpoint fails, first with keepalived and then with kube-vip. Its
 * interface is a bridge on top of Docker's, so that the test can delete it and make it again.
 */
@RequiresDocker
@Tag("whole")
class NetworkFaultsE2E {
  private static final String NAME = "faults";
  private static final int PORT = 7446;
  private static final String BRIDGE = "second";
  private static final String POLICY = "no-more-pods";
  private static final Duration SHORT = Duration.ofSeconds(90);

  /** By node, Docker's interface. */
  private final Map<LabNode, String> cables = new HashMap<>();

  private TwoNetworkEndpoint endpoint;
  private Mainstay mainstay;
  private KubeadmCluster cluster;
  private SecondNetwork second;
  private String first;

  @BeforeEach
  void connect() {
    mainstay = SharedCluster.settled();
    cluster = mainstay.cluster();
    endpoint = TwoNetworkEndpoint.connect(mainstay, NAME, PORT);
    first = endpoint.first();
    second = endpoint.second();
    for (LabNode node : cluster.nodes()) {
      cables.put(node, second.interfaceOf(node));
      shell(node, "ip addr flush dev " + cables.get(node));
      makeInterface(node);
    }
    KubeVipE2E.loadImage(cluster);
    endpoint.apply(
        "kubeVip: {lease: {durationSeconds: 15, renewDeadlineSeconds: 10, retryPeriodSeconds: 1}}");
    awaitReady("the endpoint is installed");
  }

  @AfterEach
  void disconnect() {
    allowPods();
    endpoint.remove();
    everywhere("sysctl -qw net.ipv4.conf.all.arp_ignore=0; ip link del " + BRIDGE + " || true");
  }

  @Test
  void firstAddressAndRollOutsDoNotNeedTheSecondNetwork() {
    assertAll(
        this::podsStartAndRollOutWithoutTheInterface,
        this::addressesAreKeptForKubeVipWithStrictArp,
        this::kubeVipTakesBothAddresses,
        this::pulledCableMovesTheAddressOfKubeVip,
        this::interfacesThatAreMadeAgainEndWithOneKubeVip,
        this::addressOfDeadNetworkIsRemoved);
  }

  private void podsStartAndRollOutWithoutTheInterface() {
    // Given
    everywhere("ip link del " + BRIDGE);

    // When
    kubectl("delete", "pods", "-l", "mainstay.dev/component=vip,mainstay.dev/endpoint=" + NAME);

    // Then
    awaitServed(first, cluster.nodes());

    // And when
    mainstay.change(NAME, "{\"healthCheck\":{\"fall\":3}}");

    // Then
    mainstay.awaitEndpoint(NAME, "the roll-out has ended", LONG, NetworkFaultsE2E::isAtRest);
    cluster.nodes().forEach(this::makeInterface);
    awaitServed(second.virtualIp(), cluster.nodes());
    awaitReady("the second network is back");
  }

  /** A policy keeps kube-vip from starting, as an image would that takes long to pull. */
  private void addressesAreKeptForKubeVipWithStrictArp() {
    // Given
    everywhere("sysctl -qw net.ipv4.conf.all.arp_ignore=1");
    refusePods();

    // When
    mainstay.change(NAME, "{\"provider\":\"KubeVip\"}");

    // Then
    var _ =
        Waiting.untilSeen(
            "the last keepalived has ended",
            SHORT,
            Duration.ofSeconds(1),
            () -> kubectl("get", "daemonsets", "-o", "name"),
            names -> names.contains(NAME + "-vip-1-" + BRIDGE));
    Waiting.sleep(Duration.ofSeconds(3));
    for (String address : List.of(first, second.virtualIp())) {
      assertThat(cluster.nodes())
          .as("reach %s, which %s have", address, holders(address))
          .allMatch(node -> reaches(node, address));
    }
    assertThat(kubectl("get", "pods", "-o", "name"))
        .doesNotContain(NAME + "-vip-0-", NAME + "-vip-1-");
  }

  private void kubeVipTakesBothAddresses() {
    // When
    allowPods();

    // Then
    awaitReady("kube-vip has both addresses");
    awaitServed(first, cluster.nodes());
    awaitServed(second.virtualIp(), cluster.nodes());
  }

  private void pulledCableMovesTheAddressOfKubeVip() {
    // Given
    LabNode holder = cluster.node(holders(second.virtualIp()).getFirst());
    List<String> before = holders(first);

    // When
    shell(holder, "ip link set %s down".formatted(cables.get(holder)));

    // Then
    awaitServed(second.virtualIp(), cluster.others(holder));
    assertThat(holders(first)).isEqualTo(before);
    shell(holder, "ip link set %s up".formatted(cables.get(holder)));
    awaitReady("the cable is back");
  }

  private void interfacesThatAreMadeAgainEndWithOneKubeVip() {
    // When
    for (LabNode node : cluster.nodes()) {
      shell(node, "ip link del " + BRIDGE);
      makeInterface(node);
    }

    // Then
    awaitServed(second.virtualIp(), cluster.nodes());
  }

  private void addressOfDeadNetworkIsRemoved() {
    // Given
    cables.forEach((node, cable) -> shell(node, "ip link set %s down".formatted(cable)));

    // When
    mainstay.change(NAME, "{\"virtualIPs\":[{\"address\":\"%s\"}]}".formatted(first));

    // Then
    awaitReady("only the first address is left");
    var _ =
        Waiting.untilSeen(
            "no node has the second address",
            SHORT,
            Duration.ofSeconds(1),
            () -> holders(second.virtualIp()),
            List::isEmpty);
  }

  private void makeInterface(LabNode node) {
    shell(
        node,
        """
        ip link add %1$s address 02:00:00:00:02:%2$02d type bridge
        ip link set %3$s master %1$s
        ip addr add %4$s/24 dev %1$s
        ip link set %1$s up
        """
            .formatted(BRIDGE, node.index(), cables.get(node), second.address(node)));
  }

  /** Waits until exactly one kernel has the address, and these nodes reach the API there. */
  private void awaitServed(String address, List<LabNode> clients) {
    var _ =
        Waiting.untilSeen(
            "one node serves " + address,
            SHORT,
            Duration.ofSeconds(1),
            () -> Map.entry(holders(address), mainstay.endpoint(NAME).getStatus()),
            seen ->
                seen.getKey().size() == 1
                    && clients.stream().allMatch(node -> reaches(node, address)));
    System.out.println(Instant.now() + " " + address + " is served by " + holders(address));
  }

  /** As a new client, which has to ask by ARP. */
  private boolean reaches(LabNode node, String address) {
    String script =
        "ip neigh flush to %1$s; curl -sk -m 3 https://%1$s:%2$d/livez".formatted(address, PORT);
    return cluster.exec(node, "sh", "-c", script).exitCode() == 0;
  }

  private void awaitReady(String what) {
    endpoint.awaitReady(what, NetworkFaultsE2E::isAtRest);
    System.out.println(Instant.now() + " " + what);
  }

  private static boolean isAtRest(ControlPlaneEndpoint now) {
    return Conditions.status(now, "Stalled").equals("False")
        && Conditions.find(now, "Reconciling")
            .filter(c -> c.status().equals("False"))
            .filter(c -> now.getMetadata().getGeneration().equals(c.observedGeneration()))
            .isPresent();
  }

  private List<String> holders(String address) {
    return cluster.kernelHolders(address, cluster.nodes());
  }

  /** Dry runs pass, because a rollout does not begin if its dry run is refused. */
  private void refusePods() {
    cluster.apply(
        """
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: %1$s}
        spec:
          matchConstraints:
            resourceRules:
              - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
          validations:
            - expression: request.dryRun || request.namespace != '%2$s'
        ---
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: {name: %1$s}
        spec: {policyName: %1$s, validationActions: [Deny]}
        """
            .formatted(POLICY, Mainstay.NAMESPACE));
  }

  private void allowPods() {
    kubectl(
        "delete",
        "validatingadmissionpolicybinding,validatingadmissionpolicy",
        POLICY,
        "--ignore-not-found");
  }

  private String kubectl(String... arguments) {
    return shell(
        cluster.liveControlPlaneNode(),
        "kubectl -n " + Mainstay.NAMESPACE + " " + String.join(" ", arguments));
  }

  private void everywhere(String script) {
    cluster.nodes().forEach(node -> shell(node, script));
  }

  private String shell(LabNode node, String script) {
    return cluster.exec(node, SHORT, "sh", "-ec", script).orThrow(script + " on " + node.name());
  }
}
