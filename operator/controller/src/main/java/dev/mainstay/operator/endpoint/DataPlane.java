package dev.mainstay.operator.endpoint;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec;
import dev.mainstay.api.v1alpha1.HAProxyKeepalived;
import dev.mainstay.api.v1alpha1.KubeVip;
import dev.mainstay.api.v1alpha1.KubeVip.Bgp;
import dev.mainstay.operator.endpoint.dataplane.Rendering;
import dev.mainstay.operator.endpoint.dataplane.ServerList;
import dev.mainstay.operator.endpoint.dataplane.haproxy.HaproxyRenderer;
import dev.mainstay.operator.endpoint.dataplane.haproxy.LbDaemonSet;
import dev.mainstay.operator.endpoint.dataplane.haproxy.LbDaemonSet.Twin;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.gate.DataPlaneImages;
import dev.mainstay.operator.endpoint.keepalived.KeepalivedProvider;
import dev.mainstay.operator.endpoint.kubevip.BgpProvider;
import dev.mainstay.operator.endpoint.kubevip.KubeVipProvider;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.report.ColdStart;
import dev.mainstay.operator.endpoint.rollout.Provider;
import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.vrrp.dataplane.ChildSettings;
import dev.mainstay.operator.vrrp.dataplane.NodeAgent;
import dev.mainstay.operator.vrrp.dataplane.VipDaemonSet;
import dev.mainstay.operator.vrrp.dataplane.Workload;
import dev.mainstay.operator.vrrp.plan.Component;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * What should run on the nodes: two HAProxy and a provider. Only this class names the providers.
 *
 * @param pullSecrets names of the Secrets that the images are pulled with
 * @param ca hash of the certificate authorities of the API servers, now
 * @param pagePort of the replicas' pages
 */
record DataPlane(
    String namespace,
    DataPlaneImages images,
    List<String> pullSecrets,
    String seLinuxType,
    Supplier<String> ca,
    int pagePort) {

  /** The last workloads of one endpoint. Building them takes half of a reconcile's CPU time. */
  static final class Cache {
    private List<Object> inputs = List.of();
    private Map<Component, Workload> workloads = Map.of();
  }

  /** The program that moves the virtual IPs of this endpoint. */
  Provider provider(ControlPlaneEndpointSpec spec) {
    return switch (spec.provider()) {
      case HAProxyKeepalived -> new KeepalivedProvider();
      case KubeVip -> kubeVip(spec);
    };
  }

  /** As {@link Provider.OfNode}. */
  Provider provider(ControlPlaneEndpointSpec spec, String config) {
    return config.isEmpty() || NodeConfig.read(config).runsVrrp()
        ? new KeepalivedProvider()
        : kubeVip(spec);
  }

  /** The one that moves them now. kube-vip counts as soon as an agent keeps an address for it. */
  Provider running(EndpointFacts facts) {
    return facts.runsFurther() || facts.keepsAddress()
        ? kubeVip(facts.spec())
        : new KeepalivedProvider();
  }

  private Provider kubeVip(ControlPlaneEndpointSpec spec) {
    Bgp bgp = spec.kubeVip().bgp();
    return bgp == null
        ? new KubeVipProvider(images.kubeVip(), spec.kubeVip().lease())
        : new BgpProvider(images.kubeVip(), bgp);
  }

  Rendering rendering(EndpointFacts facts, EndpointPlan plan) {
    return new Rendering(
        plan.backends().isEmpty() ? "" : HaproxyRenderer.render(plan),
        new ServerList(plan.backends()),
        provider(facts.spec())
            .texts(facts, plan.withKubeletNeedsAddress(ColdStart.kubeletNeedsAddress(facts))));
  }

  /**
   * The DaemonSets that run these files, ready to be applied; without load balancers while there is
   * no API server.
   */
  Map<Component, Workload> workloads(
      EndpointFacts facts,
      Cache cache,
      EndpointPlan plan,
      Rendering rendering,
      ChildSettings settings) {
    ControlPlaneEndpointSpec spec = facts.spec();
    var lb =
        new LbDaemonSet.Settings(
            images.loadBalancer(spec), spec.loadBalancer().maxConnections(), ca.get());
    boolean keepalived = runsKeepalived(facts);
    List<Object> inputs = List.of(plan, rendering, settings, lb, keepalived);
    if (!cache.inputs.equals(inputs)) {
      cache.workloads = workloads(plan, rendering, settings, lb, keepalived);
      cache.inputs = inputs;
    }
    return cache.workloads;
  }

  private Map<Component, Workload> workloads(
      EndpointPlan plan,
      Rendering rendering,
      ChildSettings settings,
      LbDaemonSet.Settings lb,
      boolean keepalived) {
    Map<Component, Workload> workloads =
        new TreeMap<>(provider(plan.spec()).workloads(plan, rendering.nodes(), settings));
    workloads.put(
        Component.VIP,
        Workload.of(keepalived ? VipDaemonSet.of(settings) : NodeAgent.daemonSet(settings)));
    if (!rendering.loadBalancer().isEmpty()) {
      ConfigMap config = LbDaemonSet.config(settings, rendering.loadBalancer());
      String name = config.getMetadata().getName();
      String hash = ConfigHash.of(rendering.loadBalancer());
      for (Twin twin : Twin.values()) {
        workloads.put(
            twin.component(), Workload.of(LbDaemonSet.of(settings, lb, twin, name, hash), config));
      }
    }
    return workloads;
  }

  /** Settings of the pods on nodes that should run VRRP, and on nodes that still do. */
  ChildSettings settings(EndpointFacts facts, EndpointPlan plan) {
    Set<String> seated = new TreeSet<>(plan.candidates());
    seated.addAll(facts.nodeConfigs().nodes());
    return settings(facts, plan.slot(), seated);
  }

  /** Settings for an endpoint that is being removed: no node keeps its pods. */
  ChildSettings settingsOnRemoval(EndpointFacts facts) {
    return settings(facts, facts.allocation().slot(), Set.of());
  }

  private ChildSettings settings(EndpointFacts facts, int slot, Set<String> seated) {
    ControlPlaneEndpointSpec spec = facts.spec();
    return new ChildSettings(
        facts.name(),
        namespace,
        slot,
        images.vip(spec),
        spec.nodeLabels(),
        seated,
        pullSecrets,
        seLinuxType,
        pagePort,
        facts.cluster().layout());
  }

  /**
   * Also while the nodes change to kube-vip, until the last keepalived has given its addresses up.
   */
  private static boolean runsKeepalived(EndpointFacts facts) {
    return facts.spec().provider() == ControlPlaneEndpointSpec.Provider.HAProxyKeepalived
        || facts
            .nodeConfigs()
            .any(
                config ->
                    facts.addresses().stream()
                        .anyMatch(a -> config.vrrp(a).isPresent() || config.keeps(a)));
  }
}
