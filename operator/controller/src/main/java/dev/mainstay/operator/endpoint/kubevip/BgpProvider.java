package dev.mainstay.operator.endpoint.kubevip;

import static dev.mainstay.operator.vrrp.dataplane.Operand.env;

import dev.mainstay.api.v1alpha1.KubeVip.Bgp;
import dev.mainstay.api.v1alpha1.KubeVip.Peer;
import dev.mainstay.operator.endpoint.dataplane.haproxy.HaproxyRenderer;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.protocol.net.PortSlot;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.vrrp.dataplane.ChildSettings;
import dev.mainstay.operator.vrrp.dataplane.Workload;
import dev.mainstay.operator.vrrp.plan.Component;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The provider {@code KubeVip} with BGP. Every node has the virtual IPs and announces them to its
 * routers, which spread the connections over the nodes.
 *
 * @param image of kube-vip
 */
public record BgpProvider(String image, Bgp bgp) implements AnyKubeVip {
  /** After this many failed checks, a node stops announcing. */
  private static final int FAILED_CHECKS = 2;

  /** Not every second, because kube-vip never frees the memory of a check (kube-vip issue 1778). */
  private static final int CHECK_SECONDS = 2;

  /**
   * A routed address that stays harms only its own node, and one that goes too early harms clients.
   * So this outlasts some restarts of the container that renews it.
   */
  private static final int LIFETIME_SECONDS = 60;

  @Override
  public Verdict mayServe(EndpointFacts facts) {
    return BgpObjections.of(facts, image, bgp);
  }

  @Override
  public Map<String, String> texts(EndpointFacts facts, EndpointPlan plan) {
    return NodeTexts.of(
        plan,
        facts.generation(),
        facts.nodeConfigs(),
        Map.of(),
        1000 * bgp.holdTimeSeconds(),
        LIFETIME_SECONDS);
  }

  @Override
  public Map<Component, Workload> workloads(
      EndpointPlan plan, Map<String, String> texts, ChildSettings settings) {
    return KubeVipDaemonSet.all(
        plan,
        texts,
        settings,
        image,
        group -> environment(settings),
        set -> RouterIds.addTo(set, plan, settings));
  }

  @Override
  public Map<Component, Set<String>> holding(
      EndpointFacts facts, EndpointPlan plan, Map<String, String> texts) {
    return Group.nodes(plan, texts);
  }

  /**
   * {@code bgp_sourceip} is not set. A router on another network than the InternalIP's expects the
   * session, and the next hop, from the node's address on that network.
   */
  private List<EnvVar> environment(ChildSettings settings) {
    int answers = new PortSlot(settings.slot()).answerPort();
    List<EnvVar> environment = new ArrayList<>();
    List<String> peers = new ArrayList<>();
    for (Peer peer : bgp.peers()) {
      String password = "";
      if (peer.passwordSecret() != null) {
        String variable = "PASSWORD_" + peers.size();
        environment.add(password(variable, peer.passwordSecret()));
        password = "$(%s)".formatted(variable); // the kubelet puts the value in
      }
      peers.add("%s:%d:%s:%s".formatted(peer.address(), peer.asn(), password, peer.multihop()));
    }
    environment.addAll(
        List.of(
            env("vip_arp", "false"),
            env("vip_leaderelection", "false"),
            env("bgp_enable", "true"),
            env("bgp_as", Long.toString(bgp.asn())),
            env("bgp_peers", String.join(",", peers)),
            env("bgp_hold_time", Integer.toString(bgp.holdTimeSeconds())),
            env("bgp_keepalive_interval", Integer.toString(bgp.holdTimeSeconds() / 3)),
            env(
                "control_plane_health_check_address",
                "http://127.0.0.1:%d%s".formatted(answers, HaproxyRenderer.ANNOUNCE)),
            env("control_plane_health_check_period_seconds", Integer.toString(CHECK_SECONDS)),
            env("control_plane_health_check_timeout_seconds", "1"),
            env("control_plane_health_check_failure_threshold", Integer.toString(FAILED_CHECKS))));
    return environment;
  }

  private static EnvVar password(String variable, String secret) {
    return new EnvVarBuilder()
        .withName(variable)
        .withNewValueFrom()
        .withNewSecretKeyRef()
        .withName(secret)
        .withKey("password")
        .endSecretKeyRef()
        .endValueFrom()
        .build();
  }
}
