package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.backends.ServerEvidence.Health;
import dev.mainstay.operator.agent.backends.ServerEvidence.Mark;
import dev.mainstay.operator.agent.backends.Verdict.Cause;
import dev.mainstay.operator.agent.node.EndpointAgentContext;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Turns verdicts into commands for the load balancers. A server with a fault is marked down, which
 * its health checks undo, also without the agent. A server that would pass them is drained or
 * disabled. For one thread at a time, except for the questions.
 */
final class ServerCommands {
  /** The agent's round has seen the effect of a command by then. */
  private static final int REPORTED_MILLIS = 1500;

  /** After a longer silence the node may have restarted, so its health checks decide. */
  private static final int MARK_UP_MILLIS = 5000;

  private final EndpointAgentContext machine;
  private final LoadBalancers loadBalancers;
  private final Map<Backend, Server> servers = new ConcurrentHashMap<>();

  ServerCommands(EndpointAgentContext machine, LoadBalancers loadBalancers) {
    this.machine = machine;
    this.loadBalancers = loadBalancers;
  }

  boolean isClosed(Backend backend) {
    Server server = servers.get(backend);
    return server != null && server.closedAt != ServerEvidence.NEVER;
  }

  boolean isEmptied(Backend backend) {
    Server server = servers.get(backend);
    return server != null && server.emptied;
  }

  /** {@code repeat}: whether to send the lasting commands although no verdict has changed. */
  void carryOut(ServerPolicy policy, boolean repeat) {
    servers.keySet().retainAll(policy.servers().stream().map(ServerEvidence::server).toList());
    for (ServerEvidence evidence : policy.servers()) {
      servers.computeIfAbsent(evidence.server(), Server::new).follow(policy, evidence, repeat);
    }
  }

  /** What the load balancers have been told about one server. */
  private final class Server {
    private final Backend backend;
    private Verdict last = Verdict.USE;

    /** False at first, because an earlier agent may have drained or disabled it. */
    private boolean enabled;

    /** Whether a load balancer has missed the last closing for a fault. */
    private boolean missed;

    private boolean avoided;
    private boolean markedDown;
    private long markUpUntil = ServerEvidence.NEVER;
    private volatile long closedAt = ServerEvidence.NEVER;
    private volatile boolean emptied;

    Server(Backend backend) {
      this.backend = backend;
    }

    void follow(ServerPolicy policy, ServerEvidence evidence, boolean repeat) {
      Verdict verdict = policy.decide(evidence);
      if (!evidence.node().isSilent(policy.now())) {
        endSilence(evidence, policy.now());
        noteNewClients(policy, evidence);
      }
      boolean due = repeat || !verdict.equals(last);
      last = verdict;
      switch (verdict.cause()) {
        case FOREIGN, DRAINED, LOSSY -> {
          if (due) {
            keepOut(verdict);
          }
        }
        case NONE, SILENT, NO_MEMBER, FAILING -> {
          missed &= verdict.cause() != Cause.NONE;
          // A frozen load balancer delays each command, so it is asked only once a second.
          if (repeat || !missed) {
            followFault(verdict, evidence, policy.now());
          }
          if (repeat) {
            policy.flaw(evidence).ifPresentOrElse(this::avoid, this::letIn);
          }
        }
      }
    }

    private void keepOut(Verdict verdict) {
      enabled = false;
      boolean foreign = verdict.cause() == Cause.FOREIGN;
      boolean taken = foreign ? loadBalancers.disable(backend) : loadBalancers.drain(backend);
      boolean empty = verdict.closes() ? loadBalancers.endConnections(backend) : emptied;
      if (taken && empty && !emptied && !foreign) {
        log(verdict);
      }
      emptied = taken && empty;
    }

    private void avoid(Mark flaw) {
      enabled = false;
      emptied = false;
      if (loadBalancers.drain(backend) && !avoided) {
        avoided = true;
        machine.log(
            "the API server of %s gets no new connections: %s"
                .formatted(
                    backend.name(),
                    flaw == Mark.SLOW_DISK
                        ? "its etcd member has a slow disk"
                        : "clients would refuse its certificate"));
      }
    }

    private void letIn() {
      if (emptied || avoided) {
        machine.log("the API server of %s is no longer kept out".formatted(backend.name()));
      }
      emptied = false;
      avoided = false;
      enabled = enabled || loadBalancers.enable(backend);
    }

    private void followFault(Verdict verdict, ServerEvidence evidence, long now) {
      boolean silent = verdict.cause() == Cause.SILENT;
      // Before a closing, one load balancer may not have noticed, and would send the clients back.
      if (silent ? !markedDown : verdict.closes()) {
        loadBalancers.markDown(backend);
        markedDown = silent;
        markUpUntil = evidence.health() == Health.UP ? now + MARK_UP_MILLIS : ServerEvidence.NEVER;
      }
      if (verdict.closes()) {
        if (!missed) {
          log(verdict);
        }
        markUpUntil = ServerEvidence.NEVER;
        missed = !loadBalancers.endConnections(backend);
        closedAt = missed ? ServerEvidence.NEVER : now;
      }
    }

    private void endSilence(ServerEvidence evidence, long now) {
      if (markedDown && now < markUpUntil && evidence.node().answers(now)) {
        loadBalancers.markUp(backend);
      }
      markedDown = false;
    }

    /** A server gets clients again if it is up, or as the last resort. */
    private void noteNewClients(ServerPolicy policy, ServerEvidence evidence) {
      if (evidence.closed()
          && policy.now() - closedAt >= REPORTED_MILLIS
          && (evidence.health() == Health.UP || policy.alternatives(evidence).isEmpty())) {
        closedAt = ServerEvidence.NEVER;
      }
    }

    private void log(Verdict verdict) {
      String name = backend.name();
      machine.log(
          switch (verdict.cause()) {
            case DRAINED ->
                "node %s is drained: its API server receives no traffic".formatted(name);
            case LOSSY ->
                "node %s loses packets: its API server receives no traffic".formatted(name);
            case SILENT ->
                "node %s does not answer: closing the connections to its API server"
                    .formatted(name);
            case NO_MEMBER ->
                "the API server of %s has lost its etcd member while another one is ready: closing its connections"
                    .formatted(name);
            case FAILING ->
                "the API server of %s has failed for %d s while another one was ready: closing its connections"
                    .formatted(name, ServerPolicy.FAILING_MILLIS / 1000);
            case NONE, FOREIGN -> throw new IllegalArgumentException("no message for " + verdict);
          });
    }
  }
}
