package dev.mainstay.operator.agent.partial;

import dev.mainstay.operator.agent.backends.Backend;
import dev.mainstay.operator.agent.backends.BackendStates;
import dev.mainstay.operator.agent.backends.HealthChecks;
import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.partial.NetworkJudge.Decision;
import dev.mainstay.operator.agent.partial.NetworkJudge.Role;
import dev.mainstay.operator.agent.partial.NetworkJudge.Round;
import dev.mainstay.operator.agent.partial.Reach.Sample;
import dev.mainstay.operator.agent.partial.Reach.Tally;
import dev.mainstay.operator.agent.partial.Witness.Fitness;
import dev.mainstay.operator.agent.partial.Witnesses.Route;
import dev.mainstay.operator.agent.wakeup.PeerPages;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.http.AnswerLimit;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.ConnectionLoad;
import dev.mainstay.operator.protocol.report.NodeReport;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Measures once a second, lets a {@link NetworkJudge} decide for each network, and acts. It has a
 * thread of its own, because it waits for other nodes.
 */
public final class PartialFailureWatch {
  private static final int ROUND_MILLIS = 1000;

  private final EndpointAgentContext machine;
  private final Supplier<BackendStates> backends;
  private final Executor threads;
  private final Witnesses witnesses;
  private final ApiChecks api;
  private final Map<IpAddress, NetworkJudge> judges = new HashMap<>();
  private volatile @Nullable Known known;
  private volatile Map<VrrpNetwork, Decision> decisions = Map.of();

  /** What the agent's last round has found. */
  private record Known(NodeConfig config, NodeReport report, List<String> digests) {}

  public PartialFailureWatch(
      EndpointAgentContext machine,
      HealthChecks checks,
      Supplier<BackendStates> backends,
      Executor threads) {
    this.machine = machine;
    this.backends = backends;
    this.threads = threads;
    int port = machine.slot().statusPort();
    LongSupplier millis = machine.time()::millis;
    witnesses =
        new Witnesses(
            PeerPages.overHttp(port, "/witness?" + Witnesses.PADDING, AnswerLimit.SMALL, millis),
            PeerPages.overHttp(port, "/witness", AnswerLimit.SMALL, millis),
            threads);
    api = new ApiChecks(checks, machine.time());
  }

  /** Called after each round of the agent. Adds the findings to its report. */
  public NodeReport after(NodeReport report, List<String> digests) {
    known = new Known(machine.files().active().all(), report, digests);
    long now = machine.time().millis();
    return report
        .withPartialFailures(
            decisions.values().stream().flatMap(d -> d.report(now).stream()).toList())
        .withBlockedPeers(
            decisions.values().stream().flatMap(d -> d.blockedPeers().stream()).toList());
  }

  /** The page {@code /witness}; empty for a stranger. */
  public Optional<String> page(IpAddress asking, boolean padded) {
    Map<VrrpNetwork, Decision> now = decisions;
    boolean peer =
        now.keySet().stream().anyMatch(network -> network.peers().contains(asking))
            || backends.get().all().stream().anyMatch(backend -> backend.host().equals(asking));
    List<Witness> views = now.values().stream().map(Decision::view).toList();
    return peer
        ? Optional.of(Witness.page(views, padded ? Witnesses.PADDING : ""))
        : Optional.empty();
  }

