package dev.mainstay.operator.endpoint.dataplane.haproxy;

import static dev.mainstay.operator.vrrp.dataplane.Operand.configMap;
import static dev.mainstay.operator.vrrp.dataplane.Operand.env;
import static dev.mainstay.operator.vrrp.dataplane.Operand.field;
import static dev.mainstay.operator.vrrp.dataplane.Operand.readOnly;

import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Names;
import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.net.PortSlot;
import dev.mainstay.operator.protocol.report.ConnectionLoad;
import dev.mainstay.operator.vrrp.dataplane.ChildSettings;
import dev.mainstay.operator.vrrp.dataplane.ConfigMaps;
import dev.mainstay.operator.vrrp.dataplane.Operand;
import dev.mainstay.operator.vrrp.plan.Component;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The DaemonSets of the two load balancers. Both run on every node and listen on the same port, so
 * that one serves while the other is replaced. They declare no ports, because the scheduler would
 * not place two pods with the same port on a node.
 */
public final class LbDaemonSet {
  private static final String SERVERS = "servers";

  /** One of the two load balancers of a node. */
  public enum Twin {
    A(Component.LB_A, "a"),
    B(Component.LB_B, "b");

    private final Component component;
    private final String text;

    Twin(Component component, String text) {
      this.component = component;
      this.text = text;
    }

    public Component component() {
      return component;
    }

    private int healthPort(PortSlot slot) {
      return this == A ? slot.healthPortA() : slot.healthPortB();
    }
  }

  /** The chart makes this Secret, and Kubernetes puts a token without rights into it. */
  public static final String TOKEN_SECRET = "mainstay-health-check";

  private static final String TOKEN_VOLUME = "health-check";

  // Two processes can share a port only if they run as the same user.
  private static final long USER = 10099L;

  private static final int PAUSED_READERS = 500;

  /** The default maximum of net.ipv4.tcp_wmem, and the fixed buffer towards the API server. */
  private static final int PAUSED_READER_KIB = 4096 + 512;

  private LbDaemonSet() {}

  /**
   * What only the pods of the load balancers need.
   *
   * @param maxConnections maximum of one HAProxy process; determines its memory limit
   * @param caHash hash of the certificate authorities that the load balancers trust
   */
  public record Settings(String image, int maxConnections, String caHash) {}

  /**
   * Configuration of the load balancers. It never changes. A new text gets a new name, and the old
   * ConfigMap is kept while a pod or a template names it.
   */
  public static ConfigMap config(ChildSettings settings, String haproxyCfg) {
    String hash = ConfigHash.of(haproxyCfg);
    return new ConfigMapBuilder()
        .withMetadata(
            ConfigMaps.metadata(settings, Names.loadBalancerConfig(settings.endpoint(), hash), "lb")
                .addToAnnotations(Labels.CONFIG_HASH, hash)
                .build())
        .withData(
            new TreeMap<>(Map.of("haproxy.cfg", haproxyCfg, ServerScript.FILE, ServerScript.TEXT)))
        .withImmutable(true)
        .build();
  }

  /**
   * The DaemonSet as it is applied.
   *
   * @param configMapName ConfigMap with the key {@code haproxy.cfg}
   * @param hash of that text
   */
  public static DaemonSet of(
      ChildSettings settings, Settings lb, Twin twin, String configMapName, String hash) {
    int healthPort = twin.healthPort(new PortSlot(settings.slot()));
    List<EnvVar> env =
        List.of(
            field("NODE_NAME", "spec.nodeName"),
            env("MAINSTAY_TWIN", twin.text),
            env("MAINSTAY_HEALTH_PORT", Integer.toString(healthPort)),
            env("MAINSTAY_CONFIG_HASH", hash));
    List<VolumeMount> mounts =
        List.of(
            readOnly("config", "/etc/mainstay/lb"),
            readOnly(SERVERS, "/etc/mainstay/servers"),
            readOnly("ca", "/etc/mainstay/ca"));
    PodSpecBuilder pod =
        new PodSpecBuilder()
            .withTerminationGracePeriodSeconds(ConnectionLoad.STOP_SECONDS)
            .withInitContainers(check(lb, env, mounts))
            .withContainers(haproxy(lb, env, mounts, healthPort))
            .withVolumes(
                configMap("config", configMapName),
                servers(settings),
                configMap("ca", "kube-root-ca.crt"),
                token());
    return Operand.daemonSet(
        settings,
        Names.loadBalancer(settings.endpoint(), twin.text),
        twin.component.text(),
        Map.of(Labels.CONFIG_HASH, hash, Labels.CA_HASH, lb.caHash()),
        pod);
  }

