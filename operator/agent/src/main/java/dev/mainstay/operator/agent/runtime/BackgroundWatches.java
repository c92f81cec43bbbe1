package dev.mainstay.operator.agent.runtime;

import dev.mainstay.operator.agent.Agent;
import dev.mainstay.operator.agent.backends.ApiServers;
import dev.mainstay.operator.agent.backends.BackendWatch;
import dev.mainstay.operator.agent.backends.DrainWatch;
import dev.mainstay.operator.agent.backends.ExclusionWatch;
import dev.mainstay.operator.agent.backends.Haproxies;
import dev.mainstay.operator.agent.backends.LocalNetwork;
import dev.mainstay.operator.agent.backends.ReplicaSource;
import dev.mainstay.operator.agent.backends.StoppedMemberWatch;
import dev.mainstay.operator.agent.kernel.LinuxTcp;
import dev.mainstay.operator.agent.kernel.Tcp;
import dev.mainstay.operator.agent.kernel.TcpSegment;
import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.HeldAddresses;
import dev.mainstay.operator.agent.node.HostSystem;
import dev.mainstay.operator.agent.partial.PartialFailureWatch;
import dev.mainstay.operator.agent.wakeup.OwnClients;
import dev.mainstay.operator.agent.wakeup.PeerPages;
import dev.mainstay.operator.agent.wakeup.WakeUp;
import dev.mainstay.operator.agent.watchdog.SourceWatch;
import dev.mainstay.operator.protocol.http.AnswerLimit;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.ExcludedNodes;
import dev.mainstay.operator.protocol.report.LeavingNodes;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.protocol.report.PollPhase;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * The watches that end dead connections, avoid API servers, and demote or exclude this node. They
 * have threads of their own, because the agent's rounds must not wait for other nodes.
 */
final class BackgroundWatches {
  private static final int SHORTEST_PAUSE_MILLIS = 5;

  private final EndpointAgentContext machine;
  private final Tcp tcp = new LinuxTcp();
  private final Executor threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("probe-", 0).factory());
  private final Changes wakeUpWork = new Changes();
  private final Changes backendWork = new Changes();
  private final OwnClients own;
  private final WakeUp wakeUp;
  private final ApiServers servers;
  private final BackendWatch backends;
  private final ReplicaSource<ExcludedNodes> excludedNodes;
  private final ReplicaSource<LeavingNodes> leavingNodes;
  private final DrainWatch drains;
  private final StoppedMemberWatch members;
  private final ExclusionWatch exclusions;
  private final PartialFailureWatch partialFailures;
  private AgentConfig config = AgentConfig.NONE;

  /** {@code pagePort}: of the operator's replicas. */
  BackgroundWatches(
      EndpointAgentContext machine, HeldAddresses held, SourceWatch sources, int pagePort) {
    this.machine = machine;
    own = new OwnClients(machine, tcp, held);
    PeerPages peers =
        PeerPages.overHttp(
            machine.slot().statusPort(), "/clients", AnswerLimit.CLIENTS, machine.time()::millis);
    wakeUp = new WakeUp(machine, tcp, held, own, peers, wakeUpWork::tell);
    var loadBalancers = new Haproxies(machine);
    servers = new ApiServers(machine, loadBalancers, threads);
    backends = new BackendWatch(machine, held, new LocalNetwork(), loadBalancers, servers, threads);
    excludedNodes = ReplicaSource.excluded(machine, pagePort, backends::all);
    leavingNodes = ReplicaSource.leaving(machine, pagePort, backends::all);
    drains = new DrainWatch(machine, loadBalancers, servers);
    members = new StoppedMemberWatch(machine.time(), servers, threads);
    exclusions = new ExclusionWatch(machine, servers, sources::exclude);
    partialFailures = new PartialFailureWatch(machine, servers.checks(), servers::states, threads);
    held.onChange(backendWork::tell);
  }

  PartialFailureWatch partialFailures() {
    return partialFailures;
  }

  /** Called after each round. Adds the woken clients and the unused API servers to its report. */
  NodeReport after(Agent.Findings round) {
    backends.update(round.report().loadBalancers());
    AgentConfig active = machine.files().active();
    if (!active.equals(config)) {
      config = active;
      wakeUpWork.tell();
      backendWork.tell();
    }
    wakeUp.fetch(round.digests(), threads);
    return drains
        .addTo(round.report())
        .withWoken(wakeUp.woken())
        .withExcluded(exclusions.excluded().names());
  }

  Optional<String> clientsPage(IpAddress asking) {
    return own.page(asking);
  }

  /** Never returns. */
  void wakeClients() {
    rehearse();
    while (true) {
      boolean isDue = !wakeUpWork.await(wakeUp.step());
      if (isDue) {
        backends.awaitFirstProbes();
      }
    }
  }

  /**
   * The JVM generates the code for a native call at its first use, which a failover cannot wait
   * for.
   */
  private void rehearse() {
    int port = machine.slot().statusPort();
    try {
      tcp.established(List.of(port), connection -> false);
      try (Tcp.Sender sender = tcp.sender(HostSystem.LOOPBACK)) {
        sender.send(TcpSegment.ACK, port, HostSystem.LOOPBACK.socket(port));
      }
    } catch (IOException e) {
      machine.log("this node may not be able to reset stale connections: " + e.getMessage());
    }
  }

  /** Never returns. */
  void watchBackends() {
    while (true) {
      boolean watching = backends.step();
      // Work that begins together with the agent's round costs less CPU time.
      long untilBeat = PollPhase.AGENT.after(Instant.now()).toMillis();
      long pause =
          untilBeat > BackendWatch.INTERVAL_MILLIS + SHORTEST_PAUSE_MILLIS
              ? untilBeat - BackendWatch.INTERVAL_MILLIS
              : untilBeat;
      var _ = backendWork.await(watching ? pause : Long.MAX_VALUE);
    }
  }

  /** Never returns. */
  void watchExclusions() {
    while (true) {
      LeavingNodes leaving = leavingNodes.next();
      members.step(leaving.refusing());
      exclusions.step(excludedNodes.next());
      drains.step(leaving, partialFailures.unreliablePeers());
      servers.enforce();
      machine.time().sleep(PollPhase.AGENT.after(Instant.now()).toMillis());
    }
  }

  String metrics() {
    return """
    # HELP mainstay_agent_clients Client connections that this node lists for the other nodes.
    # TYPE mainstay_agent_clients gauge
    mainstay_agent_clients %d
    # HELP mainstay_agent_clients_over_limit 1 if this node has more client connections than it lists.
    # TYPE mainstay_agent_clients_over_limit gauge
    mainstay_agent_clients_over_limit %d
    # HELP mainstay_agent_wakeup_packets_total Packets sent to reset stale connections to a former holder.
    # TYPE mainstay_agent_wakeup_packets_total counter
    mainstay_agent_wakeup_packets_total %d
    # HELP mainstay_agent_wakeup_errors_total Packets to reset stale connections that the kernel refused to send.
    # TYPE mainstay_agent_wakeup_errors_total counter
    mainstay_agent_wakeup_errors_total %d
    """
        .formatted(own.listed(), own.overLimit() ? 1 : 0, wakeUp.segments(), wakeUp.errors());
  }
}
