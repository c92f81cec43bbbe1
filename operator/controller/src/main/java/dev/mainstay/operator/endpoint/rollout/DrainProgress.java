package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverRun;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverStatus;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.observe.HolderObservation;
import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.status.NodeTraffic.Progress;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import dev.mainstay.operator.vrrp.plan.VrrpPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Decides whether the clients of one endpoint have left a node, and cannot come back. Pure. */
public final class DrainProgress {
  /** The new holder wakes the clients of the old one within this time. */
  static final Duration WAKE_UP = Duration.ofMillis(1500);

  private final EndpointFacts facts;
  private final Outcome outcome;
  private final String node;
  private final Map<String, NodeReport> reports;
  private final List<String> waiting = new ArrayList<>();
  private final List<String> skipped = new ArrayList<>();

  private DrainProgress(EndpointFacts facts, Outcome outcome, String node) {
    this.facts = facts;
    this.outcome = outcome;
    this.node = node;
    this.reports = facts.reports();
  }

  /** {@code node}: has the permit. */
  public static Progress of(EndpointFacts facts, Outcome outcome, String node) {
    boolean serves = !facts.served().isEmpty() || !facts.nodeConfigs().isEmpty();
    boolean uses = facts.nodes().containsKey(node) || facts.nodeConfigs().has(node);
    return serves && uses ? new DrainProgress(facts, outcome, node).judge() : Progress.LEFT;
  }

  private Progress judge() {
    if (facts.spec().paused()) {
      add(waiting, "spec.paused is true, so nothing is moved. Set it to false to continue.");
    } else {
      apiServer();
      addresses();
    }
    return new Progress(waiting, skipped);
  }

  /** The node's own load balancers do not count, because they lose their clients anyway. */
  private void apiServer() {
    if (outcome.plan().backends().stream().allMatch(backend -> backend.name().equals(node))) {
      add(skipped, "%s has the only API server, which stays in use.".formatted(node));
      return;
    }
    for (String other : facts.nodes().keySet()) {
      if (!other.equals(node) && facts.nodeConfigs().has(other)) {
        confirmation(other);
      }
    }
  }

  private void confirmation(String other) {
    NodeReport report = reports.get(other);
    boolean holds = facts.holders().nodes().contains(other);
    if (!holds && facts.partialFailures().contains(other)) {
      return; // it has no clients, and may be unable to confirm
    }
    if (report == null) {
      if (holds || (facts.ready(other) && !facts.drain().releases(other))) {
        silent(other);
      }
    } else if (!report.drained().contains(node) && (holds || report.healthyLoadBalancers() > 0)) {
      add(
          waiting,
          "the load balancers of %s still use the API server of %s.".formatted(other, node)
              + " If this persists, check that both reach another one, and that the"
              + " operator's pod on"
              + " %s runs.".formatted(other));
    }
  }

  private void addresses() {
    List<IpAddress> fixed =
        outcome.plan().instances().stream()
            .filter(i -> i.candidates().size() == 1 && i.candidate(node).isPresent())
            .map(VrrpPlan.Instance::address)
            .toList();
    if (!fixed.isEmpty()) {
      add(
          skipped,
          "only %s can hold virtual IP %s, which will go down with it."
              .formatted(node, IpAddress.join(", ", fixed)));
    }
    if (facts.spec().routed()) {
      if (fixed.isEmpty()) {
        routes();
      }
    } else if (!fixed.containsAll(facts.addresses())) {
      obstacle(fixed).ifPresent(why -> add(waiting, why + " " + outcome.step().description()));
    }
  }

  private Optional<String> obstacle(List<IpAddress> fixed) {
    if (facts.addresses().stream()
        .anyMatch(address -> !fixed.contains(address) && holds(address))) {
      return Optional.of("%s still holds a virtual IP.".formatted(node));
    }
    if (Optional.ofNullable(outcome.switchover())
        .map(SwitchoverStatus::run)
        .filter(this::disturbs)
        .isPresent()) {
      return Optional.of("waiting for clients to reconnect after a switchover.");
    }
    return mayPreempt()
        ? Optional.of("%s could still take a virtual IP back.".formatted(node))
        : Optional.empty();
  }

  private boolean holds(IpAddress address) {
    HolderObservation observation = facts.holders().own();
    return node.equals(observation.answers().get(address))
        || observation.kernels().getOrDefault(address, Set.of()).contains(node)
        || observation.claims().getOrDefault(address, Set.of()).contains(node);
  }

  /** A move between other nodes counts too, because it resets all connections. */
  private boolean disturbs(SwitchoverRun run) {
    return run.endedAt() == null
        || Duration.between(SwitchoverEnd.at(run), facts.now()).abs().compareTo(WAKE_UP) < 0;
  }

  /** What an earlier configuration allows is not known, so the written one has to run. */
  private boolean mayPreempt() {
    NodeConfigs written = facts.nodeConfigs();
    String running = facts.running().get(node);
    return written.has(node)
        && running != null
        && (written.of(node).preempts()
            || (!running.isEmpty() && !running.equals(ConfigHash.of(written.text(node)))));
  }

  private void routes() {
    NodeReport report = reports.get(node);
    if (report == null) {
      if (facts.ready(node)) {
        silent(node);
      }
    } else if (!report.held().isEmpty()) {
      add(
          waiting,
          "%s still announces the virtual IPs. If this persists, check that another node does."
              .formatted(node));
    }
  }

  private void silent(String agent) {
    add(waiting, "the agent of %s does not report. Check its vip pod.".formatted(agent));
  }

  private void add(List<String> messages, String text) {
    messages.add("ControlPlaneEndpoint %s: %s".formatted(facts.name(), text.strip()));
  }
}
