package dev.mainstay.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.api.v1alpha1.EtcdTopology;
import dev.mainstay.e2e.lab.ClusterBuilder;
import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.Family;
import dev.mainstay.e2e.lab.Faults;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Mainstay in a lab cluster. It is installed with the chart and used with kubectl, as an
 * administrator does. Requests go to a control-plane node that is up, so they also work while other
 * nodes are down.
 */
public final class Mainstay {
  public static final String NAMESPACE = "mainstay-system";
  public static final int PORT = 6443;

  /** The image of the operator and of the data plane. */
  public static final String IMAGE = "mainstay.invalid/mainstay:dev";

  /** Images that the cluster needs before the chart is installed. */
  public static final List<String> IMAGES = List.of(IMAGE);

  /** Name of both resources in the samples. */
  private static final String MAIN = "main";

  /** Time between two reads of a status. */
  private static final Duration PAUSE = Duration.ofMillis(500);

  private static final Duration DELETED = Duration.ofMinutes(5);

  private final KubeadmCluster cluster;

  /** The family that {@link #in} has chosen. */
  private final @Nullable Family family;

  private Mainstay(KubeadmCluster cluster, @Nullable Family family) {
    this.cluster = cluster;
    this.family = family;
  }

  /** Describes a cluster of three control-plane nodes that have Mainstay's image. */
  public static ClusterBuilder threeNodes(String name) {
    return KubeadmCluster.named(name).controlPlaneNodes(3).images(IMAGES);
  }

  /** Starts a cluster of three nodes, installs the chart and applies both samples. */
  public static Mainstay start(String name) {
    return start(threeNodes(name));
  }

  /** Starts this cluster, installs the chart and applies both samples. */
  public static Mainstay start(ClusterBuilder cluster) {
    Mainstay mainstay = install(cluster.start());
    mainstay.applySamples();
    return mainstay;
  }

  /**
   * Installs or upgrades the chart and waits until every replica is ready.
   *
   * @param values one {@code --set} argument each; values of an earlier installation are not kept
   */
  public static Mainstay install(KubeadmCluster cluster, String... values) {
    return install(new Helm(cluster, NAMESPACE), values);
  }

  /** Does the same with the chart in another folder. */
  public static Mainstay installFrom(Path chart, KubeadmCluster cluster, String... values) {
    return install(new Helm(cluster, NAMESPACE, chart), values);
  }

  private static Mainstay install(Helm helm, String... values) {
    helm.install(values);
    return installed(helm.cluster());
  }

  /** For a cluster in which Mainstay was installed without Helm. */
  public static Mainstay installed(KubeadmCluster cluster) {
    var mainstay = new Mainstay(cluster, null);
    // Helm does not wait for all replicas: it accepts as many missing ones as the DaemonSet allows.
    mainstay.replicas().awaitRolledOut();
    return mainstay;
  }

  /**
   * Changes these values of the chart, keeps the others, and waits until every replica is ready.
   */
  public void set(String... values) {
    new Helm(cluster, NAMESPACE).set(values);
    replicas().awaitRolledOut();
  }

  /** Removes the chart. The CRDs stay. */
  public void uninstall() {
    new Helm(cluster, NAMESPACE).uninstall();
  }

  public KubeadmCluster cluster() {
    return cluster;
  }

  public OperatorReplicas replicas() {
    return new OperatorReplicas(cluster);
  }

  /**
   * Returns the same installation. Its {@link #virtualIp}, {@link #holder} and {@link
   * #kernelHolders} are about the virtual IP of this family.
   */
  public Mainstay in(Family chosen) {
    return new Mainstay(cluster, chosen);
  }

  public String virtualIp() {
    return family == null ? cluster.virtualIp(0) : cluster.virtualIp(family, 0);
  }

  /** Returns the sample with a free address of each of the cluster's families. */
  public String endpointSample() {
    String entries =
        cluster.families().all().stream()
            .map(each -> "- address: " + cluster.virtualIp(each, 0))
            .collect(Collectors.joining("\n  "));
    return Checkout.sample("endpoint.yaml").replace("- address: 172.30.0.100", entries);
  }

  public String etcdSample() {
    return Checkout.sample("etcd.yaml");
  }

  public void applySamples() {
    cluster.apply(endpointSample());
    cluster.apply(etcdSample());
  }

  /** Returns the output of {@code kubectl get cpep,etcdtopo}. */
  public String tables() {
    return cluster.kubectl("get", "cpep,etcdtopo").orThrow("kubectl get");
  }

