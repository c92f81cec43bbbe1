package dev.mainstay.operator.agent.backends;

import dev.mainstay.operator.agent.backends.ServerEvidence.Mark;
import dev.mainstay.operator.agent.node.EndpointAgentContext;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Collects the evidence of all watches, asks the {@link ServerPolicy}, and has its verdicts carried
 * out. Safe for concurrent use.
 */
public final class ApiServers {
  private final EndpointAgentContext machine;
  private final HealthChecks checks;
  private final ServerCommands commands;
  private final Map<Mark, Predicate<Backend>> marks = new ConcurrentHashMap<>();
  private final Map<Backend, NodeProbes> probes = new ConcurrentHashMap<>();
  private final Map<Backend, Long> failedWithoutMember = new ConcurrentHashMap<>();
  private volatile BackendStates states = BackendStates.NONE;
  private volatile boolean hasClients;

  /** {@code threads}: a server that is slow to answer must not delay the checks of the others. */
  public ApiServers(EndpointAgentContext machine, LoadBalancers loadBalancers, Executor threads) {
    this.machine = machine;
    this.checks = new HealthChecks(machine.time(), loadBalancers, threads);
    this.commands = new ServerCommands(machine, loadBalancers);
    checks.onAnswer(_ -> decide());
    mark(Mark.LOCAL, backend -> backend.name().equals(machine.files().active().node()));
  }

  /** The servers as the load balancers saw them in the agent's last round. */
  public BackendStates states() {
    return states;
  }

  /** Never waits for a load balancer, because the agent's round calls it. */
  void update(BackendStates now) {
    states = now;
    probes.keySet().retainAll(now.all());
    failedWithoutMember.keySet().retainAll(now.all());
    checks.retain(now.all());
  }

  void hasClients(boolean now) {
    hasClients = now;
  }

  /** Takes effect with the next decision. */
  void mark(Mark mark, Predicate<Backend> servers) {
    marks.put(mark, servers);
  }

  /** Notes one handshake with the server's node. Returns how many in a row were not answered. */
  int probed(Backend backend, boolean answered) {
    NodeProbes before = probes.getOrDefault(backend, NodeProbes.NONE);
    NodeProbes after = before.after(answered, machine.time().millis());
    probes.put(backend, after);
    if (!answered || before.unanswered() > 0) {
      decide();
    }
    return after.unanswered();
  }

  void failedWithoutMember(Backend backend) {
    failedWithoutMember.put(backend, machine.time().millis());
  }

  public HealthChecks checks() {
    return checks;
  }

  /** Whether the server's connections were closed for a fault, and it has got none since. */
  boolean isClosed(Backend backend) {
    return commands.isClosed(backend);
  }

  /** Whether the server is drained or excluded, and has lost its connections. */
  boolean isEmptied(Backend backend) {
    return commands.isEmptied(backend);
  }

  /**
   * Decides, and repeats the lasting commands, because a load balancer that starts knows none of
   * them. Called once a second, after the marks are set: a new agent must not undo a drain that it
   * has not read yet.
   */
  public void enforce() {
    decide(true);
  }

  void decide() {
    decide(false);
  }

  private synchronized void decide(boolean repeat) {
    BackendStates known = states;
    List<ServerEvidence> evidence =
        known.all().stream().map(backend -> evidence(backend, known)).toList();
    var policy = new ServerPolicy(evidence, machine.time().millis());
    commands.carryOut(policy, repeat);
    checks.start(policy.toCheck(hasClients));
  }

  private ServerEvidence evidence(Backend backend, BackendStates known) {
    Set<Mark> its =
        marks.entrySet().stream()
            .filter(mark -> mark.getValue().test(backend))
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    return new ServerEvidence(
        backend,
        known.health(backend),
        its,
        probes.getOrDefault(backend, NodeProbes.NONE),
        checks.last(backend),
        failedWithoutMember.getOrDefault(backend, ServerEvidence.NEVER),
        commands.isClosed(backend));
  }
}
