package dev.mainstay.operator.etcd.drain;

import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.vrrp.dataplane.Operand;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import java.util.Map;
import java.util.TreeMap;

/** Describes the budget and the pods of a node. */
public final class GuardManifests {
  /** Not that of the other pods: whoever restarts them by their label must not free all drains. */
  public static final String APPLICATION = "mainstay-drain-guard";

  /** The annotation has the whole name of the node; the label may be cut. */
  public static final String NODE = "mainstay.dev/node";

  private static final long NOBODY = 10098;

  private GuardManifests() {}

  public static PodDisruptionBudget budget(String node, HasMetadata owner) {
    return new PodDisruptionBudgetBuilder()
        .withMetadata(metadata(node, Role.GUARD, owner))
        .withNewSpec()
        // With maxUnavailable, Kubernetes would ask the pod's controller for its scale.
        .withNewMinAvailable(1)
        .withUnhealthyPodEvictionPolicy("IfHealthyBudget")
        .withNewSelector()
        .withMatchLabels(selector(node, Role.GUARD))
        .endSelector()
        .endSpec()
        .build();
  }

  /** The budget is its controller, because kubectl drain refuses a pod that has none. */
  public static Pod pod(
      String node, Role role, PodDisruptionBudget budget, GuardSettings settings) {
    return new PodBuilder()
        .withMetadata(metadata(node, role, budget))
        .withNewSpec()
        .withNodeName(node)
        // A budget does not protect a pod that is Pending or Failed. So the pod needs no network
        // plugin, and the kubelet does not evict it.
        .withHostNetwork(true)
        .withDnsPolicy("Default")
        .withPriorityClassName("system-node-critical")
        .addNewToleration()
        .withOperator("Exists")
        .endToleration()
        // A deletion then needs no kubelet.
        .withTerminationGracePeriodSeconds(0L)
        .withAutomountServiceAccountToken(false)
        .withEnableServiceLinks(false)
        .withImagePullSecrets(
            settings.pullSecrets().stream().map(LocalObjectReference::new).toList())
        .withContainers(
            Operand.container("sleep", settings.image())
                // As process 1, sleep would ignore SIGTERM and use up a drain's --grace-period.
                .withCommand("/bin/sh", "-c", "trap 'exit 0' TERM; sleep infinity & wait")
                .withSecurityContext(Operand.user(NOBODY).withRunAsNonRoot(true).build())
                .withResources(Operand.resources("1m", "2Mi", "32Mi"))
                .build())
        .endSpec()
        .build();
  }

  private static Map<String, String> selector(String node, Role role) {
    return new TreeMap<>(Map.of(Labels.COMPONENT, role.component(), NODE, Role.label(node)));
  }

  private static ObjectMeta metadata(String node, Role role, HasMetadata owner) {
    return new ObjectMetaBuilder()
        .withName(role.podName(node))
        .withNamespace(owner.getMetadata().getNamespace())
        .addToLabels(Labels.NAME, APPLICATION)
        .addToLabels(selector(node, role))
        .addToAnnotations(NODE, node)
        .addNewOwnerReference()
        .withApiVersion(owner.getApiVersion())
        .withKind(owner.getKind())
        .withName(owner.getMetadata().getName())
        .withUid(owner.getMetadata().getUid())
        .withController(true)
        .endOwnerReference()
        .build();
  }
}
