package dev.mainstay.operator.endpoint;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec;
import io.fabric8.kubernetes.client.utils.Serialization;

/** Makes specs from YAML, as users write them. Omitted fields get their defaults. */
public final class Specs {
  private Specs() {}

  /** {@code fields}: a YAML flow, such as {@code port: 7443, failover: {profile: Fast}}. */
  public static ControlPlaneEndpointSpec of(String fields) {
    // Without the first line the text would be parsed as JSON.
    return Serialization.unmarshal("---\n{" + fields + "}", ControlPlaneEndpointSpec.class);
  }

  /** A spec with one virtual IP and these fields. */
  public static ControlPlaneEndpointSpec with(String fields) {
    return of("virtualIPs: [{address: 192.0.2.100}], " + fields);
  }
}
