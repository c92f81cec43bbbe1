package dev.mainstay.operator.runtime.api;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Candidate;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.VirtualIPStatus;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.operator.endpoint.observe.EndpointTargets;
import dev.mainstay.operator.endpoint.observe.FailoverHistory;
import dev.mainstay.operator.etcd.config.MonitorConfig;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.kube.Unreadable;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.runtime.AtomicFile;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.RootCause;
import dev.mainstay.operator.token.StatusToken;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What to probe. It stays known when the API session ends. It is also kept on disk, so that a
 * replica goes on observing if it restarts while no API server answers.
 */
public final class Targets {
  private static final Logger LOG = LoggerFactory.getLogger(Targets.class);

  private static final Pattern PORT = Pattern.compile(":(\\d{1,5})$");

  private final Path file;
  private final ObjectMapper json;
  private volatile Saved now =
      new Saved(List.of(), List.of(), StatusToken.NONE, Map.of(), Map.of());

  /** What the file contains: {@link #now} without the workers. */
  private Saved onDisk = now;

  private volatile boolean certificateRefused;

  public Targets(Path stateDir, ObjectMapper json) {
    this.file = stateDir.resolve("targets.json");
    this.json = json;
  }

  public record Saved(
      List<EndpointTargets> endpoints,
      List<MonitorConfig> etcd,
      StatusToken token,
      Map<String, List<Failover>> histories,
      Map<String, List<IpAddress>> internalIps) {
    public Saved {
      internalIps = internalIps == null ? Map.of() : internalIps;
      histories = histories == null ? Map.of() : histories;
      token = token == null ? StatusToken.NONE : token;
    }
  }

  /**
   * The token that the nodes and the other replicas accept; NONE until it was read for the first
   * time.
   */
  public StatusToken token() {
    return now.token();
  }

  /** Whether the status of an endpoint says that an API server is avoided for its certificate. */
  public boolean certificateRefused() {
    return certificateRefused;
  }

  public List<EndpointTargets> endpoints() {
    return now.endpoints();
  }

  /**
   * The addresses of the endpoints' nodes, or else of etcd's, by name. A dual-stack node has two.
   */
  public Map<String, List<IpAddress>> nodeAddresses() {
    Saved saved = now;
    Map<String, IpAddress> nodes = new LinkedHashMap<>();
    saved.endpoints().forEach(endpoint -> endpoint.nodes().forEach(nodes::putIfAbsent));
    if (nodes.isEmpty()) {
      nodes.putAll(etcdNodes());
    }
    Map<String, List<IpAddress>> addresses = new LinkedHashMap<>();
    nodes.forEach(
        (name, address) ->
            addresses.put(
                name,
                Stream.concat(
                        Stream.of(address),
                        saved.internalIps().getOrDefault(name, List.of()).stream())
                    .distinct()
                    .toList()));
    return addresses;
  }

  /** The nodes that the EtcdTopologies select, by name. */
  public Map<String, IpAddress> etcdNodes() {
    Map<String, IpAddress> nodes = new LinkedHashMap<>();
    etcd().stream()
        .flatMap(config -> config.targets().nodes().stream())
        .forEach(
            node ->
                IpAddress.parse(node.address())
                    .ifPresent(at -> nodes.putIfAbsent(node.name(), at)));
    return nodes;
  }

  /** The moves in the status of an endpoint. The status page shows them also without the API. */
  public List<Failover> history(String endpoint) {
    return now.histories().getOrDefault(endpoint, List.of());
  }

  /** The etcd clusters to watch, beginning with the oldest resource. */
  public List<MonitorConfig> etcd() {
    return now.etcd();
  }

  /** Reads the file of an earlier process. Returns false if it is missing or damaged. */
  public synchronized boolean load() {
    try {
      now = json.readValue(file.toFile(), Saved.class);
      onDisk = now;
      return true;
    } catch (IOException e) {
      LOG.atDebug().addKeyValue("error", RootCause.of(e)).log("no cached topology");
      return false;
    }
  }

