package dev.mainstay.operator.etcd.config;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.api.v1alpha1.EtcdTopologySpec;
import dev.mainstay.api.v1alpha1.EtcdTopologySpec.ActionMode;
import dev.mainstay.api.v1alpha1.EtcdTopologySpec.External;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.api.v1alpha1.ProtectionStatus;
import dev.mainstay.api.v1alpha1.RepairStatus;
import dev.mainstay.api.v1alpha1.RestoreStatus;
import dev.mainstay.operator.etcd.client.Urls;
import dev.mainstay.operator.etcd.drain.DrainReport;
import dev.mainstay.operator.etcd.observe.EtcdTargets;
import dev.mainstay.operator.etcd.observe.ProbeTimes;
import dev.mainstay.operator.etcd.quorum.Hosts;
import dev.mainstay.operator.etcd.quorum.NodeFact;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.kube.Unreadable;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.Layout;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One etcd cluster to watch, with the settings of its resource. It is also kept on disk for a
 * restart without API server.
 *
 * @param secret name of the Secret with the credentials; empty for those of the host
 * @param intervalSeconds from one round of probes to the next, 1 to 30
 * @param recommend whether planned actions are published
 * @param cordoned names of the selected nodes that take no new pods, ascending
 * @param backup as the leader has last written it; null without backups
 * @param guard as the leader has last written it; null without the drain guard
 * @param repairs as they were last written; null unless any repair is asked for
 * @param replicas addresses of the control-plane nodes, where the operator runs, by name; empty
 *     without {@code repairs}
 * @param onlyMoves whether no other repair is asked for than the move of a slow leader
 * @param restore as the leader has last written it; null without a restore
 * @param guardAsked whether spec.disruption.guard is true, and not only on by default
 * @param protection as the leader has last written it; null before that
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MonitorConfig(
    EtcdTargets targets,
    String secret,
    int intervalSeconds,
    boolean recommend,
    boolean paused,
    List<String> cordoned,
    @Nullable BackupStatus backup,
    @Nullable GuardStatus guard,
    @Nullable RepairStatus repairs,
    Map<String, String> replicas,
    boolean onlyMoves,
    @Nullable RestoreStatus restore,
    boolean guardAsked,
    @Nullable ProtectionStatus protection) {
  private static final int CLIENT_PORT = 2379;
  private static final Map<String, String> ETCD_ROLE = Map.of(Labels.ETCD, "true");
  private static final Map<String, String> KUBEADM_ROLE = Map.of(Labels.CONTROL_PLANE, "");

  public MonitorConfig {
    cordoned = List.copyOf(cordoned);
    replicas = Map.copyOf(replicas);
  }

  /** False if nobody knows which servers the resource means, and it has no guard to keep. */
  public static boolean isNeeded(EtcdTopology topology) {
    return DrainReport.isOn(topology)
        || Stream.of("spec.topology", "spec.stacked", "spec.external")
            .noneMatch(field -> Unreadable.has(topology, field));
  }

  /** What to watch for a resource. {@code nodes}: all nodes of the cluster. */
  public static MonitorConfig of(EtcdTopology topology, List<Node> nodes) {
    EtcdTopologySpec spec = topology.getSpec();
    External external =
        spec.topology() == EtcdTopologySpec.Topology.External ? spec.external() : null;
    List<Node> sorted = nodes.stream().sorted(Comparator.comparing(Node::name)).toList();
    Predicate<Node> selector = selector(spec, nodes);
    List<Node> selected = sorted.stream().filter(selector).toList();
    Integer members = spec.expectations().members();
    // An unreadable resource is only observed, and the guard's objects stay.
    boolean unreadable = Unreadable.is(topology);
    GuardStatus guard =
        DrainReport.isOn(topology) || Unreadable.has(topology, "spec.disruption")
            ? DrainReport.stored(topology)
            : null;
    RepairStatus repairs = spec.wantsAnyRepair() && !unreadable ? repairStatus(topology) : null;
    var moves =
        Stream.concat(
            Stream.ofNullable(guard).flatMap(g -> g.leaderMoves().stream()),
            Stream.ofNullable(repairs).flatMap(r -> r.leaderMoves().stream()));
    BackupStatus backup = topology.getStatus() == null ? null : topology.getStatus().backup();
    var targets =
        new EtcdTargets(
            topology.getMetadata().getName(),
            spec.stacked().clientPort(),
            facts(selected.stream()),
            true,
            spec.expectations().minFaultTolerance(),
            external == null
                ? List.of()
                : external.endpoints().stream()
                    .flatMap(e -> url(e.url()).stream())
                    .distinct()
                    .toList(),
            external == null ? Map.of() : zones(external.endpoints()),
            members == null ? 0 : members,
            spec.expectations().requireZoneTolerance(),
            spec.expectations().allowEven(),
            facts(sorted.stream().filter(selector.negate())),
            Layout.OTHER,
            Objects.requireNonNullElse(spec.probe().electionTimeoutSeconds(), 0),
            moves.toList(),
            backup != null && backup.runningOn() != null);
    return new MonitorConfig(
        targets,
        external == null ? "" : external.secretRef().name(),
        spec.probe().intervalSeconds(),
        spec.actions().mode() != ActionMode.Observe,
        spec.paused() || unreadable,
        selected.stream().filter(Node::cordoned).map(Node::name).toList(),
        backup,
        guard,
        repairs,
        repairs == null
            ? Map.of()
            : addresses(nodes.stream().filter(selector.or(node -> node.matches(Map.of())))),
        repairs != null && !spec.wantsRepairs(),
        topology.getStatus() == null ? null : topology.getStatus().restore(),
        spec.guardsDrains(),
        topology.getStatus() == null ? null : topology.getStatus().protection());
  }

  /** Whether the mode is Repair. */
  public boolean repairsAll() {
    return repairs != null && !onlyMoves;
  }

  private static Map<String, String> addresses(Stream<Node> nodes) {
    return facts(nodes).stream().collect(Collectors.toMap(NodeFact::name, NodeFact::address));
  }

  public static RepairStatus repairStatus(EtcdTopology topology) {
    return Optional.ofNullable(topology.getStatus())
        .map(EtcdTopologyStatus::repairs)
        .orElse(RepairStatus.EMPTY);
  }

  /**
   * Like {@link #of}, for the file on disk. It leaves out the workers that the resource does not
   * name, because there may be thousands, and they change often.
   */
  public static MonitorConfig withoutWorkers(EtcdTopology topology, List<Node> nodes) {
    External external = topology.getSpec().external();
    Set<String> hosts = external == null ? Set.of() : zones(external.endpoints()).keySet();
    Predicate<Node> kept =
        selector(topology.getSpec(), nodes)
            .or(node -> node.matches(Map.of()))
            .or(node -> !Collections.disjoint(hosts, hosts(node)));
    return of(topology, nodes.stream().filter(kept).toList());
  }

  public String topology() {
    return targets.topology();
  }

  /** Whether both watch the same servers. Then one of the two resources is superfluous. */
  public boolean sameServers(MonitorConfig other) {
    // The targets of an external etcd look stacked, too, if all its endpoints are malformed.
    boolean bothStacked = secret.isEmpty() && other.secret.isEmpty();
    return bothStacked
        ? targets.clientPort() == other.targets.clientPort()
        : targets.endpoints().stream().anyMatch(other.targets.endpoints()::contains);
  }

  public ProbeTimes times() {
    return ProbeTimes.every(Duration.ofSeconds(intervalSeconds));
  }

  /**
   * Whether all endpoints in {@code asked} are still in use. A removed endpoint may have belonged
   * to another cluster, so what it reported must be forgotten.
   */
  public boolean asksAllOf(List<URI> asked) {
    List<URI> endpoints = targets.endpoints();
    return asked.isEmpty() == endpoints.isEmpty() && endpoints.containsAll(asked);
  }

  private static Predicate<Node> selector(EtcdTopologySpec spec, List<Node> nodes) {
    if (spec.topology() == EtcdTopologySpec.Topology.External && spec.external() != null) {
      return node -> false;
    }
    Map<String, String> labels = spec.stacked().nodeLabels();
    // k3s and RKE2 can run etcd and the API server on different nodes. kubeadm, which leaves its
    // label empty, cannot, so there a label for etcd is the user's own and says nothing.
    boolean byRole =
        labels.isEmpty()
            && nodes.stream().anyMatch(node -> node.matches(ETCD_ROLE))
            && nodes.stream().noneMatch(node -> node.matches(KUBEADM_ROLE));
    return node -> node.matches(byRole ? ETCD_ROLE : labels);
  }

  private static List<NodeFact> facts(Stream<Node> nodes) {
    return nodes.flatMap(node -> fact(node).stream()).toList();
  }

  private static Optional<NodeFact> fact(Node node) {
    List<String> hosts = hosts(node);
    return node.internalIp()
        .map(IpAddress::toString)
        .or(() -> hosts.stream().filter(Hosts::isIpv6).findFirst())
        .or(() -> hosts.stream().findFirst())
        .map(
            a ->
                new NodeFact(
                    node.name(), a, node.runsHostPods(), node.zone(), hosts, node.cordoned()));
  }

  private static List<String> hosts(Node node) {
    return node.addresses().stream().map(Urls::bare).toList();
  }

  private static Map<String, String> zones(List<EtcdTopologySpec.Endpoint> endpoints) {
    Map<String, String> zones = new HashMap<>();
    for (EtcdTopologySpec.Endpoint endpoint : endpoints) {
      String zone = endpoint.zone();
      Urls.host(endpoint.url()).ifPresent(host -> zones.put(host, zone == null ? "" : zone));
    }
    return zones;
  }

  /** Empty for a malformed URL. {@link MalformedEndpoints} tells the user about those. */
  static Optional<URI> url(String text) {
    try {
      URI url = URI.create(text);
      return "https".equals(url.getScheme()) && url.getHost() != null
          ? Urls.of("https", Urls.host(url), url.getPort() == -1 ? CLIENT_PORT : url.getPort())
          : Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
