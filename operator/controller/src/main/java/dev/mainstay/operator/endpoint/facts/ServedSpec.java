package dev.mainstay.operator.endpoint.facts;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec;
import dev.mainstay.api.v1alpha1.NodeSelector;
import dev.mainstay.api.v1alpha1.VirtualIP;
import dev.mainstay.operator.endpoint.plan.SpecValues;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.vrrp.plan.Allocation;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Undoes an edit that is held back, for the status only. Otherwise the probes would ask an address
 * or a port that nobody serves, raise false alerts, and miss an outage of the real one.
 */
public final class ServedSpec {
  private ServedSpec() {}

  /** A copy of the resource with the addresses, the port and the nodes of its data plane. */
  public static ControlPlaneEndpoint of(EndpointFacts facts) {
    ControlPlaneEndpointSpec spec = facts.spec();
    RunningConfig own = facts.planes().own();
    Map<String, String> labels = own.nodeLabels().orElse(spec.nodeLabels());
    var copy = new ControlPlaneEndpoint();
    copy.setMetadata(facts.endpoint().getMetadata());
    copy.setStatus(facts.endpoint().getStatus());
    copy.setSpec(
        new ControlPlaneEndpointSpec(
            virtualIps(facts),
            own.hasOtherPortThan(spec.port())
                ? own.ports().stream().min(Comparator.naturalOrder()).orElseThrow()
                : spec.port(),
            spec.provider(),
            labels.isEmpty() ? null : new NodeSelector(labels, List.of()),
            spec.failover(),
            spec.healthCheck(),
            spec.loadBalancer(),
            spec.haproxyKeepalived(),
            spec.kubeVip(),
            spec.deletionPolicy(),
            spec.paused(),
            spec.kubernetesService()));
    return copy;
  }

  /** The order matters, because the first one is the endpoint. The nodes' texts still have it. */
  private static List<VirtualIP> virtualIps(EndpointFacts facts) {
    List<IpAddress> order =
        facts.nodeConfigs().stream()
            .flatMap(config -> config.vips().stream())
            .map(NodeConfig.Vip::address)
            .toList();
    return facts.planes().given().stream()
        .sorted()
        .sorted(Comparator.comparingInt(order::indexOf))
        .map(address -> virtualIp(facts, address))
        .toList();
  }

  private static VirtualIP virtualIp(EndpointFacts facts, IpAddress address) {
    List<String> nics =
        Stream.ofNullable(facts.allocation().instances().get(address))
            .flatMap(instance -> instance.seats().values().stream())
            .map(Allocation.VrrpMember::iface)
            .filter(nic -> !nic.equals(SpecValues.LOOPBACK))
            .distinct()
            .toList();
    return new VirtualIP(address.toString(), nics.size() == 1 ? nics.getFirst() : null, null);
  }
}
