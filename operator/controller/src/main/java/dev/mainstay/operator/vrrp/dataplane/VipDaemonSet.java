package dev.mainstay.operator.vrrp.dataplane;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;

/** The DaemonSet of keepalived and the node agent, which watches and reloads it. */
public final class VipDaemonSet {
  private VipDaemonSet() {}

  /** The DaemonSet as it is applied. */
  public static DaemonSet of(ChildSettings settings) {
    return NodeAgent.daemonSet(
        settings,
        keepalived(
                NodeAgent.base(settings, "keepalived", "/usr/local/bin/keepalived-entrypoint.sh"))
            .build());
  }

  /** Adds what every keepalived needs. */
  public static ContainerBuilder keepalived(ContainerBuilder container) {
    return container
        .addToVolumeMounts(NodeAgent.runMount())
        // keepalived calls setgroups before each check, which needs SETGID although the user stays
        // root. Real-time scheduling needs SYS_NICE.
        .withSecurityContext(Operand.user(0, "NET_ADMIN", "NET_RAW", "SETGID", "SYS_NICE").build())
        // We request far more CPU than keepalived uses. A saturated node divides CPU time according
        // to the pods' requests. This matters for the checks, which have no real-time priority, and
        // for keepalived itself if the kernel refuses that priority. If an advertisement is late by
        // three intervals, the address moves without a reason.
        .withResources(Operand.resources("200m", "16Mi", "128Mi"));
  }
}