  /** Projected, because such a volume is in memory, and HAProxy reads the list every second. */
  private static Volume servers(ChildSettings settings) {
    return new VolumeBuilder()
        .withName(SERVERS)
        .withNewProjected()
        .withDefaultMode(Operand.READABLE)
        .addNewSource()
        .withNewConfigMap()
        .withName(Names.loadBalancerServers(settings.endpoint()))
        .endConfigMap()
        .endSource()
        .endProjected()
        .build();
  }

  /**
   * Optional, because clients are also served without the token. A projected token would expire
   * while the API is down. For a variable, the kubelet would need the API to restart the container.
   */
  private static Volume token() {
    return new VolumeBuilder()
        .withName(TOKEN_VOLUME)
        .withNewSecret()
        .withSecretName(TOKEN_SECRET)
        .withOptional(true)
        .withDefaultMode(Operand.READABLE)
        .endSecret()
        .build();
  }

  /**
   * Checks the configuration. If HAProxy refuses it, the pod does not start, and the other load
   * balancer goes on serving.
   */
  private static Container check(Settings lb, List<EnvVar> env, List<VolumeMount> mounts) {
    return Operand.container("check", lb.image())
        .withCommand("/usr/local/bin/lb-entrypoint.sh", "check")
        .withEnv(env)
        .withVolumeMounts(mounts)
        .withSecurityContext(Operand.user(USER).withRunAsNonRoot(true).build())
        .withResources(Operand.resources("10m", "32Mi", "256Mi"))
        .build();
  }

  private static Container haproxy(
      Settings lb, List<EnvVar> env, List<VolumeMount> mounts, int healthPort) {
    return Operand.container("haproxy", lb.image())
        .withCommand("/usr/local/bin/lb-entrypoint.sh")
        .withEnv(env)
        .withVolumeMounts(mounts)
        .addToVolumeMounts(readOnly(TOKEN_VOLUME, "/etc/mainstay/health-check"))
        .withSecurityContext(Operand.user(USER).withRunAsNonRoot(true).build())
        .withResources(Operand.resources("50m", "64Mi", memoryLimit(lb)))
        // The kubelet asks for the readiness as soon as the process has started.
        .withStartupProbe(Operand.probe("/healthz", healthPort, 1, 30).build())
        // Independent of the API servers, because restarting a load balancer repairs none of them.
        .withLivenessProbe(
            Operand.probe("/healthz", healthPort, 2, 3)
                // The stop hook waits until all connections have ended, but a frozen process ends
                // none.
                .withTerminationGracePeriodSeconds(2L)
                .build())
        .withReadinessProbe(Operand.probe("/backends", healthPort, 5, 2).build())
        .withNewLifecycle()
        .withNewPreStop()
        .withNewExec()
        .withCommand("/usr/local/bin/lb-stop.sh")
        .endExec()
        .endPreStop()
        .endLifecycle()
        .build();
  }

  /**
   * Each connection may fill one buffer of 16 KiB for each direction, and needs some memory for
   * itself and its sockets. A client that stops reading also fills the kernel's buffers, which
   * cgroup v2 charges to the container.
   */
  private static String memoryLimit(Settings lb) {
    int paused = Math.min(PAUSED_READERS, lb.maxConnections());
    int mebibytes =
        Math.max(
            1024, 256 + Math.ceilDiv(lb.maxConnections() * 40 + paused * PAUSED_READER_KIB, 1024));
    // The API server turns 1024Mi into 1Gi. The operator would take that for a change by somebody
    // else and apply the DaemonSet again and again.
    return mebibytes % 1024 == 0 ? mebibytes / 1024 + "Gi" : mebibytes + "Mi";
  }
}
