package dev.mainstay.operator.agent.partial;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.ActionExecutor;
import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.ProblemLog;
import dev.mainstay.operator.agent.node.VrrpState;
import dev.mainstay.operator.agent.partial.NetworkJudge.Decision;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Carries the decisions out. It removes no address, so it cannot leave one without a holder. For
 * one thread.
 */
final class Demotions {
  /** Each turn sends three packets for one address. */
  private static final int ANNOUNCE_MILLIS = 3000;

  private final EndpointAgentContext machine;
  private final FaultRules rules;
  private final Executor threads;
  private final Map<IpAddress, Optional<Symptom>> told = new HashMap<>();
  private final Set<IpAddress> muteFiles = new HashSet<>();
  private final Set<IpAddress> judged = new HashSet<>();
  private final ProblemLog problems;
  private long announced;
  private int turn;

  Demotions(EndpointAgentContext machine, FaultRules rules, Executor threads) {
    this.machine = machine;
    this.rules = rules;
    this.threads = threads;
    this.problems = new ProblemLog(machine.log());
  }

  /** Networks that are no longer among the decisions get their priority back. */
  void carryOut(Map<VrrpNetwork, Decision> decisions) throws IOException {
    Map<IpAddress, Optional<Symptom>> symptoms = new HashMap<>();
    told.keySet().forEach(source -> symptoms.put(source, Optional.empty()));
    Map<IpAddress, IpAddress> muted = new HashMap<>();
    Set<IpAddress> yielded = new HashSet<>();
    decisions.forEach(
        (network, decision) -> {
          symptoms.put(network.source(), decision.standing().symptom());
          decision.muted().forEach(address -> muted.put(address, network.source()));
          yielded.addAll(decision.yielded());
        });
    // First, because keepalived adds the weights, and a demoted node must have priority 1.
    raise(decisions);
    for (var entry : symptoms.entrySet()) {
      demote(entry.getKey(), entry.getValue());
    }
    rules.mute(muted, yielded);
    muteFiles.addAll(muted.keySet());
    for (IpAddress address : muteFiles) {
      machine.files().mute(address, muted.containsKey(address));
    }
    muteFiles.retainAll(muted.keySet());
    announce(decisions);
  }

  private void raise(Map<VrrpNetwork, Decision> decisions) {
    Map<IpAddress, Boolean> wanted = new HashMap<>();
    judged.forEach(address -> wanted.put(address, false));
    judged.clear();
    decisions.forEach(
        (network, decision) -> {
          judged.addAll(network.virtualIps());
          network
              .virtualIps()
              .forEach(ip -> wanted.put(ip, decision.raised().contains(ip) && holds(ip)));
        });
    wanted.forEach(
        (address, raised) -> {
          try {
            machine.files().raise(address, raised);
          } catch (IOException e) {
            // Only a raise needs room, and demotions must go on without one.
            problems.report("cannot raise the priority of a holder: " + e.getMessage());
          }
        });
  }

  private void demote(IpAddress source, Optional<Symptom> symptom) throws IOException {
    if (symptom.equals(told.get(source))) {
      return;
    }
    if (machine.files().demote(source, symptom.isPresent()) || symptom.isPresent()) {
      machine.log(
          symptom
              .map(
                  found ->
                      "this node %s: %s has the lowest priority"
                          .formatted(found.evidence(), source))
              .orElse(source + " has its normal priority again"));
    }
    told.put(source, symptom);
  }

  /**
   * Besides the reclaimed addresses, a holder keeps announcing while a peer is unreachable. That
   * one may have drawn clients before it was muted.
   */
  private void announce(Map<VrrpNetwork, Decision> decisions) {
    List<Action> now = new ArrayList<>();
    List<Action> inTurn = new ArrayList<>();
    decisions.forEach(
        (network, decision) -> {
          boolean rival = decision.brokenPeers().containsValue(Symptom.UNREACHABLE);
          for (IpAddress address : network.virtualIps()) {
            boolean reclaimed = decision.reclaimed().contains(address);
            if ((rival || reclaimed) && holds(address)) {
              (reclaimed ? now : inTurn).add(new Action.Announce(address, network.nic()));
            }
          }
        });
    if (!inTurn.isEmpty() && machine.time().millis() - announced >= ANNOUNCE_MILLIS) {
      announced = machine.time().millis();
      turn = (turn + 1) % inTurn.size();
      now.add(inTurn.get(turn));
    }
    if (!now.isEmpty()) {
      threads.execute(() -> new ActionExecutor(machine).carryOut(now));
    }
  }

  private boolean holds(IpAddress address) {
    VrrpState state = machine.files().state(address);
    return state != null && state.holds();
  }
}
