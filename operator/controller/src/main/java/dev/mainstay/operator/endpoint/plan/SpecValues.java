package dev.mainstay.operator.endpoint.plan;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec.Profile;
import dev.mainstay.api.v1alpha1.VirtualIP;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.vrrp.plan.NodeFacts;
import dev.mainstay.operator.vrrp.plan.Placement;
import dev.mainstay.operator.vrrp.plan.Timing;
import dev.mainstay.operator.vrrp.plan.VirtualAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Turns fields of a spec into the plain records with which VRRP is planned. */
public final class SpecValues {
  /** The interface of addresses that are announced by BGP. */
  public static final String LOOPBACK = "lo";

  private SpecValues() {}

  /** Without entries that have no address in them: {@code SpecPolicy} refuses such a spec. */
  public static List<VirtualAddress> virtualIps(ControlPlaneEndpointSpec spec) {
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
    return virtualIps(spec).stream().map(VirtualAddress::address).toList();
  }

  public static Timing timing(Profile profile) {
    return switch (profile) {
      case Fast -> Timing.FAST;
      case Balanced -> Timing.BALANCED;
      case Relaxed -> Timing.RELAXED;
    };
  }

  /** Finds the place on one node; empty if there is none, or if its agent never reported. */
  public static Optional<Placement> placement(
      ControlPlaneEndpointSpec spec, NodeFacts node, VirtualAddress vip) {
    return spec.routed()
        ? Optional.ofNullable(node.address())
            .filter(address -> node.agent().isPresent())
            .map(address -> new Placement(LOOPBACK, address))
        : Placement.of(node, vip, addresses(spec));
  }
}
