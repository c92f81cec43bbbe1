package dev.mainstay.operator.endpoint.plan;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec;
import dev.mainstay.api.v1alpha1.VirtualIP;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An entry of {@code spec.virtualIPs} at its {@code index}, with the address parsed. */
public record VirtualAddress(
    int index, IpAddress address, @Nullable String iface, @Nullable String preferredNode) {
  /** Without entries that have no address in them: {@code SpecPolicy} refuses such a spec. */
  public static List<VirtualAddress> of(ControlPlaneEndpointSpec spec) {
    List<VirtualAddress> parsed = new ArrayList<>();
    for (int i = 0; i < spec.virtualIPs().size(); i++) {
      int index = i;
      VirtualIP vip = spec.virtualIPs().get(i);
      IpAddress.parse(String.valueOf(vip.address()))
          .ifPresent(
              address ->
                  parsed.add(new VirtualAddress(index, address, vip.iface(), vip.preferredNode())));
    }
    return parsed;
  }

  public static List<IpAddress> addresses(ControlPlaneEndpointSpec spec) {
    return of(spec).stream().map(VirtualAddress::address).toList();
  }
}
