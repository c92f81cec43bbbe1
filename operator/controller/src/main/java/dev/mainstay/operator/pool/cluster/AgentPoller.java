package dev.mainstay.operator.pool.cluster;

import dev.mainstay.operator.pool.cluster.Agents.Agent;
import dev.mainstay.operator.pool.plan.PoolNodes;
import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.pool.PoolReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps the newest report of each agent. One thread calls {@link #poll} every second. */
public final class AgentPoller {
  /** A busy node may miss an answer or two. */
  private static final int MISSES_FORGIVEN = 2;

  private final Agents agents;
  private final Map<Agent, Observation> observations = new ConcurrentHashMap<>();
  private volatile Map<Agent, String> hashes = Map.of();

  private record Observation(Optional<PoolReport> report, int misses) {}

  public AgentPoller(Agents agents) {
    this.agents = agents;
  }

  /**
   * Adds the reports to the pools, and polls only their agents from now on. A new agent is asked
   * first, so that a new leader does not mistake it for a silent one.
   */
  public List<PoolNodes> watch(List<PoolNodes> pools) {
    List<Agent> wanted = pools.stream().flatMap(AgentPoller::agents).toList();
    observations.keySet().retainAll(wanted);
    hashes = hashes(pools);
    List<Agent> added = wanted.stream().filter(agent -> !observations.containsKey(agent)).toList();
    Map<Agent, PoolReport> first = agents.ask(added, hashes);
    added.forEach(
        agent ->
            observations.put(agent, new Observation(Optional.ofNullable(first.get(agent)), 0)));
    return pools.stream()
        .map(
            pool ->
                pool.with(
                    agents(pool)
                        .flatMap(agent -> Stream.ofNullable(observations.get(agent)))
                        .flatMap(observation -> observation.report().stream())
                        .collect(Collectors.toMap(PoolReport::node, report -> report))))
        .toList();
  }

  /** Returns whether a report has changed. */
  public boolean poll() {
    Map<Agent, Observation> before = Map.copyOf(observations);
    Map<Agent, PoolReport> answers = agents.ask(before.keySet(), hashes);
    boolean changed = false;
    for (var entry : before.entrySet()) {
      Observation old = entry.getValue();
      PoolReport answer = answers.get(entry.getKey());
      Observation next =
          answer != null || old.misses() >= MISSES_FORGIVEN
              ? new Observation(Optional.ofNullable(answer), 0)
              : new Observation(old.report(), old.misses() + 1);
      observations.replace(entry.getKey(), next);
      changed |= !next.report().equals(old.report());
    }
    return changed;
  }

  private static Map<Agent, String> hashes(List<PoolNodes> pools) {
    Map<Agent, String> hashes = new HashMap<>();
    for (PoolNodes nodes : pools) {
      nodes
          .pool()
          .config()
          .map(config -> ConfigHash.of(config.text()))
          .ifPresent(hash -> agents(nodes).forEach(agent -> hashes.put(agent, hash)));
    }
    return hashes;
  }

  private static Stream<Agent> agents(PoolNodes pool) {
    return pool.slot().stream()
        .flatMap(
            slot ->
                pool.all().stream()
                    .flatMap(
                        node ->
                            node
                                .internalIp()
                                .map(ip -> new Agent(node.name(), ip, slot.statusPort()))
                                .stream()));
  }
}