  /**
   * Takes over the current objects, and saves them if something changed. Each informer calls this
   * on its own thread.
   */
  public synchronized void update(Informers informers) {
    List<Node> nodes = informers.nodes().all();
    List<EtcdTopology> topologies =
        informers.topologies().stream()
            .filter(MonitorConfig::isNeeded)
            .sorted(
                Comparator.comparing((EtcdTopology t) -> t.getMetadata().getCreationTimestamp())
                    .thenComparing(t -> t.getMetadata().getName()))
            .toList();
    List<EndpointTargets> endpoints =
        informers.endpoints().stream()
            .sorted(Comparator.comparing(e -> e.getMetadata().getName()))
            .flatMap(e -> endpoint(e).stream())
            .toList();
    Saved next =
        new Saved(
            endpoints,
            topologies.stream().map(t -> MonitorConfig.of(t, nodes)).toList(),
            // If the Secret was deleted, the leader creates a new one within a minute. Until then
            // the nodes accept the old token.
            informers.token().orElse(now.token()),
            informers.endpoints().stream()
                .collect(Collectors.toMap(e -> e.getMetadata().getName(), Targets::history)),
            nodes.stream()
                .filter(
                    node -> endpoints.stream().anyMatch(e -> e.nodes().containsKey(node.name())))
                .collect(Collectors.toMap(Node::name, Node::internalIps)));
    now = next;
    certificateRefused = informers.endpoints().stream().anyMatch(Targets::refusesCertificate);
    List<MonitorConfig> few =
        topologies.stream().map(t -> MonitorConfig.withoutWorkers(t, nodes)).toList();
    var kept = new Saved(next.endpoints(), few, next.token(), next.histories(), next.internalIps());
    if (!kept.equals(onDisk)) {
      onDisk = kept;
      save(kept);
    }
  }

  private void save(Saved saved) {
    try {
      new AtomicFile(file).writeSecret(json.writeValueAsBytes(saved)); // it contains the token
    } catch (IOException e) {
      LOG.atWarn()
          .addKeyValue("error", RootCause.of(e))
          .log(
              "cannot cache the topology on disk; it would be unknown after a restart without"
                  + " an API server");
    }
  }

  private static boolean refusesCertificate(ControlPlaneEndpoint endpoint) {
    return Stream.ofNullable(endpoint.getStatus())
        .flatMap(status -> Stream.ofNullable(status.conditions()).flatMap(List::stream))
        .anyMatch(one -> EndpointReason.CERTIFICATE_REFUSED.text().equals(one.reason()));
  }

  private static List<Failover> history(ControlPlaneEndpoint endpoint) {
    ControlPlaneEndpointStatus status = endpoint.getStatus();
    return FailoverHistory.entries(status == null ? null : status.failover());
  }

  /** Empty until the status contains the ports, because nothing can be probed before. */
  private static List<EndpointTargets> endpoint(ControlPlaneEndpoint endpoint) {
    ControlPlaneEndpointStatus status = endpoint.getStatus();
    if (status == null || status.ports() == null) {
      return List.of();
    }
    Map<String, IpAddress> nodes = new TreeMap<>();
    for (var node :
        status.nodes() == null
            ? List.<ControlPlaneEndpointStatus.NodeStatus>of()
            : status.nodes()) {
      Optional.ofNullable(node.address())
          .flatMap(IpAddress::parse)
          .ifPresent(address -> nodes.put(node.name(), address));
    }
    Map<IpAddress, List<String>> candidates = new LinkedHashMap<>();
    for (var vip : Objects.requireNonNullElse(status.virtualIPs(), List.<VirtualIPStatus>of())) {
      List<String> falling =
          Objects.requireNonNullElse(vip.candidates(), List.<Candidate>of()).stream()
              .sorted(Comparator.comparingInt(Candidate::priority).reversed())
              .map(Candidate::node)
              .toList();
      IpAddress.parse(vip.address()).ifPresent(address -> candidates.put(address, falling));
    }
    return List.of(
        new EndpointTargets(
            endpoint.getMetadata().getName(),
            List.copyOf(candidates.keySet()),
            status.ports().answer(),
            status.ports().status(),
            nodes,
            candidates,
            clientPort(status),
            !Unreadable.has(endpoint, "spec.failover")
                && endpoint.getSpec().failover().detectsPartialFailures()));
  }

  /** The port of {@code status.endpoint}; 0 if that is missing or damaged. */
  private static int clientPort(ControlPlaneEndpointStatus status) {
    Matcher port = PORT.matcher(Objects.requireNonNullElse(status.endpoint(), ""));
    int number = port.find() ? Integer.parseInt(port.group(1)) : 0;
    return number <= 65_535 ? number : 0;
  }
}
