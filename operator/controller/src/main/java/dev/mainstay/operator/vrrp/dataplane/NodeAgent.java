package dev.mainstay.operator.vrrp.dataplane;

import static dev.mainstay.operator.vrrp.dataplane.Operand.env;
import static dev.mainstay.operator.vrrp.dataplane.Operand.field;
import static dev.mainstay.operator.vrrp.dataplane.Operand.readOnly;

import dev.mainstay.operator.kube.Names;
import dev.mainstay.operator.protocol.net.PortSlot;
import dev.mainstay.operator.token.TokenSecret;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import java.util.List;
import java.util.Map;

/**
 * The pod of the node agent. Its containers share their process ids, because the agent may have to
 * watch and reload another one.
 */
public final class NodeAgent {
  public static final String JVM_OPTIONS = "@/app/agent.options";

  private static final String RUN = "/run/mainstay";
  // A program in the same pod needs about a second to give up the addresses.
  public static final long GRACE_SECONDS = 10L;

  private static final int OWNER_READS = 0400;

  private NodeAgent() {}

  /** The DaemonSet as it is applied. {@code others}: further containers of the pod. */
  public static DaemonSet daemonSet(ChildSettings settings, Container... others) {
    PodSpecBuilder pod =
        new PodSpecBuilder()
            .withShareProcessNamespace(true)
            .withTerminationGracePeriodSeconds(GRACE_SECONDS)
            .withInitContainers(kernel(settings).build())
            .withContainers(others)
            .withVolumes(
                run(), networkSettings(), vipConfig(settings.endpoint()), acceptedTokens());
    Operand.setSeLinuxType(pod, settings.seLinuxType());
    ContainerBuilder agent = agent(settings);
    // k3s and RKE2 have no such file, and would get an empty folder of its name.
    if (!settings.layout().rancher()) {
      pod.addToVolumes(kubeletConfig());
      agent.addToVolumeMounts(readOnly("kubelet", "/host/kubelet.conf"));
    }
    pod.addToContainers(agent.build());
    return Operand.daemonSet(settings, Names.vip(settings.endpoint()), "vip", Map.of(), pod);
  }

  /** Only this container can write the node's kernel settings. It ends before the others start. */
  private static ContainerBuilder kernel(ChildSettings settings) {
    return new ContainerBuilder()
        .withName("kernel")
        .withImage(settings.vipImage())
        .withImagePullPolicy("IfNotPresent")
        .withCommand("/usr/local/bin/kernel-setup.sh")
        .addToVolumeMounts(
            new VolumeMountBuilder().withName("ipv4").withMountPath("/host/ipv4").build())
        // Root owns these files, so no capability is needed.
        .withSecurityContext(Operand.user(0).build())
        .withResources(Operand.resources("10m", "16Mi", "64Mi"));
  }

  private static ContainerBuilder agent(ChildSettings settings) {
    ContainerBuilder agent =
        base(
                settings,
                "agent",
                JavaCommand.of(JVM_OPTIONS, "dev.mainstay.operator.agent.runtime.AgentMain"))
            .addToEnv(env("MAINSTAY_HTTP_PORT", Integer.toString(settings.pagePort())))
            .addToVolumeMounts(runMount(), readOnly("vip", "/etc/mainstay/vip"))
            // NET_ADMIN is for addresses and nftables, NET_RAW for ARP and for waking clients.
            // NET_BIND_SERVICE is for the port from which the load balancers take commands.
            // SYS_NICE
            // is for the thread that has to notice the loss of an address before a backup takes
            // over.
            .withSecurityContext(
                Operand.user(0, "NET_ADMIN", "NET_BIND_SERVICE", "NET_RAW", "SYS_NICE").build());
    return serving(agent, new PortSlot(settings.slot()).statusPort());
  }

  /** Adds what every agent needs: its memory settings, the tokens and the port of its pages. */
  public static ContainerBuilder serving(ContainerBuilder agent, int port) {
    return agent
        .addToEnv(
            // glibc reserves memory for each core otherwise, and the agent rarely uses two at once.
            env("MALLOC_ARENA_MAX", "1"))
        .addToVolumeMounts(readOnly("token", "/etc/mainstay/token"))
        // A PodMonitor finds the port by its name. On the node's network both numbers are the same.
        .addNewPort()
        .withName("status")
        .withContainerPort(port)
        .withHostPort(port)
        .withProtocol("TCP")
        .endPort()
        .withResources(Operand.resources("20m", "64Mi", "128Mi"))
        // A JVM starts slowly on a node that boots. A startup probe would also delay readiness.
        .withLivenessProbe(
            Operand.probe("/healthz", port, 10, 3).withInitialDelaySeconds(60).build());
  }

  /** A container of Mainstay's own image. */
  public static ContainerBuilder base(ChildSettings settings, String name, String... command) {
    var slot = new PortSlot(settings.slot());
    List<EnvVar> env =
        List.of(
            field("NODE_NAME", "spec.nodeName"),
            env("MAINSTAY_SLOT_BASE", Integer.toString(slot.firstPort())));
    return Operand.container(name, settings.vipImage()).withCommand(command).withEnv(env);
  }

  /** The folder that the containers of the pod share. */
  public static VolumeMount runMount() {
    return new VolumeMountBuilder().withName("run").withMountPath(RUN).build();
  }

  public static Volume run() {
    return new VolumeBuilder()
        .withName("run")
        .withNewEmptyDir()
        .withMedium("Memory")
        .withSizeLimit(new Quantity("8Mi"))
        .endEmptyDir()
        .build();
  }

  private static Volume networkSettings() {
    return new VolumeBuilder()
        .withName("ipv4")
        .withNewHostPath()
        .withPath("/proc/sys/net/ipv4")
        .withType("Directory")
        .endHostPath()
        .build();
  }

  /**
   * Digests of the tokens that may read the status. The volume is optional, because a missing
   * Secret must not keep the pod from starting.
   */
  public static Volume acceptedTokens() {
    return new VolumeBuilder()
        .withName("token")
        .withNewSecret()
        .withSecretName(TokenSecret.DIGESTS)
        .withDefaultMode(OWNER_READS)
        .withOptional(true)
        .addNewItem()
        .withKey(TokenSecret.ACCEPTED_KEY)
        .withPath(TokenSecret.ACCEPTED_KEY)
        .endItem()
        .endSecret()
        .build();
  }

  /**
   * Mounts only this file, because its folder contains the keys of the cluster. The volume has no
   * type, so that the pod also starts on a node without the file; the container runtime then
   * creates an empty folder.
   */
  private static Volume kubeletConfig() {
    return new VolumeBuilder()
        .withName("kubelet")
        .withNewHostPath()
        .withPath("/etc/kubernetes/kubelet.conf")
        .endHostPath()
        .build();
  }

  /** Optional, because the first configuration needs the interfaces that the agents report. */
  private static Volume vipConfig(String endpoint) {
    return new VolumeBuilder()
        .withName("vip")
        .withNewConfigMap()
        .withName(Names.vip(endpoint))
        .withDefaultMode(Operand.READABLE)
        .withOptional(true)
        .endConfigMap()
        .build();
  }
}
