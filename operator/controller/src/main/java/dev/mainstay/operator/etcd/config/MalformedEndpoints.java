package dev.mainstay.operator.etcd.config;

import dev.mainstay.api.v1alpha1.EtcdTopologySpec;
import dev.mainstay.api.v1alpha1.EtcdTopologySpec.Endpoint;
import dev.mainstay.api.v1alpha1.EtcdTopologySpec.External;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The endpoints of an external etcd that cannot be asked. The schema checks only the characters
 * between the brackets of an IPv6 address. A stricter rule could refuse updates of a stored
 * resource that works through its other endpoints.
 *
 * @param all whether no endpoint is left to ask
 */
public record MalformedEndpoints(String message, boolean all) {

  /** Empty if there is none. */
  public static Optional<MalformedEndpoints> of(EtcdTopologySpec spec) {
    External external = spec.external();
    if (spec.topology() != EtcdTopologySpec.Topology.External || external == null) {
      return Optional.empty();
    }
    List<String> urls = external.endpoints().stream().map(Endpoint::url).toList();
    List<String> fields =
        IntStream.range(0, urls.size())
            .filter(i -> MonitorConfig.url(urls.get(i)).isEmpty())
            .mapToObj(i -> "spec.external.endpoints[%d].url %s".formatted(i, urls.get(i)))
            .toList();
    String message =
        ("No valid address is in %s, so etcd is not probed there. Use a URL such as"
                + " https://[2001:db8::21]:2379.")
            .formatted(String.join(" and ", fields));
    return fields.isEmpty()
        ? Optional.empty()
        : Optional.of(new MalformedEndpoints(message, fields.size() == urls.size()));
  }
}
