package dev.mainstay.e2e.bench.system;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.DrainGuard;
import dev.mainstay.e2e.Failovers;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.NextImage;
import dev.mainstay.e2e.PartialFailures;
import dev.mainstay.e2e.bench.fault.EtcdStop;
import dev.mainstay.e2e.bench.fault.Fault;
import dev.mainstay.e2e.bench.fault.NodeKill;
import dev.mainstay.e2e.bench.fault.ProcessKill;
import dev.mainstay.e2e.bench.fault.RollOut;
import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.bench.fault.Switchover;
import dev.mainstay.e2e.lab.EndpointReconciler;
import dev.mainstay.e2e.lab.Families;
import dev.mainstay.e2e.lab.Family;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.PartialFault;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.peers.KubeVip;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Mainstay with a few settings and default values for everything else. */
public final class MainstayInstallation implements Installation {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  /**
   * A reported failover may start this long before the fault, because the operator's probe may have
   * failed one interval earlier. Both times come from the same clock.
   */
  private static final Duration EARLIER = Duration.ofSeconds(1);

  private final KubeadmCluster cluster;
  private final String address;
  private final String settings;
  private @Nullable Mainstay installed;

  /** With keepalived and this failover profile. */
  public MainstayInstallation(KubeadmCluster cluster, String profile) {
    this(cluster, cluster.virtualIp(0), "failover: {profile: %s}".formatted(profile));
  }

  /** {@code settings}: fields of the spec, in YAML. */
  MainstayInstallation(KubeadmCluster cluster, String address, String settings) {
    this.cluster = cluster;
    this.address = address;
    this.settings = settings;
  }

  /** Works only between {@link #install} and {@link #remove}. */
  public Mainstay mainstay() {
    if (installed == null) {
      throw new LabException("Mainstay is not installed");
    }
    return installed;
  }

  @Override
  public void install() {
    install(List.of());
  }

  private void install(List<String> values) {
    if (settings.contains("KubeVip")) {
      KubeVip.nameForChart(cluster);
    }
    installed = Mainstay.install(cluster, values.toArray(String[]::new));
    cluster.apply(
        """
        apiVersion: mainstay.dev/v1alpha1
        kind: ControlPlaneEndpoint
        metadata: {name: main}
        spec:
          virtualIPs: [%s]
          deletionPolicy: Delete
          %s
        """
            .formatted(
                Stream.concat(Stream.of(address), secondAddress().stream())
                    .map(each -> "{address: \"" + each + "\"}")
                    .collect(Collectors.joining(", ")),
                settings));
    cluster.apply(mainstay().etcdSample());
    awaitWhole(LIMIT);
  }

  /** Follows {@code docs/endpoint.md#let-pods-use-the-virtual-ip}. */
  @Override
  public void installForPods() {
    install(List.of("kubernetesService.enabled=true"));
    mainstay().change("{\"kubernetesService\":\"VirtualIP\"}");
    EndpointReconciler.set(cluster, "none");
    var _ =
        mainstay()
            .awaitEndpoint(
                "the Service kubernetes leads to the virtual IP",
                LIMIT,
                e -> Conditions.status(e, "ServiceUsesEndpoint").equals("True"));
    awaitWhole(LIMIT);
  }

  @Override
  public void installForDrains() {
    install(List.of());
    new DrainGuard(mainstay()).turnOn();
  }

  @Override
  public void awaitDrainable() {
    new DrainGuard(mainstay()).awaitIdle();
  }

  @Override
  public void remove() {
    cluster.kubectl("delete", "cpep", "main", "--wait=false").orThrow("delete cpep");
    Waiting.until(
        "ControlPlaneEndpoint main is gone with its address",
        LIMIT,
        Duration.ofSeconds(2),
        () ->
            cluster.kubectl("get", "cpep", "-o", "name").stdout().isBlank()
                && mainstay().kernelHolders(cluster.nodes()).isEmpty());
    mainstay().uninstall();
    installed = null;
  }

  @Override
  public void awaitWhole(Duration limit) {
    int nodes = cluster.controlPlaneNodes().size();
    mainstay().awaitSettled(nodes, (nodes - 1) / 2, limit);
  }

  @Override
  public boolean standsBy(LabNode node) {
    return mainstay().takesPart(node);
  }

