package dev.mainstay.operator.vrrp.dataplane;

import dev.mainstay.operator.kube.Labels;
import io.fabric8.kubernetes.api.model.Capabilities;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.SeccompProfile;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Parts that the DaemonSets share.
 *
 * <p>They have no owner references, because deleting the resource must not remove the address. They
 * have no zero values and no empty lists, because the API server drops them. The operator would see
 * a difference and apply the DaemonSet again and again.
 */
public final class Operand {
  /** A pod that runs an older template keeps running until the operator replaces it. */
  private static final String ON_DELETE = "OnDelete";

  private Operand() {}

  /** {@code annotations}: of the pod; if one changes, the pod is replaced. */
  public static DaemonSet daemonSet(
      ChildSettings settings,
      String name,
      String component,
      Map<String, String> annotations,
      PodSpecBuilder pod) {
    var metadata =
        new ObjectMetaBuilder()
            .withName(name)
            .withNamespace(settings.namespace())
            .withLabels(new TreeMap<>(Labels.operand(settings.endpoint(), component)))
            .withAnnotations(
                Map.of(Labels.SEATED, String.join(",", new TreeSet<>(settings.seated()))))
            .build();
    return daemonSet(
        metadata,
        Map.of(Labels.ENDPOINT, settings.endpoint(), Labels.COMPONENT, component),
        annotations,
        onNodes(pod, places(settings.nodeSelector(), settings.seated()), settings.pullSecrets()));
  }

  /** Lets the pod run on the network of these nodes, whatever taints they have. */
  public static PodSpec onNodes(
      PodSpecBuilder pod, List<NodeSelectorTerm> places, List<String> pullSecrets) {
    pod.withHostNetwork(true)
        // The pods resolve no names, and they start before the cluster's DNS.
        .withDnsPolicy("Default")
        .withPriorityClassName("system-node-critical")
        .withAutomountServiceAccountToken(false)
        .withEnableServiceLinks(false)
        .withNewAffinity()
        .withNewNodeAffinity()
        .withNewRequiredDuringSchedulingIgnoredDuringExecution()
        .withNodeSelectorTerms(places)
        .endRequiredDuringSchedulingIgnoredDuringExecution()
        .endNodeAffinity()
        .endAffinity()
        .addNewToleration()
        .withOperator("Exists")
        .endToleration();
    for (String secret : pullSecrets) {
      pod.addToImagePullSecrets(new LocalObjectReference(secret));
    }
    return pod.build();
  }

  /** The pods get the labels of the DaemonSet. {@code selector}: those that no other one has. */
  public static DaemonSet daemonSet(
      ObjectMeta metadata,
      Map<String, String> selector,
      Map<String, String> annotations,
      PodSpec pod) {
    return new DaemonSetBuilder()
        .withMetadata(metadata)
        .withNewSpec()
        .withNewSelector()
        .withMatchLabels(new TreeMap<>(selector))
        .endSelector()
        .withNewUpdateStrategy()
        .withType(ON_DELETE)
        .endUpdateStrategy()
        .withNewTemplate()
        .withNewMetadata()
        .withLabels(metadata.getLabels())
        .withAnnotations(new TreeMap<>(annotations))
        .endMetadata()
        .withSpec(pod)
        .endTemplate()
        .endSpec()
        .build();
  }

  /**
   * The selected nodes, plus the nodes that run VRRP, listed by name. With a node selector alone, a
   * node that loses its label would lose all its pods at once, even the holder.
   */
  public static List<NodeSelectorTerm> places(
      @Nullable Map<String, String> labels, Collection<String> seated) {
    List<NodeSelectorTerm> places = new ArrayList<>();
    if (labels != null) {
      places.add(selected(labels));
    }
    for (String node : new TreeSet<>(seated)) {
      var named = new NodeSelectorRequirement("metadata.name", "In", List.of(node));
      places.add(new NodeSelectorTerm(List.of(), List.of(named)));
    }
    return places;
  }

  private static NodeSelectorTerm selected(Map<String, String> labels) {
    List<NodeSelectorRequirement> all = new ArrayList<>();
    if (labels.isEmpty()) {
      all.add(new NodeSelectorRequirement(Labels.CONTROL_PLANE, "Exists", List.of()));
    }
    new TreeMap<>(labels)
        .forEach((key, value) -> all.add(new NodeSelectorRequirement(key, "In", List.of(value))));
    return new NodeSelectorTerm(all, List.of());
  }

  public static EnvVar env(String name, String value) {
    return new EnvVarBuilder().withName(name).withValue(value).build();
  }

  public static EnvVar field(String name, String path) {
    return new EnvVarBuilder()
        .withName(name)
        .withNewValueFrom()
        .withNewFieldRef()
        .withApiVersion("v1")
        .withFieldPath(path)
        .endFieldRef()
        .endValueFrom()
        .build();
  }

  public static VolumeMount readOnly(String volume, String path) {
    return new VolumeMountBuilder().withName(volume).withMountPath(path).withReadOnly(true).build();
  }

  public static Volume configMap(String volume, String configMap) {
    return new VolumeBuilder()
        .withName(volume)
        .withNewConfigMap()
        .withName(configMap)
        .withDefaultMode(READABLE)
        .endConfigMap()
        .build();
  }

  public static ContainerBuilder container(String name, String image) {
    return new ContainerBuilder()
        .withName(name)
        .withImage(image)
        .withImagePullPolicy("IfNotPresent")
        // Kubernetes then keeps the end of a failed container's log, so the resource can show it.
        .withTerminationMessagePolicy("FallbackToLogsOnError");
  }

  /** For a container that runs as this user and group, with only these capabilities. */
  public static SecurityContextBuilder user(long id, String... capabilities) {
    return new SecurityContextBuilder()
        .withRunAsUser(id)
        .withRunAsGroup(id)
        .withReadOnlyRootFilesystem(true)
        .withAllowPrivilegeEscalation(false)
        .withCapabilities(new Capabilities(List.of(capabilities), List.of("ALL")))
        .withSeccompProfile(new SeccompProfile(null, "RuntimeDefault"));
  }

  /** For the whole pod, because its containers share files and may signal each other. */
  public static void setSeLinuxType(PodSpecBuilder pod, String type) {
    if (!type.isEmpty()) {
      pod.editOrNewSecurityContext()
          .withNewSeLinuxOptions()
          .withType(type)
          .endSeLinuxOptions()
          .endSecurityContext();
    }
  }

  /** Asks for a page on loopback. The API server's defaults are named, too. */
  public static ProbeBuilder probe(String path, int port, int periodSeconds, int failures) {
    return new ProbeBuilder()
        .withNewHttpGet()
        .withHost("127.0.0.1")
        .withPath(path)
        .withNewPort(port)
        .withScheme("HTTP")
        .endHttpGet()
        .withPeriodSeconds(periodSeconds)
        .withTimeoutSeconds(1)
        .withFailureThreshold(failures)
        .withSuccessThreshold(1);
  }

  public static ResourceRequirements resources(String cpu, String memory, String memoryLimit) {
    return new ResourceRequirementsBuilder()
        .addToRequests("cpu", new Quantity(cpu))
        .addToRequests("memory", new Quantity(memory))
        .addToLimits("memory", new Quantity(memoryLimit))
        .build();
  }

  /** File mode 0644, the default of the API server. */
  public static final int READABLE = 420;
}