  /** Reads the ControlPlaneEndpoint "main" from the API server. */
  public ControlPlaneEndpoint endpoint() {
    return endpoint(MAIN);
  }

  /** Reads the ControlPlaneEndpoint with this name from the API server. */
  public ControlPlaneEndpoint endpoint(String name) {
    return Serialization.unmarshal(
        get("controlplaneendpoints", name).orThrow("get controlplaneendpoints " + name),
        ControlPlaneEndpoint.class);
  }

  public EtcdTopology topology() {
    return Serialization.unmarshal(
        get("etcdtopologies", MAIN).orThrow("get etcdtopologies " + MAIN), EtcdTopology.class);
  }

  /** Reads the EtcdTopology "main" as JSON. */
  public JsonNode etcd() {
    return get("etcdtopologies", MAIN).json("get etcdtopologies " + MAIN);
  }

  private ExecResult get(String plural, String name) {
    return cluster.read("/apis/mainstay.dev/v1alpha1/" + plural + "/" + name);
  }

  /** Sends a signal to both load balancers of an endpoint on each of these nodes. */
  public void signalLoadBalancers(String name, List<LabNode> nodes, String signal) {
    int status = Objects.requireNonNull(endpoint(name).getStatus().ports()).status();
    Faults faults = cluster.faults();
    for (LabNode node : nodes) {
      for (int health : List.of(status - 3, status - 2)) {
        faults.signal(
            node,
            faults.processes(node, "^haproxy", "MAINSTAY_HEALTH_PORT", String.valueOf(health)),
            signal);
      }
    }
  }

  /**
   * Deletes a ControlPlaneEndpoint and waits until its pods have ended. On a busy machine this
   * takes more than a minute.
   */
  public void delete(String name) {
    cluster
        .exec(
            cluster.liveControlPlaneNode(),
            DELETED.plusSeconds(10),
            "kubectl",
            "delete",
            "cpep",
            name,
            "--ignore-not-found",
            "--timeout=" + DELETED.toSeconds() + "s")
        .orThrow("delete cpep " + name);
  }

  /** Merges fields into the spec of the ControlPlaneEndpoint "main". */
  public void change(String spec) {
    change(MAIN, spec);
  }

  /** Merges fields into the spec of the ControlPlaneEndpoint with this name. */
  public void change(String name, String spec) {
    cluster
        .kubectl("patch", "cpep", name, "--type=merge", "-p", "{\"spec\":" + spec + "}")
        .orThrow("patch cpep " + name);
  }

  /** Merges fields, in JSON or YAML, into the spec of the EtcdTopology "main". */
  public void changeTopology(String spec) {
    cluster
        .kubectl("patch", "etcdtopo", MAIN, "--type=merge", "-p", "spec: " + spec)
        .orThrow("patch etcdtopo " + MAIN);
  }

  /** Replaces the virtual IPs of the ControlPlaneEndpoint "main". Does not wait. */
  public void setVirtualIps(String... addresses) {
    change(
        Arrays.stream(addresses)
            .map(address -> "{\"address\":\"" + address + "\"}")
            .collect(Collectors.joining(",", "{\"virtualIPs\":[", "]}")));
  }

  /** Requests a switchover to this node. */
  public void requestSwitchover(LabNode to) {
    annotate("mainstay.dev/switchover=" + to.name());
  }

  /** Removes the request. Without this, a second request for the same node would have no effect. */
  public void withdrawSwitchover() {
    annotate("mainstay.dev/switchover-");
  }

  private void annotate(String annotation) {
    cluster.kubectl("annotate", "cpep", MAIN, "--overwrite", annotation).orThrow("annotate cpep");
  }

  /** Whether the operator has rolled out the current spec. */
  public boolean rolledOut() {
    ControlPlaneEndpoint now = endpoint();
    return Conditions.find(now, "Ready")
        .filter(c -> c.status().equals("True"))
        .filter(c -> now.getMetadata().getGeneration().equals(c.observedGeneration()))
        .isPresent();
  }

  public LabNode holder() {
    return cluster.node(
        holderIn(endpoint()).orElseThrow(() -> new LabException("nobody holds the virtual IP")));
  }

