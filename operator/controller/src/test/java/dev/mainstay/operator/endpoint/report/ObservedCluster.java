package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.testing.Addresses.VIP;
import static dev.mainstay.operator.testing.Addresses.ip;
import static dev.mainstay.operator.testing.Addresses.prefixes;

import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.FailoverStatus;
import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.dataplane.Rendering;
import dev.mainstay.operator.endpoint.dataplane.ServerList;
import dev.mainstay.operator.endpoint.observe.BackgroundLookups;
import dev.mainstay.operator.endpoint.observe.EndpointView;
import dev.mainstay.operator.endpoint.observe.EndpointView.AddressView;
import dev.mainstay.operator.endpoint.observe.NodeObservation;
import dev.mainstay.operator.endpoint.observe.PortCheck;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.plan.EndpointPlan.Backend;
import dev.mainstay.operator.endpoint.report.Conditions.Doubts;
import dev.mainstay.operator.endpoint.rollout.Outcome;
import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.ConnectionLoad;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import dev.mainstay.operator.protocol.report.NodeReport.Vrrp;
import dev.mainstay.operator.protocol.report.PartialFailure;
import dev.mainstay.operator.status.CertificateDate;
import dev.mainstay.operator.status.CertificateDate.Kind;
import dev.mainstay.operator.status.CertificateDates;
import dev.mainstay.operator.status.ComponentHealth;
import dev.mainstay.operator.status.Layout;
import dev.mainstay.operator.vrrp.plan.Allocation;
import dev.mainstay.operator.vrrp.plan.VrrpPlan;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Candidate;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Observations of the nodes cp-1 to cp-n. All nodes are healthy unless a test changes that. */
final class ObservedCluster {
  private static final Instant NOW = SnapshotBuilder.NOW;
  private static final String LB = "haproxy.cfg";
  private static final String LB_HASH = ConfigHash.of(LB);

  private final Map<String, NodeObservation> observations = new TreeMap<>();
  private final List<String> holders = new ArrayList<>();
  private Instant downSince;
  private PortCheck.Result clientPort = PortCheck.Result.OPEN;
  private @Nullable String kubeletServer;
  private @Nullable String trackFiles;
  private Duration doubt = Duration.ZERO;
  private boolean handshakes = true;
  private RolloutStep step = new RolloutStep.Done();
  private String wanted = "k";
  private ControlPlaneEndpointSpec spec = Specs.with("");
  private Map<String, Integer> checkCodes = Map.of();
  private Layout layout = Layout.KUBEADM;
  private List<String> down = List.of();
  private List<Integer> listening = List.of();
  private List<String> others = List.of();
  private Duration unanswered = Duration.ZERO;

  ObservedCluster(int nodes) {
    for (int i = 1; i <= nodes; i++) {
      observations.put("cp-" + i, null);
    }
    observations.replaceAll((node, none) -> sight(node, false));
  }

  private NodeObservation sight(String node, boolean holds) {
    int up = observations.size() - down.size();
    var report =
        new NodeReport(
            node,
            List.of(new Vrrp(VIP, "eth0", holds ? "MASTER" : "BACKUP", null, holds)),
            new NodeReport.Config(1, ConfigHash.of("k"), "", "", trackFiles),
            Map.of(
                "lb-a", new LoadBalancer(true, up, LB_HASH, true, checkCodes, down),
                "lb-b", new LoadBalancer(true, up, LB_HASH, true, checkCodes, down)),
            List.of(
                new NodeReport.Nic(
                    "eth0",
                    "02:00:00:00:00:1" + node.charAt(3),
                    prefixes("192.0.2.1" + node.charAt(3) + "/24"))),
            listening,
            true,
            new NodeReport.Kubelet(
                Objects.requireNonNullElse(
                    kubeletServer, "https://192.0.2.1" + node.charAt(3) + ":6443")));
    return new NodeObservation(
        node, report.withAlsoAnswering(holds ? Map.of(VIP, others) : Map.of()), NOW, 0);
  }

  ObservedCluster holder(String node) {
    holders.add(node);
    observations.put(node, sight(node, true));
    return this;
  }

  /** This node holds the address and does not reach these API servers. The other nodes do. */
  ObservedCluster holderThatLacks(String node, List<String> apiServers) {
    down = apiServers;
    holder(node);
    down = List.of();
    return this;
  }

  /** The holder's ARP probes are answered from this hardware address. */
  ObservedCluster holderThatHears(String node, String mac) {
    others = List.of(mac);
    holder(node);
    others = List.of();
    return this;
  }

  ObservedCluster holderWith(String node, ConnectionLoad load) {
    holder(node);
    observations.put(
        node,
        new NodeObservation(
            node, observations.get(node).report().withConnectionLoad(load), NOW, 0));
    return this;
  }

  ObservedCluster silent(String node) {
    NodeObservation s = observations.get(node);
    observations.put(node, new NodeObservation(node, s.report(), NOW.minusSeconds(2), 2));
    return this;
  }

  ObservedCluster dead(String node) {
    NodeObservation s = observations.get(node);
    observations.put(node, new NodeObservation(node, s.report(), NOW.minusSeconds(60), 50));
    return this;
  }

  /** The node reports, but cannot take over. */
  ObservedCluster faulty(String node) {
    NodeReport r = observations.get(node).report();
    var fault = new Vrrp(VIP, "eth0", "FAULT", null, false);
    observations.put(
        node,
        new NodeObservation(
            node,
            new NodeReport(
                node,
                List.of(fault),
                r.config(),
                r.loadBalancers(),
                List.of(),
                List.of(),
                true,
                r.kubelet()),
            NOW,
            0));
    return this;
  }