  /** Peers whose API server may pass its health checks, although requests to it hang. */
  public Set<IpAddress> unreliablePeers() {
    return decisions.values().stream()
        .flatMap(decision -> decision.brokenPeers().entrySet().stream())
        .filter(peer -> peer.getValue() != Symptom.UNREACHABLE)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /**
   * Ends only with an exception. The node is no witness then.
   *
   * @param untilBeat milliseconds until the agent's next round
   */
  public void run(LongSupplier untilBeat) throws IOException {
    var rules = new FaultRules(machine);
    var demotions = new Demotions(machine, rules, threads);
    try (var probes = new HalfOpenProbes(machine.time())) {
      while (true) {
        long begun = machine.time().millis();
        Known now = known;
        if (now != null) {
          decisions = round(now, probes, rules);
          demotions.carryOut(decisions);
        }
        long left = begun + ROUND_MILLIS - machine.time().millis();
        // Work that begins together with the agent's round costs less CPU time.
        machine.time().sleep(isDoubtful() ? Math.max(0, left) : untilBeat.getAsLong());
      }
    } finally {
      decisions = Map.of();
    }
  }

  private boolean isDoubtful() {
    return !decisions.isEmpty()
        && (!backends.get().down().isEmpty()
            || decisions.values().stream().anyMatch(Decision::doubtful));
  }

  private Map<VrrpNetwork, Decision> round(Known now, HalfOpenProbes probes, FaultRules rules)
      throws IOException {
    long millis = machine.time().millis();
    List<VrrpNetwork> networks = VrrpNetwork.of(now.config());
    judges.keySet().retainAll(networks.stream().map(VrrpNetwork::source).toList());
    NodeReport report = now.report();
    boolean doubtful = isDoubtful();
    List<Backend> checked =
        doubtful && report.healthyLoadBalancers() > 0 ? backends.get().all() : List.of();
    api.step(checked, report.node());
    witnesses.ask(routes(networks, checked, report.node()), doubtful, now.digests(), millis);
    networks.forEach(network -> probe(network, now, doubtful, probes));
    Map<IpAddress, Tally> tallies = probes.await();
    Set<IpAddress> heard =
        rules.listen(
            networks.stream()
                .flatMap(network -> network.peers().stream())
                .filter(peer -> tallies.getOrDefault(peer, Tally.NONE).isSilent())
                .collect(Collectors.toSet()));
    Set<IpAddress> smallOnly = witnesses.await(millis);
    Fitness fitness =
        api.isProven() ? Fitness.PROVEN : report.backendsUp() > 0 ? Fitness.FIT : Fitness.UNFIT;

    Map<VrrpNetwork, Decision> decided = new LinkedHashMap<>();
    for (VrrpNetwork network : networks) {
      Map<IpAddress, Sample> samples = new HashMap<>();
      network
          .peers()
          .forEach(
              peer ->
                  samples.put(
                      peer,
                      new Sample(
                          tallies.getOrDefault(peer, Tally.NONE),
                          smallOnly.contains(peer),
                          heard.contains(peer))));
      var round =
          new Round(
              millis,
              samples,
              ownPort(network, tallies),
              witnesses.of(network),
              fitness,
              api.isUnserved(),
              role(network, now));
      decided.put(network, judge(network).next(network, round));
    }
    return decided;
  }

  private NetworkJudge judge(VrrpNetwork network) {
    return judges.computeIfAbsent(
        network.source(),
        source ->
            new NetworkJudge(
                machine.files().isDemoted(source)
                    ? Standing.inherited(machine.time().millis())
                    : Standing.GOOD));
  }

  /** The API servers' network may work while that of the virtual IPs does not. */
  private static Set<Route> routes(
      List<VrrpNetwork> networks, List<Backend> backends, String node) {
    Set<Route> routes = new HashSet<>();
    networks.forEach(
        network -> network.peers().forEach(peer -> routes.add(new Route(network.source(), peer))));
    for (Backend own : backends) {
      backends.stream()
          .filter(
              other ->
                  own.name().equals(node)
                      && !other.equals(own)
                      && other.host().family() == own.host().family())
          .forEach(other -> routes.add(new Route(own.host(), other.host())));
    }
    return routes;
  }

  private void probe(VrrpNetwork network, Known now, boolean doubtful, HalfOpenProbes probes) {
    int port = now.config().head().ports().client();
    for (int i = judge(network).handshakes(); i > 0; i--) {
      network.peers().forEach(peer -> probes.start(network.source(), peer, port));
      if (i % 2 == 1) {
        probes.start(network.source(), network.source(), port);
      }
    }
    // Only with the redirect does another program answer on the virtual IP. A full HAProxy
    // drops handshakes as a firewall does.
    ConnectionLoad load = now.report().connectionLoad();
    if (doubtful
        && (load == null || !load.full())
        && now.config().head().ports().redirected().isPresent()) {
      role(network, now).held().stream()
          .limit(1)
          .forEach(ip -> probes.start(network.source(), ip, port));
    }
  }

  /** If the virtual IP drops handshakes too, the cause is a firewall and not the API server. */
  private static Tally ownPort(VrrpNetwork network, Map<IpAddress, Tally> tallies) {
    return network.virtualIps().stream()
            .anyMatch(ip -> tallies.getOrDefault(ip, Tally.NONE).isSilent())
        ? Tally.NONE
        : tallies.getOrDefault(network.source(), Tally.NONE);
  }

  private Role role(VrrpNetwork network, Known now) {
    NodeReport report = now.report();
    Set<IpAddress> held = new HashSet<>(report.held());
    held.retainAll(network.virtualIps());
    return new Role(
        network.virtualIps().stream()
            .allMatch(ip -> report.vrrp(ip).filter(NodeReport.Vrrp::takesPart).isPresent()),
        held,
        held.stream()
            .filter(ip -> !report.alsoAnswering().getOrDefault(ip, List.of()).isEmpty())
            .collect(Collectors.toSet()),
        held.stream().filter(machine.files()::isRaised).collect(Collectors.toSet()),
        now.config().takes().stream()
            .anyMatch(vip -> network.virtualIps().contains(vip.address())));
  }
}
