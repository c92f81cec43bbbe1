package dev.mainstay.operator.endpoint.gate;

import static dev.mainstay.operator.testing.Addresses.VIP;
import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.facts.FormerOwners;
import dev.mainstay.operator.endpoint.observe.AddressProbe;
import dev.mainstay.operator.endpoint.observe.BackgroundLookups;
import dev.mainstay.operator.endpoint.plan.Leftovers;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.CertificateDates;
import dev.mainstay.operator.status.ComponentHealth;
import dev.mainstay.operator.status.Verdict;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressConflictsTest {
  @ParameterizedTest(name = "ours {0}, found {1}: {2}")
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          OURS,   FOUND,   VERDICT
          false,  nobody,  Allow
          false,  ,        Hold CheckingAddress
          false,  known,   Reject AddressInUse
          false,  unknown, Reject AddressInUse
          true,   known,   Allow
          true,   ,        Allow
          """)
  void newAddressIsRejectedWhenInUse(boolean ours, String found, String verdict) {
    // Given
    Map<IpAddress, AddressProbe.Use> uses =
        found == null
            ? Map.of()
            : switch (found) {
              case "nobody" -> Map.of(VIP, AddressProbe.Use.FREE);
              case "known" -> Map.of(VIP, AddressProbe.Use.by("52:54:00:12:34:56"));
              default -> Map.of(VIP, AddressProbe.Use.by(null));
            };
    SnapshotBuilder snapshot = snapshot().findings(found(uses));
    if (ours) {
      snapshot.served(VIP);
    }

    // When
    Verdict decided = verdict(snapshot);

    // Then
    assertThat(text(decided)).isEqualTo(verdict);
    if (decided instanceof Verdict.Reject r && "known".equals(found)) {
      assertThat(r.message())
          .contains(
              "ControlPlaneEndpoint main",
              "spec.virtualIPs[0].address " + VIP,
              "by hardware address 52:54:00:12:34:56");
    }
  }

  @ParameterizedTest(name = "on {0}, ARP says {1}, another keepalived on {2}: {3}")
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          NODES,     ARP, KEEPALIVED, VERDICT
          cp-1,      1,   ,           Allow
          cp-1,      ,    ,           Allow
          cp-1 cp-2, 2,   ,           Allow
          cp-1,      9,   ,           also on another machine
          cp-1,      1,   cp-1,       a keepalived that is not Mainstay's manages it
          cp-1,      1,   cp-2,       Allow
          """)
  void addressOnSelectedNodeIsAllowed(
      String nodes, String arp, String keepalived, String expected) {
    // Given: node cp-N has hardware address N
    Map<String, String> owners =
        Arrays.stream(nodes.split(" ", -1)).collect(Collectors.toMap(n -> n, n -> n.substring(3)));
    var former =
        new FormerOwners(
            Map.of(VIP, owners),
            null,
            keepalived == null ? Set.of() : Set.of(keepalived),
            Set.of());

    // When
    Verdict verdict = verdict(inUseBy(arp).former(former));

    // Then
    assertThat(verdict instanceof Verdict.Reject r ? r.message() : text(verdict))
        .contains(expected);
  }

  @ParameterizedTest(name = "{0} listens on 2112, the Lease names {1}, adopt {2}")
  @CsvSource({
    "cp-1, ,     '',          Reject AddressInUse",
    "cp-1, ,     192.0.2.7,   Reject AddressInUse",
    "cp-1, ,     192.0.2.100, Allow",
    "cp-1, cp-1, '',          Allow",
    "cp-2, ,     '',          Allow"
  })
  void kubeVipWithAnotherLeaseIsKnownByItsPort(
      String node, String elected, String adopt, String expected) {
    // Given
    var report =
        new NodeReport(node, List.of(), null, Map.of(), List.of(), List.of(2112), false, null);

    // When
    Verdict verdict =
        verdict(
            inUseBy("1")
                .node(node, ip("192.0.2.11"), false)
                .report(node, report)
                .annotation(Labels.ADOPT, adopt)
                .former(
                    new FormerOwners(
                        Map.of(VIP, Map.of("cp-1", "1")), elected, Set.of(), Set.of())));

    // Then
    assertThat(text(verdict)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "192.0.2.7, 'leave it running, and follow docs/migrate.md#from-keepalived-and-haproxy'",
    "192.0.2.100, Allow"
  })
  void keepalivedOfOtherAddressesCanBeOverruled(String adopt, String expected) {
    // Given
    var former = new FormerOwners(Map.of(VIP, Map.of("cp-1", "1")), null, Set.of("cp-1"), Set.of());

    // When
    Verdict verdict = verdict(inUseBy("1").annotation(Labels.ADOPT, adopt).former(former));

    // Then
    assertThat(verdict.toString()).contains(expected);
  }

  /** A keepalived that runs takes every address of its text at once. */
  @ParameterizedTest
  @CsvSource({"BACKUP, Reject AddressInUse", "INIT, Allow"})
  void onlyKeepalivedThatHasNotStartedCanWaitForKubeVip(String state, String expected) {
    // Given
    var vrrp = new NodeReport.Vrrp(ip("192.0.2.101"), "eth0", state, null, false);
    var report = EndpointSamples.speakingVrrp("cp-1", Map.of(), vrrp);

    // When
    Verdict verdict =
        verdict(
            inUseBy("1")
                .node("cp-1", ip("192.0.2.11"), false)
                .report("cp-1", report)
                .former(
                    new FormerOwners(
                        Map.of(VIP, Map.of("cp-1", "1")), "cp-1", Set.of(), Set.of())));

    // Then
    assertThat(text(verdict)).isEqualTo(expected);
    if (verdict instanceof Verdict.Reject r) {
      assertThat(r.message())
          .contains("address " + VIP, "kube-vip on node cp-1", "a ControlPlaneEndpoint of its own");
    }
  }

  @Test
  void addressCheckWaitsForAllNodeReports() {
    // Given
    var former = new FormerOwners(Map.of(), null, Set.of(), Set.of("cp-2"));

    // When
    Verdict verdict = verdict(inUseBy("52:54:00:12:34:56").former(former));

    // Then
    assertThat(text(verdict)).isEqualTo("Hold WaitingForAgents");
  }

  @Test
  void addressOfDeletedResourceIsRejectedWithCleanupCommand() {
    // Given
    var leftovers =
        new Leftovers(
            "mainstay-system", Map.of("old", Set.of(VIP), "other", Set.of(ip("192.0.2.101"))));

    // When
    Verdict verdict = verdict(inUseBy("52:54:00:12:34:56").leftovers(leftovers));

    // Then
    assertThat(text(verdict)).isEqualTo("Reject AddressInUse");
    assertThat(((Verdict.Reject) verdict).message())
        .contains(
            "deleted ControlPlaneEndpoint old left behind",
            "create it with the name old",
            "kubectl -n mainstay-system delete ds,cm -l 'mainstay.dev/endpoint in (old)'");
  }

  @Test
  void virtualIpInNodeStatusIsRejected() {
    // Given
    var in = snapshot().served(VIP).otherNode("cp-2", List.of(VIP.toString()), List.of()).build();

    // When
    Verdict verdict = AddressConflicts.noKubeletTookOurs(in);

    // Then
    assertThat(text(verdict)).isEqualTo("Reject NodeUsesVirtualIP");
    assertThat(((Verdict.Reject) verdict).message()).contains("Node cp-2 lists", "--node-ip");
  }

  @Test
  void unservedAddressInNodeStatusIsIgnored() {
    assertThat(
            AddressConflicts.noKubeletTookOurs(
                snapshot().otherNode("cp-2", List.of(VIP.toString()), List.of()).build()))
        .isInstanceOf(Verdict.Allow.class);
  }

  private static SnapshotBuilder snapshot() {
    return new SnapshotBuilder(Specs.with(""));
  }

  private static SnapshotBuilder inUseBy(String hardwareAddress) {
    return snapshot().findings(found(Map.of(VIP, AddressProbe.Use.by(hardwareAddress))));
  }

  private static Verdict verdict(SnapshotBuilder snapshot) {
    return AddressConflicts.nobodyHasNewOnes(snapshot.build());
  }

  private static BackgroundLookups.Findings found(Map<IpAddress, AddressProbe.Use> uses) {
    return new BackgroundLookups.Findings(
        Map.of(),
        Map.of(),
        Map.of(),
        uses,
        Map.of(),
        CertificateDates.NONE,
        ComponentHealth.NONE,
        Optional.empty());
  }

  private static String text(Verdict verdict) {
    return switch (verdict) {
      case Verdict.Allow a -> "Allow";
      case Verdict.Hold h -> "Hold " + h.reason().text();
      case Verdict.Reject r -> "Reject " + r.reason().text();
    };
  }
}
