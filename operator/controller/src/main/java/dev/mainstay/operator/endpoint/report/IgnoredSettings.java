package dev.mainstay.operator.endpoint.report;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec.Profile;
import dev.mainstay.api.v1alpha1.HAProxyKeepalived;
import dev.mainstay.api.v1alpha1.KubeVip;
import dev.mainstay.api.v1alpha1.VirtualIP;
import dev.mainstay.api.v1alpha1.Warning;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Warnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The fields of an endpoint that are set and do nothing. A rule of the CRD would make a stored
 * resource with such a field unwritable. Pure.
 */
final class IgnoredSettings {
  private IgnoredSettings() {}

  /** {@code nodes}: the selected ones. */
  static List<Warning> of(ControlPlaneEndpointSpec spec, Set<String> nodes) {
    List<Warning> found = new ArrayList<>();
    boolean kubeVip = spec.provider() == ControlPlaneEndpointSpec.Provider.KubeVip;
    String provider = "with the provider %s. Remove it".formatted(spec.provider());
    if (!kubeVip && !spec.kubeVip().equals(KubeVip.DEFAULT)) {
      found.add(warning("spec.kubeVip", provider + ", or set spec.provider to KubeVip"));
    }
    if (spec.routed() && !spec.kubeVip().lease().equals(KubeVip.DEFAULT.lease())) {
      found.add(warning("spec.kubeVip.lease", "with BGP. Remove it"));
    }
    if (kubeVip
        && spec.haproxyKeepalived().virtualRouterId()
            != HAProxyKeepalived.DEFAULT.virtualRouterId()) {
      found.add(warning("spec.haproxyKeepalived.virtualRouterId", provider));
    }
    if (kubeVip && spec.failover().profile() != Profile.Balanced) {
      found.add(warning("spec.failover.profile", provider));
    }
    if (kubeVip && spec.failover().preempt()) {
      found.add(warning("spec.failover.preempt", provider));
    }
    for (int i = 0; i < spec.virtualIPs().size(); i++) {
      VirtualIP vip = spec.virtualIPs().get(i);
      String node = vip.preferredNode();
      String field = "spec.virtualIPs[%d].preferredNode".formatted(i);
      if (node != null && kubeVip) {
        found.add(warning(field, provider));
      } else if (node != null && !nodes.isEmpty() && !nodes.contains(node)) {
        found.add(
            warning(
                field,
                "while no selected Node is named %s. Correct it as kubectl get nodes shows it"
                    .formatted(node)));
      }
    }
    return found;
  }

  private static Warning warning(String field, String when) {
    return Warnings.ignored(EndpointReason.SETTING_IGNORED, field, when);
  }
}
