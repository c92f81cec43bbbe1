package dev.mainstay.operator.vrrp.plan;

import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.protocol.config.ConfigWord;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Verdict;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The router ids and addresses of the pools, which an endpoint must not take.
 *
 * @param configs by name of the pool
 */
public record PoolClaims(Map<String, PoolConfig> configs) {
  /** Other ConfigMaps among these are ignored. */
  public static PoolClaims of(Collection<ConfigMap> configMaps) {
    Map<String, PoolConfig> configs = new TreeMap<>();
    for (ConfigMap map : configMaps) {
      String pool = map.getMetadata().getLabels().get(Labels.POOL);
      if (pool != null) {
        config(map).ifPresent(config -> configs.put(pool, config));
      }
    }
    return new PoolClaims(configs);
  }

  /** Empty if the ConfigMap has none, or a damaged one. */
  public static Optional<PoolConfig> config(ConfigMap map) {
    try {
      return Optional.ofNullable(map.getData().get(PoolConfig.KEY))
          .map(PoolConfig::read)
          .filter(config -> ConfigWord.isInterval(config.intervalMillis()));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Those of the pools, and these. */
  public Set<Integer> routerIdsAnd(Set<Integer> others) {
    Set<Integer> all = new HashSet<>(others);
    configs.values().forEach(config -> config.instances().forEach(i -> all.add(i.routerId())));
    return all;
  }

  /**
   * Whether an endpoint may begin to serve these addresses. A pool's filter would drop the API's
   * port.
   */
  public Verdict leaveFree(String endpoint, Collection<IpAddress> addresses) {
    List<Verdict> verdicts = new ArrayList<>();
    configs.forEach(
        (pool, config) ->
            addresses.stream()
                .filter(address -> claims(config, address))
                .map(
                    address ->
                        new Verdict.Reject(
                            EndpointReason.ADDRESS_TAKEN,
                            ("ControlPlaneEndpoint %s: spec.virtualIPs has %s, which"
                                    + " belongs to AddressPool %s. Choose another address, or"
                                    + " remove it from the pool and from its Service.")
                                .formatted(endpoint, address, pool)))
                .forEach(verdicts::add));
    return Verdict.strictest(verdicts);
  }

  /** An IPv6 range skips a virtual IP: the pool drops its instance, unless a Service has it. */
  private static boolean claims(PoolConfig config, IpAddress address) {
    return config.instance(address).isPresent()
        || config.ranges().only(Family.IPV4).contains(address);
  }
}
