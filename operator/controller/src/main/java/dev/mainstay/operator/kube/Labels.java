package dev.mainstay.operator.kube;

import dev.mainstay.operator.protocol.net.IpAddress;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Labels and annotations of all objects that the operator creates. They are API: users select by
 * them.
 */
public final class Labels {
  public static final String NAME = "app.kubernetes.io/name";
  public static final String MANAGED_BY = "app.kubernetes.io/managed-by";
  public static final String ENDPOINT = "mainstay.dev/endpoint";
  public static final String POOL = "mainstay.dev/pool";
  public static final String COMPONENT = "mainstay.dev/component";
  public static final String CONFIG_HASH = "mainstay.dev/config-hash";
  public static final String CA_HASH = "mainstay.dev/ca-hash";
  public static final String NUDGE = "mainstay.dev/nudge";
  public static final String ALLOCATION = "mainstay.dev/allocation";

  /** On a DaemonSet: the nodes that keep its pods even if their labels no longer match. */
  public static final String SEATED = "mainstay.dev/seated";

  /**
   * On a DaemonSet whose pods add virtual IPs to their node, and on an EndpointSlice that leads to
   * one: these addresses. Set by users on a Service: the addresses that it asks for.
   */
  public static final String ADDRESSES = "mainstay.dev/addresses";

  /**
   * Set by users on the resource: the node that should hold the virtual IPs. The operator never
   * removes it.
   */
  public static final String SWITCHOVER = "mainstay.dev/switchover";

  /** Set by users on the resource: the addresses, port and interfaces that clients may lose. */
  public static final String GIVE_UP = "mainstay.dev/give-up";

  /**
   * Set by users on the resource: virtual IPs that no kube-vip or keepalived on their node manages.
   */
  public static final String ADOPT = "mainstay.dev/adopt";

  /** Set by users on the resource: virtual IPs that stay on their node when it is deleted. */
  public static final String KEEP = "mainstay.dev/keep";

  /** Set by users on an EtcdTopology: each new value asks for a backup. */
  public static final String BACKUP = "mainstay.dev/backup";

  /** On the ConfigMap of the agents: the virtualRouterId from which the ids were given. */
  public static final String FIRST_ROUTER_ID = "mainstay.dev/first-router-id";

  /** Label of every control-plane node. kubeadm leaves its value empty, k3s and RKE2 use "true". */
  public static final String CONTROL_PLANE = "node-role.kubernetes.io/control-plane";

  /** k3s and RKE2 set it to "true" on the nodes that run a member of etcd. */
  public static final String ETCD = "node-role.kubernetes.io/etcd";

  public static final String MAINSTAY = "mainstay";

  private Labels() {}

  /** What the annotation {@link #ADDRESSES} names. */
  public static List<IpAddress> addresses(HasMetadata object) {
    String named = annotation(object, ADDRESSES);
    return named == null ? List.of() : IpAddress.parseAll(List.of(named.split(",", -1)));
  }

  /** The annotation's value; null if the object does not have it. */
  public static @Nullable String annotation(HasMetadata object, String key) {
    Map<String, String> annotations = object.getMetadata().getAnnotations();
    return annotations == null ? null : annotations.get(key);
  }

  /** Labels of one operand; {@code component} is {@code lb-a}, {@code lb-b} or {@code vip}. */
  public static Map<String, String> operand(String endpoint, String component) {
    return Map.of(NAME, MAINSTAY, MANAGED_BY, MAINSTAY, ENDPOINT, endpoint, COMPONENT, component);
  }
}
