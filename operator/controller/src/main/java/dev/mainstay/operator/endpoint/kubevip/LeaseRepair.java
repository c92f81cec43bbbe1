package dev.mainstay.operator.endpoint.kubevip;

import dev.mainstay.api.v1alpha1.KubeVip.Lease;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.rollout.Connectivity;
import dev.mainstay.operator.endpoint.rollout.LeaseFaults;
import dev.mainstay.operator.endpoint.rollout.PassLeases;
import dev.mainstay.operator.kube.Names;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.vrrp.rollout.RolloutState;
import dev.mainstay.operator.vrrp.rollout.RolloutState.Pod;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Takes a Lease from a node that cannot serve its virtual IPs. kube-vip renews the Lease over
 * another network after a cable was pulled. It also keeps the index of an interface that was
 * deleted, and cannot add an address to a new one of the same name.
 */
final class LeaseRepair {
  /** A report may be two seconds older than the Lease, and more on a busy node. */
  static final Duration PATIENCE = Duration.ofSeconds(5);

  private final EndpointFacts facts;
  private final RolloutState state;
  private final LeaseFaults faults;
  private final Collection<Group> groups;
  private final Connectivity links;

  /** One node's part in a network: its kube-vip, and what its agent says about the addresses. */
  private record Member(Group group, Pod pod, List<NodeReport.Vrrp> addresses) {
    boolean isIn(String wanted) {
      return addresses.stream().allMatch(address -> address.state().equals(wanted));
    }

    boolean hasAnAddress() {
      return addresses.stream().anyMatch(NodeReport.Vrrp::present);
    }

    String key() {
      return group.network() + " " + pod.name();
    }
  }

  LeaseRepair(EndpointFacts facts, EndpointPlan plan, RolloutState state, LeaseFaults faults) {
    this.facts = facts;
    this.state = state;
    this.faults = faults;
    this.groups = Group.of(plan, state.wantedConfigs());
    this.links = Connectivity.of(facts, plan);
  }

  Optional<RolloutStep> next(Lease lease) {
    List<Member> members = members();
    List<Member> failed =
        members.stream()
            .filter(member -> hasLease(member) && (member.isIn("FAULT") || !member.hasAnAddress()))
            .toList();
    faults.stranded().retain(failed.stream().map(Member::key).toList());
    List<RolloutStep> steps = new ArrayList<>();
    for (Member holder : failed) {
      // FAULT with the address can only be the link. Without it, kube-vip may just have started.
      if (faults.stranded().time(holder.key(), true).compareTo(PATIENCE) >= 0
          || holder.hasAnAddress()) {
        relieved(holder, members, lease).ifPresent(steps::add);
      }
    }
    return steps.stream().findFirst().or(() -> restarted(members));
  }

  private List<Member> members() {
    Map<String, NodeReport> reports = facts.reports();
    List<Member> members = new ArrayList<>();
    for (Group group : groups) {
      for (String node : group.nodes()) {
        List<NodeReport.Vrrp> addresses =
            Stream.ofNullable(reports.get(node))
                .flatMap(report -> report.vrrp().stream())
                .filter(vrrp -> group.addresses().contains(vrrp.address()))
                .toList();
        state
            .pod(group.component(), node)
            .filter(pod -> !addresses.isEmpty())
            .ifPresent(pod -> members.add(new Member(group, pod, addresses)));
      }
    }
    return members;
  }

  private boolean hasLease(Member member) {
    Map<IpAddress, Set<String>> leases = facts.holders().own().claims();
    return member.addresses().stream()
        .anyMatch(
            vrrp -> leases.getOrDefault(vrrp.address(), Set.of()).contains(member.pod().node()));
  }

  /** Without a successor, a new kube-vip helps only if the link works. */
  private Optional<RolloutStep> relieved(Member holder, List<Member> members, Lease lease) {
    int network = holder.group().network();
    Pod pod = holder.pod();
    return members.stream()
        .filter(other -> other.group().network() == network && !other.equals(holder))
        .filter(other -> other.isIn("BACKUP") && other.pod().ready())
        .map(other -> other.pod().node())
        .filter(node -> facts.ready(node) && reachesTheApi(node))
        .min(Comparator.comparing(facts.drain()::releases).thenComparing(facts::cordoned))
        .<RolloutStep>map(
            successor ->
                new PassLeases(
                    Map.of(Names.lease(facts.name(), network), Map.of(pod.node(), pod.name())),
                    successor,
                    lease.durationSeconds(),
                    lease.retryPeriodSeconds(),
                    false))
        .or(() -> holder.isIn("BACKUP") ? Optional.of(replaced(pod)) : Optional.empty());
  }

  private boolean reachesTheApi(String node) {
    NodeReport report = facts.reports().get(node);
    return report != null && report.healthyLoadBalancers() > 0;
  }

  /**
   * kube-vip ends at once while its link is down, and the kubelet waits up to five minutes before
   * it starts it again. So the pod is replaced once, when the link is back.
   */
  private Optional<RolloutStep> restarted(List<Member> members) {
    faults.offline().retainAll(state.pods().stream().map(Pod::name).toList());
    for (Member member : members) {
      Pod pod = member.pod();
      if (member.group().addresses().stream().anyMatch(a -> links.isOffline(pod.node(), a))) {
        faults.offline().add(pod.name());
      } else if (faults.offline().remove(pod.name()) && !pod.ready()) {
        return Optional.of(replaced(pod));
      }
    }
    return Optional.empty();
  }

  private static RolloutStep replaced(Pod pod) {
    return new RolloutStep.ReplacePod(pod.component(), pod.node(), pod.name());
  }
}
