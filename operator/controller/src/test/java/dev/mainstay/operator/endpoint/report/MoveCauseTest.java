package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.testing.Addresses.VIP;
import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Kind;
import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.endpoint.Plans;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.observe.FailoverHistory.Cause;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.endpoint.observe.Transition;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.protocol.report.NodeReport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MoveCauseTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:01:00Z");

  /**
   * {@code state}: VRRP state of the old holder; {@code polls}: number of its failed polls. cp-1 is
   * the preferred node.
   */
  @ParameterizedTest(name = "preempt {0}, {1} to {2}, {3}, {4} HAProxy, {5} polls failed: {6} {7}")
  @CsvSource({
    "true,  cp-2, cp-1, BACKUP, 2, 0, Switchover, Preempted",
    "true,  cp-3, cp-2, BACKUP, 1, 0, Switchover, Preempted", // cp-1 is dead
    "false, cp-2, cp-1, BACKUP, 2, 0, Failover,   KeepalivedInterrupted",
    "true,  cp-1, cp-2, BACKUP, 2, 0, Failover,   KeepalivedInterrupted",
    "true,  cp-2, cp-1, MASTER, 2, 0, Failover,   KeepalivedInterrupted",
    "true,  cp-2, cp-1, BACKUP, 0, 0, Failover,   KeepalivedInterrupted",
    "true,  cp-2, cp-1, FAULT,  0, 0, Failover,   LoadBalancersFailed",
    "true,  cp-2, cp-1, STOP,   2, 0, Failover,   KeepalivedStopped",
    "true,  cp-2, cp-1, BACKUP, 2, 1, Failover,   NodeSilent",
    "true,  cp-9, cp-1, BACKUP, 2, 0, Failover,   NodeSilent"
  })
  void moveIsPreemptionOnlyWithoutFailure(
      boolean preempt,
      String from,
      String to,
      String state,
      int haproxies,
      int polls,
      Kind kind,
      String cause) {
    // Given
    var up = new NodeReport.LoadBalancer(true, 3, "h", true, Map.of(), List.of());
    String old = from.equals("cp-9") ? "cp-3" : from;
    Map<String, NodeReport.LoadBalancer> twins =
        haproxies == 0 ? Map.of() : haproxies == 1 ? Map.of("a", up) : Map.of("a", up, "b", up);
    var vrrp = new NodeReport.Vrrp(VIP, "eth0", state, null, false);
    var report = EndpointSamples.report(old, twins, vrrp);
    var view = EndpointSamples.view(new NodeObservation(old, report, NOW, polls));
    var move = new Transition(VIP, from, to, NOW.minusSeconds(3), 20, 1, "cp-3");

    // Then
    assertThat(MoveCause.observed(move, plan(preempt), view, NOW, "Keepalived"))
        .isEqualTo(new Cause(kind, cause));
  }

  @Test
  void faultOfTheOtherFamilyDoesNotTurnPreemptionIntoFailover() {
    // Given
    var up = new NodeReport.LoadBalancer(true, 3, "h", true, Map.of(), List.of());
    var ipv4 = new NodeReport.Vrrp(VIP, "eth0", "BACKUP", null, false);
    var ipv6 = new NodeReport.Vrrp(ip("2001:db8::100"), "eth0", "FAULT", null, false);
    var report = EndpointSamples.report("cp-2", Map.of("a", up), ipv4, ipv6);
    var view = EndpointSamples.view(new NodeObservation("cp-2", report, NOW, 0));
    var move = new Transition(VIP, "cp-2", "cp-1", NOW.minusSeconds(3), 20, 1, "cp-3");

    // Then
    assertThat(MoveCause.observed(move, plan(true), view, NOW, "Keepalived"))
        .isEqualTo(new Cause(Kind.Switchover, "Preempted"));
  }

  @ParameterizedTest(name = "with {0}: {1}")
  @CsvSource({"2001:db8::11/64, LoadBalancersFailed", "192.0.2.11/24, NodeAddressLost"})
  void lostIpv6AddressIsNotBlamedOnHaproxy(String own, String cause) {
    // Given
    var address = ip("2001:db8::100");
    var vrrp = new NodeReport.Vrrp(address, "eth0", "FAULT", null, false);
    var nic = new NodeReport.Nic("eth0", null, List.of(IpPrefix.of(own)));
    var report =
        new NodeReport("cp-1", List.of(vrrp), null, Map.of(), List.of(nic), List.of(), false, null);
    var view = EndpointSamples.view(new NodeObservation("cp-1", report, NOW, 0));
    var move = new Transition(address, "cp-1", "cp-2", NOW.minusSeconds(3), 20, 1, "cp-3");
    var plan = Plans.of(Specs.with("port: 6443"), Plans.instance(address, 51, 3, false));

    // Then
    assertThat(MoveCause.observed(move, plan, view, NOW, "Keepalived"))
        .isEqualTo(new Cause(Kind.Failover, cause));
  }

  private static EndpointPlan plan(boolean preempt) {
    return Plans.of(
        Specs.with("failover: {preempt: %s}".formatted(preempt)),
        Plans.instance(VIP, 51, 3, preempt));
  }
}
