package dev.mainstay.operator.endpoint.gate;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.report.ClusterUse;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Verdict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Keeps the virtual IPs that the cluster itself uses. Without them nobody could undo the edit. */
final class ClusterAddresses {
  private ClusterAddresses() {}

  static Verdict stay(EndpointFacts facts) {
    Consent consent = Consent.of(facts, Labels.GIVE_UP);
    for (IpAddress address : new TreeSet<>(facts.planes().given())) {
      if (facts.addresses().contains(address) || consent.covers(address.toString())) {
        continue;
      }
      Optional<String> use = use(facts, address);
      if (use.isPresent()) {
        return new Verdict.Reject(
            EndpointReason.CLUSTER_NEEDS_ADDRESS,
            ("%s: spec.virtualIPs no longer has %s, but %s. The data plane keeps running"
                    + " unchanged. Put the address back until the cluster uses another:"
                    + " docs/migrate.md#from-one-api-server-or-a-dns-name. To remove it on purpose, and disconnect its"
                    + " clients: %s")
                .formatted(
                    EndpointPolicy.subject(facts),
                    address,
                    use.get(),
                    consent.command(address.toString())));
      }
    }
    return new Verdict.Allow();
  }

  /** Who names the address. A name that does not resolve counts only while the address works. */
  private static Optional<String> use(EndpointFacts facts, IpAddress address) {
    Map<String, Set<IpAddress>> resolved = facts.findings().resolved();
    Map<String, String> servers = new LinkedHashMap<>();
    facts.cluster().servers().forEach(n -> servers.put("ConfigMap " + n.configMap(), n.server()));
    facts
        .view()
        .kubeletServers()
        .forEach((node, url) -> servers.put("the kubelet of " + node, url));
    return servers.entrySet().stream()
        .filter(user -> ClusterUse.addresses(user.getValue(), resolved).contains(address))
        .map(user -> user.getKey() + " names it")
        .findFirst()
        .or(
            () ->
                servers.entrySet().stream()
                    .filter(user -> facts.planes().serving().contains(address))
                    .filter(user -> !resolved.keySet().containsAll(names(user.getValue())))
                    .map(
                        user ->
                            "%s names %s, which is not resolved and may be that address"
                                .formatted(user.getKey(), SpecPolicy.quoted(user.getValue())))
                    .findFirst());
  }

  private static Set<String> names(String server) {
    return ClusterUse.names(List.of(new EndpointFacts.NamedServer("", server)));
  }
}
