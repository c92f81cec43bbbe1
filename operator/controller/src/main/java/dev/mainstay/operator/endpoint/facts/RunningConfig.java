package dev.mainstay.operator.endpoint.facts;

import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.PortSlot;
import dev.mainstay.operator.vrrp.dataplane.ConfigMaps;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a data plane was told to serve. It is read from its own objects, because spec and status say
 * nothing about a data plane that an earlier resource left behind.
 *
 * @param addresses virtual IPs
 * @param ports for clients; two during a change, none without load balancers
 * @param nodeLabels the node selector; empty without a DaemonSet
 * @param firstRouterId from which the router ids were given; empty if an older version gave them
 */
public record RunningConfig(
    Set<IpAddress> addresses,
    Set<Integer> ports,
    Optional<Map<String, String>> nodeLabels,
    Optional<Integer> firstRouterId) {
  public static final RunningConfig NONE =
      new RunningConfig(Set.of(), Set.of(), Optional.empty(), Optional.empty());

  private static final Pattern BIND =
      Pattern.compile("(?m)^frontend api\\n +bind \\S*:(\\d{1,5}) ");
  private static final Pattern SERVER = Pattern.compile("(?m)^ +server \\S+ \\S+:(\\d{1,5}) ");

  public RunningConfig {
    addresses = Set.copyOf(addresses);
    ports = Set.copyOf(ports);
  }

  /** Reads the objects of one endpoint. */
  public static RunningConfig of(
      Collection<DaemonSet> daemonSets, Collection<Pod> pods, Collection<ConfigMap> configMaps) {
    Set<IpAddress> addresses = new TreeSet<>();
    configMaps.stream()
        .flatMap(map -> ConfigMaps.nodeConfigs(map).stream())
        .flatMap(config -> config.vips().stream())
        .forEach(vip -> addresses.add(vip.address()));
    daemonSets.forEach(set -> addresses.addAll(Labels.addresses(set)));
    Set<String> mounted = mounted(daemonSets, pods);
    return new RunningConfig(
        addresses,
        configMaps.stream()
            .filter(config -> mounted.contains(config.getMetadata().getName()))
            .flatMap(RunningConfig::data)
            .flatMap(file -> clientPort(file.getValue()).stream())
            .collect(Collectors.toSet()),
        daemonSets.stream().flatMap(set -> nodeLabels(set).stream()).findFirst(),
        configMaps.stream()
            .flatMap(config -> Stream.ofNullable(Labels.annotation(config, Labels.FIRST_ROUTER_ID)))
            .filter(id -> id.matches("[0-9]{1,3}"))
            .map(Integer::valueOf)
            .findFirst());
  }

  /** The labels by which a DaemonSet selects its nodes. No labels: all control-plane nodes. */
  public static Optional<Map<String, String>> nodeLabels(DaemonSet set) {
    return Optional.ofNullable(set.getSpec().getTemplate().getSpec().getAffinity())
        .map(Affinity::getNodeAffinity)
        .map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
        .map(NodeSelector::getNodeSelectorTerms)
        .flatMap(
            terms -> terms.stream().filter(t -> !t.getMatchExpressions().isEmpty()).findFirst())
        .map(
            term -> {
              Map<String, String> labels = new TreeMap<>();
              term.getMatchExpressions()
                  .forEach(e -> e.getValues().forEach(value -> labels.put(e.getKey(), value)));
              return labels;
            });
  }

  /** Whether there are load balancers, and none of them serves this port. */
  public boolean hasOtherPortThan(int port) {
    return !ports.isEmpty() && !ports.contains(port);
  }

  private static Set<String> mounted(Collection<DaemonSet> daemonSets, Collection<Pod> pods) {
    return Stream.concat(
            daemonSets.stream().map(set -> set.getSpec().getTemplate().getSpec()),
            pods.stream().map(Pod::getSpec))
        .flatMap(pod -> pod.getVolumes().stream())
        .flatMap(volume -> Stream.ofNullable(volume.getConfigMap()))
        .map(source -> source.getName())
        .collect(Collectors.toSet());
  }

  /** If HAProxy listens on a port of its slot, clients use the port of the API servers. */
  private static Optional<Integer> clientPort(String haproxyCfg) {
    return number(BIND, haproxyCfg)
        .flatMap(
            port -> PortSlot.of(port).exists() ? number(SERVER, haproxyCfg) : Optional.of(port));
  }

  private static Optional<Integer> number(Pattern pattern, String text) {
    Matcher found = pattern.matcher(text);
    return found.find() ? Optional.of(Integer.valueOf(found.group(1))) : Optional.empty();
  }

  private static Stream<Map.Entry<String, String>> data(ConfigMap config) {
    return Stream.ofNullable(config.getData()).flatMap(files -> files.entrySet().stream());
  }
}
