package dev.mainstay.operator.endpoint.gate;

import static dev.mainstay.operator.testing.Addresses.ip;
import static dev.mainstay.operator.testing.Addresses.prefixes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec;
import dev.mainstay.operator.endpoint.Messages;
import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.facts.DataPlanes;
import dev.mainstay.operator.endpoint.facts.RunningConfig;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.vrrp.plan.Allocation;
import dev.mainstay.operator.vrrp.plan.NodeFacts;
import dev.mainstay.operator.vrrp.plan.NodeFacts.AgentFacts;
import dev.mainstay.operator.vrrp.plan.NodeFacts.Nic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class EndpointPolicyTest {
  private static final List<NodeFacts> NODES =
      List.of(node("cp-1", "192.0.2.11"), node("cp-2", "192.0.2.12"), node("cp-3", "192.0.2.13"));

  private static NodeFacts node(String name, String address) {
    var loopback = new Nic("lo", prefixes("127.0.0.1/8"), List.of());
    var nic = new Nic("eth0", prefixes(address + "/24", "192.0.2.100/32"), List.of());
    var agent = new AgentFacts(List.of(loopback, nic), List.of(22, 6443, 9100));
    return new NodeFacts(name, List.of(ip(address)), false, Optional.of(agent));
  }

  private static ControlPlaneEndpointSpec spec(String address, @Nullable String nic, int port) {
    return Specs.of(
        "port: %d, nodeSelector: {matchLabels: {cp: ''}}, virtualIPs: [{address: %s%s}]"
            .formatted(port, address, nic == null ? "" : ", interface: " + nic));
  }

  private static Verdict verdict(ControlPlaneEndpointSpec spec, List<NodeFacts> nodes) {
    return EndpointPolicy.mayServe(
        new SnapshotBuilder(spec)
            .nodes(nodes)
            .otherNode("worker", List.of("192.0.2.50"), List.of("10.244.0.0/24", "10.244.1.0/24"))
            .serviceRanges("10.96.0.0/12")
            .older("older", spec("192.0.2.200", null, 7443))
            .build());
  }

  static Stream<Arguments> badInput() {
    return Stream.of(
        Arguments.of(spec("192.0.2.12", null, 8443), EndpointReason.ADDRESS_BELONGS_TO_NODE),
        Arguments.of(spec("192.0.2.50", null, 8443), EndpointReason.ADDRESS_BELONGS_TO_NODE),
        Arguments.of(spec("10.244.1.7", null, 8443), EndpointReason.ADDRESS_IN_POD_RANGE),
        Arguments.of(spec("10.100.0.1", null, 8443), EndpointReason.ADDRESS_IN_SERVICE_RANGE),
        Arguments.of(spec("192.0.2.200", null, 8443), EndpointReason.ADDRESS_TAKEN),
        Arguments.of(spec("192.0.2.100", null, 7443), EndpointReason.PORT_TAKEN),
        Arguments.of(spec("192.0.2.100", null, 9100), EndpointReason.PORT_IN_USE_ON_NODE),
        Arguments.of(spec("192.0.2.100", "bond0", 8443), EndpointReason.INTERFACE_MISSING),
        Arguments.of(spec("192.0.2.100", "lo0", 8443), EndpointReason.INTERFACE_MISSING),
        Arguments.of(spec("198.51.100.9", null, 8443), EndpointReason.NO_INTERFACE_FOR_ADDRESS),
        Arguments.of(spec("192.0.2.0", null, 8443), EndpointReason.ADDRESS_NOT_USABLE),
        Arguments.of(spec("192.0.2.255", null, 8443), EndpointReason.ADDRESS_NOT_USABLE),
        Arguments.of(spec("192.0.2.999", null, 8443), EndpointReason.MALFORMED_FIELD),
        Arguments.of(spec("'::ffff:192.0.2.7'", null, 8443), EndpointReason.MALFORMED_FIELD),
        Arguments.of(spec("192.0.2.100", "'eth0 ;'", 8443), EndpointReason.MALFORMED_FIELD),
        Arguments.of(spec("192.0.2.100", null, 22), EndpointReason.PORT_IN_USE_ON_NODE),
        Arguments.of(spec("192.0.2.100", null, 9100), EndpointReason.PORT_IN_USE_ON_NODE),
        Arguments.of(
            Specs.of("virtualIPs: [{address: 192.0.2.100, preferredNode: cp-9}]"),
            EndpointReason.PREFERRED_NODE_MISSING));
  }

  @ParameterizedTest
  @MethodSource("badInput")
  void invalidSpecIsRejectedWithObjectAndRemedy(
      ControlPlaneEndpointSpec spec, EndpointReason expected) {
    // When
    Verdict verdict = verdict(spec, NODES);

    // Then
    assertThat(Messages.ofReject(verdict, expected))
        .startsWith("ControlPlaneEndpoint main: ")
        .containsPattern("spec\\.[a-zA-Z]+(\\[0])?[.a-zA-Z]* '?[0-9a-z:]")
        .containsAnyOf("Choose", "Correct", "Label");
  }

  @Test
  void interfaceWithInvalidNameIsNotUsed() {
    // Given
    var bridge = new Nic("br!0", prefixes("192.0.2.12/24"), List.of());
    var second = new Nic("eth1", prefixes("192.0.2.72/24"), List.of());
    var alone = new NodeFacts("cp-2", List.of(ip("192.0.2.12")), false, agent(bridge));
    var spared = new NodeFacts("cp-2", List.of(ip("192.0.2.12")), false, agent(bridge, second));

    // When
    Verdict verdict = verdict(spec("192.0.2.100", null, 8443), List.of(NODES.getFirst(), alone));

    // Then
    assertThat(Messages.ofReject(verdict, EndpointReason.NO_INTERFACE_FOR_ADDRESS))
        .isEqualTo(
            "ControlPlaneEndpoint main: the subnet of spec.virtualIPs[0].address"
                + " 192.0.2.100 is on interface 'br!0' of node cp-2, whose name is not of"
                + " the form [A-Za-z0-9][A-Za-z0-9._-]{0,14}. Correct the name there, or"
                + " name another in spec.virtualIPs[0].interface.");
    assertThat(verdict(spec("192.0.2.100", null, 8443), List.of(spared)))
        .isInstanceOf(Verdict.Allow.class);
  }

  private static Optional<AgentFacts> agent(Nic... nics) {
    return Optional.of(new AgentFacts(List.of(nics), List.of()));
  }

  @Test
  void missingPreferredNodeIsAllowedForServedAddress() {
    // Given
    var spec = Specs.of("virtualIPs: [{address: 192.0.2.100, preferredNode: cp-9}]");

    // When
    Verdict verdict =
        EndpointPolicy.mayServe(
            new SnapshotBuilder(spec).nodes(NODES).served(ip("192.0.2.100")).build());

    // Then
    assertThat(verdict).isInstanceOf(Verdict.Allow.class);
  }

  @Test
  void manuallyAddedAddressIsNotTheNodesOwn() {
    // Given
    var beside = new Nic("eth0", prefixes("192.0.2.11/24", "192.0.2.100/24"), List.of());
    var alone = new Nic("eth1", prefixes("192.0.2.100/24"), List.of());

    // Then
    assertThat(reason(new NodeFacts("cp-1", List.of(ip("192.0.2.11")), false, agent(beside))))
        .isEmpty();
    var node = new NodeFacts("cp-1", List.of(ip("198.51.100.11")), false, agent(alone));
    assertThat(reason(node)).contains("AddressBelongsToNode");
  }

  /** Only cp-1 was given the address. */
  @ParameterizedTest(name = "{0} with interface {1}: {2}")
  @CsvSource({"cp-1, , Allow", "new, , Allow", "cp-1, eth1, Allow", "cp-1, eth7, Reject"})
  void lostNetworkDoesNotBlockChanges(String name, @Nullable String nic, String verdict) {
    // Given
    var seat = new Allocation.VrrpMember(254, "eth1", ip("198.51.100.11"));
    var given = new Allocation.Instance(51, Map.of("cp-1", seat));
    var node =
        new NodeFacts(
            name,
            List.of(ip("192.0.2.11")),
            false,
            agent(new Nic("eth0", prefixes("192.0.2.11/24"), List.of())));
    var in =
        new SnapshotBuilder(spec("198.51.100.100", nic, 8443))
            .nodes(List.of(node))
            .served(ip("198.51.100.100"))
            .allocation(new Allocation(0, Map.of(ip("198.51.100.100"), given)))
            .build();

    // Then
    assertThat(EndpointPolicy.mayServe(in).getClass().getSimpleName()).isEqualTo(verdict);
  }

  private static Optional<String> reason(NodeFacts node) {
    Verdict verdict =
        EndpointPolicy.mayServe(
            new SnapshotBuilder(spec("192.0.2.100", null, 8443)).nodes(List.of(node)).build());
    return verdict instanceof Verdict.Reject reject
        ? Optional.of(reject.reason().text())
        : Optional.empty();
  }

  @Test
  void nodesWithTheSameAddressAreRejected() {
    var nodes = List.of(node("cp-1", "192.0.2.11"), node("left-over", "192.0.2.11"));
    Verdict verdict = verdict(spec("192.0.2.100", null, 8443), nodes);

    assertThat(Messages.ofReject(verdict, EndpointReason.NODES_SHARE_ADDRESS))
        .contains("cp-1", "left-over", "192.0.2.11", "--node-ip");
  }

  @Test
  void selectorThatMatchesTooManyNodesIsRejected() {
    // Given
    List<NodeFacts> many =
        IntStream.rangeClosed(1, 65).mapToObj(i -> node("n-" + i, "192.0.3." + i)).toList();

    // When
    Verdict verdict = verdict(spec("192.0.3.100", null, 8443), many);

    // Then
    assertThat(Messages.ofReject(verdict, EndpointReason.TOO_MANY_NODES))
        .contains("matches 65 nodes", "Correct the labels");
  }

  @Test
  void virtualIpOnNodeIsNotTheNodesOwnAddress() {
    assertThat(verdict(spec("192.0.2.100", null, 6443), NODES)).isInstanceOf(Verdict.Allow.class);
    assertThat(verdict(spec("192.0.2.100", null, 8443), NODES)).isInstanceOf(Verdict.Allow.class);
  }

  @Test
  void missingNodesAreRejectedAndSilentAgentsAwaited() {
    var silent = List.of(new NodeFacts("cp-1", List.of(ip("192.0.2.11")), false, Optional.empty()));

    assertThat(verdict(spec("192.0.2.100", null, 8443), List.of()))
        .isInstanceOfSatisfying(
            Verdict.Reject.class,
            r -> assertThat(r.reason()).isEqualTo(EndpointReason.NO_NODES_SELECTED));
    assertThat(verdict(spec("192.0.2.100", null, 8443), silent))
        .isInstanceOfSatisfying(
            Verdict.Hold.class,
            h -> assertThat(h.reason()).isEqualTo(EndpointReason.WAITING_FOR_AGENTS));
  }

  /** An older resource asks for port 7443. The data plane {@code other} serves 192.0.2.7:7444. */
  @ParameterizedTest(name = "{0}:{1}, own load balancers on {2}")
  @CsvSource({
    "192.0.2.100, 7443, 7443, Allow",
    "192.0.2.100, 7444, 8443, already used by ControlPlaneEndpoint other",
    "192.0.2.100, 9100, 8443, in use by another program",
    "192.0.2.100, 9100, 8443, follow docs/migrate.md#from-keepalived-and-haproxy",
    "192.0.2.7,   8443, 8443, still served by ControlPlaneEndpoint other"
  })
  void whatRunsCountsMoreThanWhatASpecSays(String address, int port, int own, String expected) {
    // Given
    var ours = new RunningConfig(Set.of(), Set.of(own), Optional.empty(), Optional.empty());
    var other =
        new RunningConfig(
            Set.of(ip("192.0.2.7")), Set.of(7444), Optional.empty(), Optional.empty());

    // When
    Verdict verdict =
        EndpointPolicy.mayServe(
            new SnapshotBuilder(spec(address, null, port))
                .nodes(NODES)
                .balanced("cp-1", "cp-2", "cp-3")
                .older("older", spec("192.0.2.200", null, 7443))
                .planes(new DataPlanes(ours, Set.of(), Set.of(), Map.of("other", other)))
                .build());

    // Then
    assertThat(verdict.toString()).contains(expected);
  }

  @Test
  void portOfOwnLoadBalancerIsNotInUse() {
    // When
    Verdict verdict =
        EndpointPolicy.mayServe(
            new SnapshotBuilder(spec("192.0.2.100", null, 9100))
                .nodes(NODES)
                .balanced("cp-1", "cp-2", "cp-3")
                .build());

    // Then
    assertThat(verdict).isInstanceOf(Verdict.Allow.class);
  }
}