  /** Returns the name of the node that this resource reports as the holder. */
  public Optional<String> holderIn(ControlPlaneEndpoint endpoint) {
    if (family == null) {
      return Optional.ofNullable(endpoint.getStatus().holder());
    }
    return Stream.ofNullable(endpoint.getStatus().virtualIPs())
        .flatMap(List::stream)
        .filter(entry -> entry.address().equals(virtualIp()))
        .findFirst()
        .map(entry -> entry.holder());
  }

  /**
   * Returns the nodes whose kernel has the virtual IP. This does not depend on Mainstay's status.
   */
  public List<String> kernelHolders(List<LabNode> alive) {
    return cluster.kernelHolders(virtualIp(), alive);
  }

  /** Returns the VRRP state that the node's agent reports, or empty text if there is none. */
  public String vrrpState(LabNode node) {
    try {
      return new PartialFailures(this).agentStatus(node).at("/vrrp/0/state").asText();
    } catch (LabException e) {
      return ""; // The node is off, or its agent has not started yet.
    }
  }

  /** Whether the node has the virtual IP or would take it, as its agent reports. */
  public boolean takesPart(LabNode node) {
    return List.of("MASTER", "BACKUP").contains(vrrpState(node));
  }

  public LabNode etcdLeader() {
    return cluster.node(etcd().at("/status/leader/node").asText());
  }

  /**
   * Waits until the endpoint is ready on this many nodes and etcd can lose {@code tolerance} more
   * members.
   */
  public void awaitSettled(int nodes, int tolerance, Duration limit) {
    awaitEndpoint(
        "the endpoint is ready on " + nodes + " nodes",
        limit,
        e ->
            Conditions.status(e, "Ready").equals("True")
                && (nodes + "/" + nodes).equals(e.getStatus().readyNodes())
                && (nodes + "/" + nodes).equals(e.getStatus().backends()));
    awaitTolerance(tolerance, limit);
  }

  /** Waits until any node may be taken down. That is 30 s after everything is well. */
  public void awaitSafe(Duration limit) {
    awaitEtcd("any node may be taken down", limit, s -> s.at("/disruption/allowed").asBoolean());
  }

  /** Waits until the ControlPlaneEndpoint "main" has a status and {@code reached} accepts it. */
  public ControlPlaneEndpoint awaitEndpoint(
      String what, Duration limit, Predicate<ControlPlaneEndpoint> reached) {
    return awaitEndpoint(MAIN, what, limit, reached);
  }

  /** Waits until the ControlPlaneEndpoint has a status and {@code reached} accepts it. */
  public ControlPlaneEndpoint awaitEndpoint(
      String name, String what, Duration limit, Predicate<ControlPlaneEndpoint> reached) {
    return Waiting.untilSeen(
        what, limit, PAUSE, () -> endpoint(name), e -> e.getStatus() != null && reached.test(e));
  }

  /**
   * Waits until the resource reports more than {@code known} failovers, and a replica on a third
   * node has told of the last one. Its outage is null if that replica stood still.
   */
  public Failover awaitFailover(long known, Duration limit) {
    ControlPlaneEndpoint endpoint =
        awaitEndpoint(
            "failover " + (known + 1) + " is on the resource, seen from a third node",
            limit,
            e -> Failovers.total(e) > known && lastWitnessed(e).isPresent());
    return lastWitnessed(endpoint).orElseThrow();
  }

  private static Optional<Failover> lastWitnessed(ControlPlaneEndpoint endpoint) {
    return Failovers.last(endpoint).filter(f -> !Failovers.witnesses(f).isEmpty());
  }

  /** Waits until etcd can lose this many more members, and returns how long that took. */
  public Duration awaitTolerance(int tolerance, Duration limit) {
    long start = System.nanoTime();
    awaitEtcd(
        "status.quorum.faultToleranceNow of EtcdTopology main is " + tolerance,
        limit,
        s -> s.at("/quorum/faultToleranceNow").asText().equals(String.valueOf(tolerance)));
    return Duration.ofNanos(System.nanoTime() - start);
  }

  /** Waits for a state. A worse state appears later than its numbers, after the hold time. */
  public void awaitEtcdState(String state, Duration limit) {
    awaitEtcd(
        "status.state of EtcdTopology main is " + state,
        limit,
        s -> s.path("state").asText().equals(state));
  }

  /** Waits until {@code reached} accepts the status of the EtcdTopology. */
  public void awaitEtcd(String what, Duration limit, Predicate<JsonNode> reached) {
    var _ = Waiting.untilSeen(what, limit, PAUSE, () -> etcd().path("status"), reached);
  }
}
