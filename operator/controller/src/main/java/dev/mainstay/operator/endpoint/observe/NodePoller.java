package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.endpoint.observe.NodeObservation.Heartbeat;
import dev.mainstay.operator.kube.LoopGuard;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.protocol.report.PollPhase;
import dev.mainstay.operator.status.Timestamps;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Reads one node's {@code /status} every second. */
final class NodePoller implements AutoCloseable {

  private final IpAddress address;
  private final int port;
  private final Fetcher fetcher;
  private final Clock clock;
  private final ClusterClock cluster;
  private final Runnable onChange;
  private final LoopGuard round;
  private Heartbeat agent = Heartbeat.NONE;
  private SteadyInterfaces interfaces = SteadyInterfaces.NONE;
  private volatile NodeObservation observation;
  private volatile boolean closed;

  NodePoller(
      String node,
      IpAddress address,
      int port,
      Fetcher fetcher,
      Clock clock,
      ClusterClock cluster,
      Runnable onChange) {
    this.address = address;
    this.port = port;
    this.fetcher = fetcher;
    this.clock = clock;
    this.cluster = cluster;
    this.onChange = onChange;
    this.round = new LoopGuard("status of node " + node);
    this.observation = new NodeObservation(node, null, null, 0);
    // A virtual thread would need twice the CPU, because other threads wake it.
    Thread.ofPlatform().daemon().name("node-poller").start(this::poll);
  }

  NodeObservation observation() {
    return observation;
  }

  @Override
  public void close() {
    closed = true;
  }

  private void poll() {
    while (!closed) {
      NodeObservation before = observation;
      if (!round.run(() -> observation = asked(before))) {
        observation = before.failed();
      }
      if (observation.differsFrom(before)) {
        round.run(onChange);
      }
      LockSupport.parkNanos(PollPhase.REPLICA.after(clock.instant()).toNanos());
    }
  }

  private NodeObservation asked(NodeObservation before) {
    Optional<NodeReport.Answer> answer = fetcher.report(address, port);
    if (answer.isEmpty()) {
      return before.failed();
    }
    Instant now = clock.instant();
    agent = agent.next(answer.get().time(), now);
    Instant last = before.seen();
    if (agent.answers() == 1 && last != null) {
      Timestamps.parse(agent.time()).ifPresent(time -> cluster.saw(before.node(), time, last, now));
    }
    NodeReport report = answer.get().report();
    interfaces = interfaces.next(report.interfaces());
    return before.answered(report.withInterfaces(interfaces.steady()), agent, now);
  }
}
