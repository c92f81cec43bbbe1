package dev.mainstay.operator.endpoint.kubevip;

import static dev.mainstay.operator.vrrp.dataplane.Operand.env;
import static dev.mainstay.operator.vrrp.dataplane.Operand.field;

import dev.mainstay.operator.endpoint.dataplane.ClientPort;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Names;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.PortSlot;
import dev.mainstay.operator.vrrp.dataplane.ChildSettings;
import dev.mainstay.operator.vrrp.dataplane.Operand;
import dev.mainstay.operator.vrrp.dataplane.Workload;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The pods of kube-vip. Every setting is explicit, because its defaults change between versions.
 */
final class KubeVipDaemonSet {
  static final String SERVICE_ACCOUNT = "mainstay-kube-vip";

  /** kube-vip gives its addresses up within a second. */
  private static final long GRACE_SECONDS = 10L;

  private KubeVipDaemonSet() {}

  /**
   * The DaemonSets of all groups.
   *
   * @param texts configurations of the nodes
   * @param mode settings that say how kube-vip moves or announces the addresses of a group
   * @param workload makes the workload of each DaemonSet
   */
  static Map<Component, Workload> all(
      EndpointPlan plan,
      Map<String, String> texts,
      ChildSettings settings,
      String image,
      Function<Group, List<EnvVar>> mode,
      Function<DaemonSet, Workload> workload) {
    Map<Component, Workload> workloads = new TreeMap<>();
    for (Group group : Group.of(plan, NodeConfigs.read(texts))) {
      List<EnvVar> environment = new ArrayList<>(environment(settings, plan, group));
      environment.addAll(mode.apply(group));
      workloads.put(
          group.component(), workload.apply(daemonSet(settings, image, group, environment)));
    }
    return workloads;
  }

  private static DaemonSet daemonSet(
      ChildSettings settings, String image, Group group, List<EnvVar> environment) {
    Component component = group.component();
    // kube-vip reaches the API through the load balancers of its own node. So a holder whose API
    // server dies keeps the address, and one without a load balancer loses the Lease.
    PodSpecBuilder pod =
        new PodSpecBuilder()
            .withTerminationGracePeriodSeconds(GRACE_SECONDS)
            .withVolumes(Kubeconfig.volume())
            .withContainers(container(settings, image, group, environment));
    DaemonSet set =
        Operand.daemonSet(
            settings.seatedOnly(group.nodes()),
            Names.vip(settings.endpoint()) + component.text().substring("vip".length()),
            component.text(),
            Kubeconfig.annotations(),
            pod);
    return new DaemonSetBuilder(set)
        .editMetadata()
        .addToAnnotations(Labels.ADDRESSES, IpAddress.join(",", group.addresses()))
        .endMetadata()
        .editSpec()
        .editTemplate()
        .editSpec()
        .withServiceAccountName(SERVICE_ACCOUNT)
        .withAutomountServiceAccountToken(true)
        .endSpec()
        .endTemplate()
        .endSpec()
        .build();
  }

  private static Container container(
      ChildSettings settings, String image, Group group, List<EnvVar> environment) {
    int metrics = new PortSlot(settings.slot()).kubeVipPort(group.network());
    return Operand.container("kube-vip", image)
        // Its health port is no use: it keeps a process alive that has lost its Lease and does
        // nothing any more. The server for metrics ends with the rest.
        .withArgs("manager", "--prometheusHTTPServer=127.0.0.1:" + metrics)
        .withEnv(environment)
        .withVolumeMounts(Kubeconfig.mount())
        .withSecurityContext(Operand.user(0, "NET_ADMIN", "NET_RAW").build())
        .withResources(Operand.resources("50m", "32Mi", "128Mi"))
        // A frozen kube-vip loses the Lease, but not the address. A new one removes it first.
        .withLivenessProbe(Operand.probe("/", metrics, 5, 2).withTimeoutSeconds(2).build())
        .build();
  }

  /** What all modes need. */
  private static List<EnvVar> environment(ChildSettings settings, EndpointPlan plan, Group group) {
    int api = ClientPort.of(plan).listeningPort(new PortSlot(settings.slot()));
    return List.of(
        field("vip_nodename", "spec.nodeName"),
        Kubeconfig.server(api),
        env("cp_enable", "true"),
        env("svc_enable", "false"),
        env("address", IpAddress.join(",", group.addresses())),
        env("vip_subnet", Integer.toString(group.addresses().iterator().next().family().bits())),
        env("vip_interface", group.iface()),
        env("port", Integer.toString(plan.port())));
  }
}
