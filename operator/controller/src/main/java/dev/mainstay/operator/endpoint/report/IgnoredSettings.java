package dev.mainstay.operator.endpoint.report;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec;
import dev.mainstay.api.v1alpha1.KubeVip;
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
    List<String> foreign = spec.fieldsOfTheOtherProvider();
    foreign.forEach(
        field ->
            found.add(warning(field, "with this provider. Remove it, or change spec.provider")));
    if (spec.routed() && !spec.kubeVip().lease().equals(KubeVip.DEFAULT.lease())) {
      found.add(warning("spec.kubeVip.lease", "with BGP. Remove it"));
    }
    for (int i = 0; i < spec.virtualIPs().size(); i++) {
      String node = spec.virtualIPs().get(i).preferredNode();
      String field = "spec.virtualIPs[%d].preferredNode".formatted(i);
      if (node != null && !foreign.contains(field) && !nodes.isEmpty() && !nodes.contains(node)) {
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
