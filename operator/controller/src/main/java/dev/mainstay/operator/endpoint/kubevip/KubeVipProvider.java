package dev.mainstay.operator.endpoint.kubevip;

import static dev.mainstay.operator.vrrp.dataplane.Operand.env;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverRun;
import dev.mainstay.api.v1alpha1.KubeVip.Lease;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.rollout.Connectivity;
import dev.mainstay.operator.endpoint.rollout.LeaseFaults;
import dev.mainstay.operator.endpoint.rollout.PassLeases;
import dev.mainstay.operator.kube.Names;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.vrrp.dataplane.ChildSettings;
import dev.mainstay.operator.vrrp.dataplane.Workload;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import dev.mainstay.operator.vrrp.rollout.RolloutState;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import io.fabric8.kubernetes.api.model.EnvVar;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The provider {@code KubeVip}: the node that has the Lease of a network has its virtual IPs.
 *
 * @param image of kube-vip
 * @param lease times of the election
 */
public record KubeVipProvider(String image, Lease lease) implements AnyKubeVip {

  @Override
  public Verdict mayServe(EndpointFacts facts) {
    return Objections.of(facts, image);
  }

  @Override
  public Map<String, String> texts(EndpointFacts facts, EndpointPlan plan) {
    return NodeTexts.of(
        plan,
        facts.generation(),
        facts.nodeConfigs(),
        Kept.of(facts, Connectivity.of(facts, plan)),
        takeoverMillis(lease),
        0); // kube-vip runs in another pod than anything that could renew its address
  }

  @Override
  public Map<Component, Workload> workloads(
      EndpointPlan plan, Map<String, String> texts, ChildSettings settings) {
    return KubeVipDaemonSet.all(
        plan, texts, settings, image, group -> environment(settings, group), Workload::of);
  }

  /**
   * While nodes change from keepalived, its pods have the addresses as well. A node without a
   * network is not expected to run its kube-vip, which does not start then.
   */
  @Override
  public Map<Component, Set<String>> holding(
      EndpointFacts facts, EndpointPlan plan, Map<String, String> texts) {
    Connectivity links = Connectivity.of(facts, plan);
    Map<Component, Set<String>> holding = new TreeMap<>();
    for (Group group : Group.of(plan, NodeConfigs.read(texts))) {
      Set<String> nodes = new TreeSet<>(group.nodes());
      nodes.removeIf(node -> !Collections.disjoint(links.excused(node), group.addresses()));
      holding.put(group.component(), nodes);
    }
    Set<String> former = new TreeSet<>();
    facts
        .nodeConfigs()
        .parsed()
        .forEach(
            (node, config) -> {
              if (plan.instances().stream().anyMatch(i -> config.vrrp(i.address()).isPresent())) {
                former.add(node);
              }
            });
    if (!former.isEmpty()) {
      holding.put(Component.VIP, former);
    }
    return holding;
  }

  @Override
  public Optional<RolloutStep> repair(
      EndpointFacts facts, EndpointPlan plan, RolloutState state, LeaseFaults faults) {
    return new LeaseRepair(facts, plan, state, faults).next(lease);
  }

  /**
   * A kube-vip that ends gives its Lease up, and the next one to look would get it. So the operator
   * writes the name of the chosen node into the Lease before.
   */
  @Override
  public Optional<RolloutStep> release(String endpoint, RolloutState s, SwitchoverRun run) {
    if (!s.runs(run.to(), s.nodeConfigs().text(run.to()))) {
      return Optional.empty(); // it does not answer for the addresses yet
    }
    Map<IpAddress, Integer> networks = Networks.given(s.nodeConfigs());
    Set<Integer> moving =
        IpAddress.parseAll(run.addresses()).stream()
            .flatMap(address -> Stream.ofNullable(networks.get(address)))
            .collect(Collectors.toSet());
    // A node that leaves may be the only one whose interface has its name, so its DaemonSet is no
    // longer wanted.
    Map<String, Map<String, String>> pods = new TreeMap<>();
    s.pods().stream()
        .filter(pod -> pod.component().further() && !pod.deleting())
        .filter(
            pod -> moving.contains(pod.component().network()) && run.from().contains(pod.node()))
        .forEach(
            pod ->
                pods.computeIfAbsent(
                        Names.lease(endpoint, pod.component().network()), lease -> new TreeMap<>())
                    .put(pod.node(), pod.name()));
    return pods.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new PassLeases(pods, run.to(), lease.durationSeconds(), lease.retryPeriodSeconds()));
  }

  private List<EnvVar> environment(ChildSettings settings, Group group) {
    return List.of(
        env("vip_arp", "true"),
        env("vip_leaderelection", "true"),
        env(
            "vip_leasename",
            settings.namespace() + "/" + Names.lease(settings.endpoint(), group.network())),
        env("vip_leaseduration", Integer.toString(lease.durationSeconds())),
        env("vip_renewdeadline", Integer.toString(lease.renewDeadlineSeconds())),
        env("vip_retryperiod", Integer.toString(lease.retryPeriodSeconds())),
        // A new holder announces the address with the next of these, so the default of 3 s would
        // lengthen every failover. kube-vip accepts no less.
        env("vip_arpRate", "500"));
  }

  /**
   * A candidate looks at the Lease after up to 2.2 retry periods. It may see the last renewal that
   * late, and the end of the Lease as well.
   */
  static int takeoverMillis(Lease lease) {
    return 1000 * lease.durationSeconds() + 4400 * lease.retryPeriodSeconds();
  }
}
