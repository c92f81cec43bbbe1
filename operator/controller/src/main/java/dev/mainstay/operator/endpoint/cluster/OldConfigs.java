package dev.mainstay.operator.endpoint.cluster;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.vrrp.dataplane.Workload;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the configurations of an endpoint that may be deleted. A recreated pod needs the
 * configuration that its template names. So every configuration that a pod or a template names
 * stays.
 */
final class OldConfigs {
  private OldConfigs() {}

  static List<String> of(EndpointFacts facts, Collection<Workload> wanted) {
    Set<String> named = new HashSet<>();
    wanted.stream()
        .flatMap(w -> w.configs().stream())
        .forEach(c -> named.add(c.getMetadata().getName()));
    Stream.concat(
            facts.pods().stream().map(p -> p.getSpec()),
            facts.daemonSets().values().stream().map(d -> d.getSpec().getTemplate().getSpec()))
        .flatMap(OldConfigs::configMaps)
        .forEach(named::add);
    return unnamed(
        facts.configMaps().values().stream()
            .filter(c -> Boolean.TRUE.equals(c.getImmutable()))
            .filter(c -> c.getMetadata().getCreationTimestamp() != null)
            .map(
                c ->
                    new Config(
                        c.getMetadata().getName(),
                        c.getMetadata().getLabels().getOrDefault(Labels.COMPONENT, ""),
                        Instant.parse(c.getMetadata().getCreationTimestamp())))
            .toList(),
        named);
  }

  private static Stream<String> configMaps(PodSpec spec) {
    return spec.getVolumes().stream()
        .map(Volume::getConfigMap)
        .filter(c -> c != null)
        .map(c -> c.getName());
  }

  /** One immutable ConfigMap; {@code kind} says to which component it belongs. */
  record Config(String name, String kind, Instant created) {}

  /**
   * Names to delete, oldest first. The newest unnamed one of the load balancers stays as well: a
   * new pod that is not in the caches yet may need it, and people may want to compare it with the
   * current one.
   *
   * @param named names that pods (including those being deleted), templates and the plan use
   */
  static List<String> unnamed(Collection<Config> configs, Set<String> named) {
    return configs.stream()
        .filter(c -> !named.contains(c.name()))
        .filter(
            c ->
                configs.stream()
                    .filter(o -> o.kind().equals(c.kind()) && !named.contains(o.name()))
                    .anyMatch(o -> newerFirst().compare(o, c) < 0))
        .sorted(newerFirst().reversed())
        .map(Config::name)
        .toList();
  }

  private static Comparator<Config> newerFirst() {
    return Comparator.comparing(Config::created).reversed().thenComparing(Config::name);
  }
}
