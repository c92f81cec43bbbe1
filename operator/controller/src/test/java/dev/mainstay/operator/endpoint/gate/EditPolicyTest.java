package dev.mainstay.operator.endpoint.gate;

import static dev.mainstay.operator.testing.Addresses.ip;
import static dev.mainstay.operator.testing.Addresses.prefixes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.facts.DataPlanes;
import dev.mainstay.operator.endpoint.facts.EndpointFacts.NamedServer;
import dev.mainstay.operator.endpoint.facts.RunningConfig;
import dev.mainstay.operator.endpoint.observe.BackgroundLookups;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.CertificateDates;
import dev.mainstay.operator.status.ComponentHealth;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.vrrp.plan.Allocation;
import dev.mainstay.operator.vrrp.plan.Allocation.Instance;
import dev.mainstay.operator.vrrp.plan.Allocation.VrrpMember;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The data plane has two addresses on eth0 of cp-1 and cp-2, port 6443 and router id 51. */
class EditPolicyTest {
  private static final IpAddress FIRST = ip("192.0.2.100");
  private static final IpAddress SECOND = ip("192.0.2.101");
  private static final Set<IpAddress> BOTH = Set.of(FIRST, SECOND);

  @ParameterizedTest(name = "{0}, given up {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          failover: {profile: Fast}                  |                | Allow
          provider: KubeVip                          |                | Allow
          port: 8443                                 |                | served on port 6443
          port: 8443                                 | port=7443      | give-up=port=7443,port=6443 --
          port: 8443                                 | $(id),port=1   | give-up=port=1,port=6443 --
          port: 8443                                 | a, port=6443   | Allow
          haproxyKeepalived: {virtualRouterId: 60}   |                | is served with 51
          provider: KubeVip, kubeVip: {bgp: {asn: 1}} |               | ask for BGP
          nodeSelector: {matchLabels: {rack: a}}     |                | Node cp-2, worker would
          nodeSelector: {matchLabels: {no: node}}    |                | Node cp-1, cp-2 would
          nodeSelector: {matchLabels: {os: linux}}   |                | Node worker would
          nodeSelector: {matchLabels: {role: api}}   |                | Allow
          virtualIPs: [{address: 192.0.2.100, interface: eth0}] |     | Allow
          virtualIPs: [{address: 192.0.2.100, interface: eth1}] |     | is served on eth0
          virtualIPs: [{address: 192.0.2.100, interface: none}] |     | is served on eth0
          virtualIPs: [{address: 192.0.2.100, interface: eth1}] | interface=eth0 | Allow
          """)
  void editIsHeldBackOnlyWhileAnAddressIsServed(
      String fields, @Nullable String givenUp, String expected) {
    // When
    Verdict served = verdict(snapshot(fields, BOTH), givenUp);
    Verdict idle = verdict(snapshot(fields, Set.of()), givenUp);

    // Then
    assertThat(text(served)).contains(expected);
    assertThat(text(idle)).isEqualTo("Allow");
  }

  @Test
  void interfaceOfAnAddressThatNoNodeServesCanBeCorrected() {
    // Given
    String fields = "virtualIPs: [{address: 192.0.2.100}, {address: 192.0.2.101, interface: eth1}]";

    // Then
    assertThat(text(verdict(snapshot(fields, Set.of(FIRST)), null))).isEqualTo("Allow");
  }

  /** Without a name the address belongs on eth0. */
  @ParameterizedTest
  @CsvSource({
    "eth1, eth1, 198.51.100.11, is not set",
    "eth1, eth0, 198.51.100.11, Allow",
    "eth1, eth1, 198.51.100.99, Allow"
  })
  void removedInterfaceIsToldFromAChangeOnTheNodes(
      String first, String second, String source, String expected) {
    // Given
    var seats =
        Map.of(
            "cp-1",
            new VrrpMember(254, first, ip(source)),
            "cp-2",
            new VrrpMember(170, second, ip(source)));
    var allocation = new Allocation(0, Map.of(FIRST, new Instance(51, seats)));

    // Then
    assertThat(text(verdict(snapshot("", BOTH).allocation(allocation), null))).contains(expected);
  }

  /** The spec has lost the second address. */
  @ParameterizedTest(name = "{0} names {1}, served {2}, given up {3}")
  @CsvSource(
      textBlock =
          """
          kubeadm-config, 192.0.2.101:6443,         true,  ,            kubeadm-config names it
          kubeadm-config, 192.0.2.101:6443,         false, ,            kubeadm-config names it
          kube-proxy,     https://192.0.2.101:8443, true,  ,            kube-proxy names it
          kubelet,        https://192.0.2.101:6443, true,  ,            the kubelet of cp-1 names it
          kubeadm-config, second.example:6443,      true,  ,            give-up=192.0.2.101 --overwrite
          kubeadm-config, unknown.example:6443,     true,  ,            is not resolved
          kubeadm-config, 192.0.2.101:6443,         true,  192.0.2.100, kubeadm-config names it
          kubeadm-config, 192.0.2.101:6443,         true,  192.0.2.101, Allow
          kubeadm-config, unknown.example:6443,     false, ,            Allow
          kubeadm-config, 192.0.2.100:6443,         true,  ,            Allow
          kubeadm-config, '',                       true,  ,            Allow
          """)
  void addressStaysWhileTheClusterNamesIt(
      String user, String server, boolean served, @Nullable String givenUp, String expected) {
    // Given
    var resolved = Map.of("second.example", Set.of(SECOND));
    SnapshotBuilder snapshot =
        snapshot("", served ? BOTH : Set.of(FIRST))
            .findings(
                new BackgroundLookups.Findings(
                    Map.of(),
                    Map.of(),
                    resolved,
                    Map.of(),
                    Map.of(),
                    CertificateDates.NONE,
                    ComponentHealth.NONE,
                    Optional.empty()));
    if (user.equals("kubelet")) {
      snapshot.report("cp-1", report(server));
    } else {
      snapshot.servers(new NamedServer("kube-system/" + user, server));
    }

    // Then
    assertThat(text(verdict(snapshot, givenUp))).contains(expected);
  }

  private static SnapshotBuilder snapshot(String fields, Set<IpAddress> serving) {
    var seat = new VrrpMember(254, "eth0", ip("192.0.2.11"));
    var instance = new Instance(51, Map.of("cp-1", seat, "cp-2", seat));
    var running = new RunningConfig(BOTH, Set.of(6443), Optional.of(Map.of()), Optional.of(51));
    return new SnapshotBuilder(
            fields.startsWith("virtualIPs") ? Specs.of(fields) : Specs.with(fields))
        .labelled(
            "cp-1", Map.of(Labels.CONTROL_PLANE, "", "os", "linux", "role", "api", "rack", "a"))
        .labelled("cp-2", Map.of(Labels.CONTROL_PLANE, "", "os", "linux", "role", "api"))
        .labelled("worker", Map.of("os", "linux", "rack", "a"))
        .report("cp-1", report(""))
        .report("cp-2", report(""))
        .allocation(new Allocation(0, Map.of(FIRST, instance, SECOND, instance)))
        .planes(new DataPlanes(running, BOTH, serving, Map.of()));
  }

  private static NodeReport report(String kubeletServer) {
    var nics =
        List.of(
            new NodeReport.Nic("eth0", null, prefixes("192.0.2.11/24")),
            new NodeReport.Nic("eth1", null, prefixes("198.51.100.11/24")));
    return new NodeReport(
        "",
        List.of(),
        null,
        Map.of(),
        nics,
        List.of(),
        true,
        new NodeReport.Kubelet(kubeletServer));
  }

  private static Verdict verdict(SnapshotBuilder snapshot, @Nullable String givenUp) {
    return EditPolicy.mayApply(
        (givenUp == null ? snapshot : snapshot.annotation(Labels.GIVE_UP, givenUp)).build());
  }

  private static String text(Verdict verdict) {
    return verdict instanceof Verdict.Reject r ? r.message() : verdict.getClass().getSimpleName();
  }
}