  /** With two addresses, first brings both to one node, so that a fault hits both. */
  @Override
  public LabNode holder() {
    LabNode holder = mainstay().holder();
    Mainstay ipv6 = mainstay().in(Family.IPV6);
    if (secondAddress().isPresent() && !ipv6.holder().equals(holder)) {
      mainstay().requestSwitchover(holder);
      var _ =
          Waiting.untilSeen(
              holder.name() + " has both addresses",
              LIMIT,
              Duration.ofSeconds(2),
              ipv6::holder,
              holder::equals);
      mainstay().withdrawSwitchover();
      awaitWhole(LIMIT);
    }
    return holder;
  }

  @Override
  public LabNode victim(PartialFault fault, KubeadmCluster cluster) {
    var failures = new PartialFailures(mainstay());
    LabNode victim = failures.victim(fault);
    failures.awaitRaised();
    return victim;
  }

  @Override
  public void endDemotions() {
    new PartialFailures(mainstay()).endDemotions();
  }

  /**
   * Uses the EtcdTopology of the production sample. Without its field, the earlier moves are
   * forgotten.
   */
  @Override
  public void prepareSlowLeader() {
    String production = Checkout.sample("production.yaml").split("---\n", -1)[1];
    cluster.apply(production.replace("moveSlowLeader: true", "moveSlowLeader: false"));
    mainstay()
        .awaitEtcd(
            "etcd is healthy and backed up",
            LIMIT,
            s ->
                !s.has("repairs")
                    && s.path("state").asText().equals("Healthy")
                    && Conditions.find(s, "BackupCurrent").path("status").asText().equals("True")
                    && !s.path("backup").has("runningOn"));
    cluster.apply(production);
    awaitWhole(LIMIT);
  }

  @Override
  public Optional<String> secondAddress() {
    return cluster.families() == Families.DUAL_STACK
        ? Optional.of(cluster.virtualIp(Family.IPV6, 0))
        : Optional.empty();
  }

  @Override
  public String address() {
    return address;
  }

  @Override
  public int port() {
    return Mainstay.PORT;
  }

  @Override
  public Duration quiet() {
    return Duration.ofSeconds(3);
  }

  @Override
  public List<Fault> faults(Scenario scenario) {
    return switch (scenario) {
      case NODE_KILL, OTHER_NODE_KILL -> List.of(new NodeKill(cluster));
      case ETCD_STOP -> List.of(new EtcdStop(cluster));
      case API_SERVER_KILL -> List.of(ProcessKill.apiServer(cluster));
      case HAPROXY_KILL ->
          List.of(ProcessKill.twin(cluster, "9441"), ProcessKill.twin(cluster, "9442"));
      case KEEPALIVED_KILL -> List.of(ProcessKill.keepalived(cluster));
      case SWITCHOVER -> List.of(new Switchover(mainstay()));
      case ROLLOUT -> List.of(new RollOut(mainstay(), List.of(idleSeconds(600), idleSeconds(900))));
      case REBOOT, DRAINED_RESTART, THREE_DRAINS, UNSAFE_DRAIN, NODE_CHANGES -> List.of();
      case DEAF_HOLDER, DEAF_STANDBY, FIREWALL, LOST_PEERS, SMALL_MTU, HEAVY_LOSS, SLOW_LEADER ->
          List.of();
      case UPGRADE -> {
        NextImage.tag(mainstay());
        yield List.of(
            new RollOut(
                mainstay(),
                List.of(NextImage.spec(NextImage.NAME), NextImage.spec(Mainstay.IMAGE))));
      }
    };
  }

  private static String idleSeconds(int seconds) {
    return "{\"loadBalancer\":{\"timeouts\":{\"idleSeconds\":%d}}}".formatted(seconds);
  }

  @Override
  public long failovers() {
    return Failovers.total(mainstay().endpoint());
  }

  /** Returns null if no failover is reported in time. This is a result and not an error. */
  @Override
  public @Nullable Long reportedMillis(long known, Instant struck, Duration limit) {
    if (limit.isZero()) {
      return null;
    }
    try {
      ControlPlaneEndpoint endpoint =
          mainstay()
              .awaitEndpoint(
                  "failover " + (known + 1) + " is on the resource with its outage",
                  limit,
                  e -> Failovers.total(e) > known && outage(e, struck).isPresent());
      return outage(endpoint, struck).orElseThrow();
    } catch (LabException e) {
      return null;
    }
  }

  private static Optional<Long> outage(ControlPlaneEndpoint endpoint, Instant struck) {
    return Failovers.last(endpoint)
        .filter(f -> !Instant.parse(f.at()).isBefore(struck.minus(EARLIER)))
        .map(Failover::outageMillis)
        .map(Integer::longValue);
  }
}