  /** The reporter says this of a node. If that is the reporter itself, it is demoted. */
  ObservedCluster says(String reporter, String node, String evidence) {
    var failure =
        new PartialFailure(ip("192.0.2.1" + node.charAt(3)), reporter.equals(node), evidence);
    NodeReport report = observations.get(reporter).report().withPartialFailures(List.of(failure));
    observations.put(reporter, new NodeObservation(reporter, report, NOW, 0));
    return this;
  }

  ObservedCluster listens(String node, int port) {
    listening = List.of(port);
    observations.put(node, sight(node, false));
    listening = List.of();
    return this;
  }

  /** The node accepts none of the reporter's handshakes. */
  ObservedCluster blocked(String reporter, String node) {
    NodeReport report =
        observations
            .get(reporter)
            .report()
            .withBlockedPeers(List.of(ip("192.0.2.1" + node.charAt(3))));
    observations.put(reporter, new NodeObservation(reporter, report, NOW, 0));
    return this;
  }

  ObservedCluster neverReported(String node) {
    observations.put(node, new NodeObservation(node, null, null, 5));
    return this;
  }

  /** What a replica sees that gets this answer on the virtual IP. */
  EndpointView view(AddressView answer) {
    return new EndpointView(Map.of(VIP, answer), observations, List.of());
  }

  ObservedCluster clientPort(PortCheck.Result found) {
    clientPort = found;
    return this;
  }

  ObservedCluster kubeletsUse(String server) {
    kubeletServer = server;
    observations.replaceAll((node, s) -> sight(node, false));
    return this;
  }

  ObservedCluster trackFiles(String problem) {
    trackFiles = problem;
    observations.replaceAll((node, s) -> sight(node, false));
    return this;
  }

  ObservedCluster downFor(int seconds) {
    downSince = NOW.minusSeconds(seconds);
    return this;
  }

  /** The replica has started after the outage began, and has probed for this long. */
  ObservedCluster neverAnsweredFor(int seconds) {
    unanswered = Duration.ofSeconds(seconds);
    return this;
  }

  ObservedCluster doubtFor(int seconds) {
    doubt = Duration.ofSeconds(seconds);
    return this;
  }

  ObservedCluster wanted(String keepalived) {
    wanted = keepalived;
    return this;
  }

  ObservedCluster noHandshakeYet() {
    handshakes = false;
    return this;
  }

  ObservedCluster step(RolloutStep next) {
    step = next;
    return this;
  }

  ObservedCluster spec(String fields) {
    spec = Specs.with(fields);
    return this;
  }

  ObservedCluster checkCodes(Map<String, Integer> codes) {
    checkCodes = codes;
    observations.replaceAll((node, s) -> sight(node, false));
    return this;
  }

  ObservedCluster layout(Layout found) {
    layout = found;
    return this;
  }

  /** No load balancer reaches the API servers of these nodes. */
  ObservedCluster apiDown(List<String> nodes) {
    down = nodes;
    observations.replaceAll((node, s) -> sight(node, false));
    return this;
  }

  ControlPlaneEndpointStatus status() {
    return after(null);
  }

  ControlPlaneEndpointStatus after(ControlPlaneEndpointStatus before) {
    var snapshot = new SnapshotBuilder(spec).layout(layout).status(before).clientPort(clientPort);
    List<Backend> backends = new ArrayList<>();
    List<Candidate> candidates = new ArrayList<>();
    Map<String, String> keepalived = new HashMap<>();
    Map<String, Set<IpAddress>> certificates = new HashMap<>();
    List<CertificateDate> dates = new ArrayList<>();
    observations.forEach(
        (node, observation) -> {
          String address = "192.0.2.1" + node.charAt(3);
          snapshot.node(node, ip(address), false).sight(observation);
          backends.add(new Backend(node, ip(address), 6443));
          candidates.add(new Candidate(node, "eth0", ip(address), 254 - candidates.size(), false));
          keepalived.put(node, wanted);
          if (handshakes) {
            certificates.put(node, Set.of(VIP, ip(address)));
            dates.add(
                new CertificateDate(Kind.API_SERVER, node, NOW, NOW.plus(Duration.ofDays(365))));
          }
        });
    var instance = new VrrpPlan.Instance(VIP, 51, candidates);
    var plan =
        new EndpointPlan("main", spec, 0, backends, List.of(instance), new Allocation(0, Map.of()));
    String named = holders.isEmpty() ? null : holders.getLast();
    snapshot
        .answer(
            VIP, new AddressView(named, downSince == null && unanswered.isZero(), NOW, downSince))
        .findings(
            new BackgroundLookups.Findings(
                certificates,
                Map.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                new CertificateDates(dates, List.of()),
                ComponentHealth.NONE,
                Optional.empty()));
    return StatusFactory.status(
        snapshot.build(),
        new Outcome(plan, new Rendering(LB, ServerList.NONE, keepalived), step, null),
        new Doubts(doubt, unanswered, Duration.ZERO, Duration.ZERO),
        new FailoverStatus(0L, null, null, null));
  }

  static Map<String, String> truths(ControlPlaneEndpointStatus status) {
    Map<String, String> truths = new TreeMap<>();
    status.conditions().forEach(c -> truths.put(c.type(), c.status() + " " + c.reason()));
    return truths;
  }

  static Condition condition(ControlPlaneEndpointStatus status, String type) {
    return status.conditions().stream().filter(c -> c.type().equals(type)).findFirst().get();
  }
}
