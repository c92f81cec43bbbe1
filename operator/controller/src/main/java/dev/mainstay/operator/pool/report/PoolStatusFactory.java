package dev.mainstay.operator.pool.report;

import dev.mainstay.api.v1alpha1.AddressPoolSpec;
import dev.mainstay.api.v1alpha1.AddressPoolStatus;
import dev.mainstay.api.v1alpha1.AddressPoolStatus.AddressStatus;
import dev.mainstay.api.v1alpha1.AddressPoolStatus.SpeakerStatus;
import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec.Profile;
import dev.mainstay.api.v1alpha1.Warning;
import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.pool.plan.Pool;
import dev.mainstay.operator.pool.plan.PoolNodes;
import dev.mainstay.operator.pool.plan.Problem;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolReport;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import dev.mainstay.operator.status.ConditionSet;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.PoolReason;
import dev.mainstay.operator.status.Warnings;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes the status of a pool, without the time of its observation. */
public final class PoolStatusFactory {
  private static final int MOST_SERVICES = 32;
  private static final int LONGEST_PROBLEM = 512;

  private PoolStatusFactory() {}

  /** {@code namespace}: of the pool's pods. */
  public static AddressPoolStatus of(
      PoolState state, long generation, String namespace, Clock clock) {
    PoolNodes nodes = state.capacity().nodes();
    List<SpeakerStatus> speakers =
        nodes.all().stream().map(node -> speaker(state, node, namespace)).toList();
    ConditionSet conditions = conditions(state.pool(), generation, clock);
    new PoolConditions(state, speakers).putInto(conditions);
    return new AddressPoolStatus(
        generation,
        state.users().size(),
        state.free(),
        speakers.stream().filter(SpeakerStatus::ready).count() + "/" + speakers.size(),
        nodes.slot().map(PoolSlot::statusPort).orElse(null),
        state.holdings().stream()
            .map(
                holding ->
                    new AddressStatus(
                        holding.address().toString(),
                        state.services(holding.address()).stream().limit(MOST_SERVICES).toList(),
                        holding.holder().orElse(null),
                        holding.backups()))
            .toList(),
        speakers,
        conditions.toList(),
        null,
        Warnings.listed(
            Stream.concat(
                speakers.stream().flatMap(PoolStatusFactory::warning),
                ignored(state.pool().spec()))));
  }

  /** The last status, which says that a write was refused. */
  public static AddressPoolStatus failed(Pool pool, String error, long generation, Clock clock) {
    String text =
        "%s: %s. The operator will retry."
            .formatted(pool.subject(), Excerpt.cut(error, 1000, "..."));
    ConditionSet conditions =
        conditions(pool, generation, clock)
            .put(ConditionType.READY, ConditionStatus.FALSE, PoolReason.RECONCILE_FAILED, text)
            .put(ConditionType.RECONCILING, ConditionStatus.TRUE, PoolReason.RECONCILE_FAILED, text)
            .put(ConditionType.STALLED, ConditionStatus.FALSE, PoolReason.AS_EXPECTED, "")
            .put(
                ConditionType.AVAILABLE, ConditionStatus.UNKNOWN, PoolReason.RECONCILE_FAILED, text)
            .put(
                ConditionType.FAULT_TOLERANT,
                ConditionStatus.UNKNOWN,
                PoolReason.RECONCILE_FAILED,
                text);
    Optional<AddressPoolStatus> old = pool.status();
    return new AddressPoolStatus(
        generation,
        old.map(AddressPoolStatus::used).orElse(null),
        old.map(AddressPoolStatus::free).orElse(null),
        old.map(AddressPoolStatus::readyNodes).orElse(null),
        old.map(AddressPoolStatus::statusPort).orElse(null),
        pool.shown(),
        old.map(AddressPoolStatus::nodes).orElse(null),
        conditions.toList(),
        null,
        old.map(AddressPoolStatus::warnings).orElse(null));
  }

  private static Stream<Warning> ignored(AddressPoolSpec spec) {
    boolean usualFailover =
        spec.failover().profile() == Profile.Balanced && spec.failover().detectsPartialFailures();
    return Stream.of(
            spec.nodeSelector() == null ? "" : "spec.nodeSelector",
            spec.iface() == null ? "" : "spec.interface",
            usualFailover ? "" : "spec.failover")
        .filter(field -> !field.isEmpty() && spec.controlPlaneEndpoint() != null)
        .map(
            field ->
                Warnings.ignored(
                    PoolReason.SETTING_IGNORED,
                    field,
                    "beside spec.controlPlaneEndpoint, whose settings count. Remove it"));
  }

  /** A node that is ready has no other problem than {@link #ipv6Lack}. */
  private static Stream<Warning> warning(SpeakerStatus node) {
    return Stream.ofNullable(node.problem())
        .filter(_ -> node.ready())
        .map(
            problem ->
                Warnings.of(
                    PoolReason.NODE_LACKS_IPV6,
                    node.name(),
                    "Node %s: %s".formatted(node.name(), problem)));
  }

  /** The text of an Event, if the pool is stalled for another reason than in its last status. */
  public static Optional<Problem> newlyStalled(Pool pool, AddressPoolStatus status) {
    Optional<String> before =
        pool.status().flatMap(PoolStatusFactory::stalled).map(Condition::reason);
    return stalled(status)
        .filter(now -> !before.equals(Optional.of(now.reason())))
        .flatMap(
            now ->
                Stream.of(PoolReason.values())
                    .filter(reason -> reason.text().equals(now.reason()))
                    .findFirst()
                    .map(reason -> new Problem(reason, now.message())));
  }

  /** The text of an Event for each node that had no partial failure in the last status. */
  public static List<String> newPartialFailures(Pool pool, AddressPoolStatus status) {
    List<String> before =
        pool.status().stream()
            .flatMap(PoolStatusFactory::partlyFailed)
            .map(SpeakerStatus::name)
            .toList();
    return partlyFailed(status)
        .filter(node -> !before.contains(node.name()))
        .map(node -> "Node %s: %s".formatted(node.name(), node.problem()))
        .toList();
  }

  private static Stream<SpeakerStatus> partlyFailed(AddressPoolStatus status) {
    return Stream.ofNullable(status.nodes())
        .flatMap(List::stream)
        .filter(node -> String.valueOf(node.problem()).startsWith(PoolReport.PARTIAL_FAILURE));
  }

  private static Optional<Condition> stalled(AddressPoolStatus status) {
    return Stream.ofNullable(status.conditions())
        .flatMap(List::stream)
        .filter(
            c ->
                c.type().equals(ConditionType.STALLED.text())
                    && c.status().equals(ConditionStatus.TRUE.text()))
        .findFirst();
  }

  private static ConditionSet conditions(Pool pool, long generation, Clock clock) {
    return new ConditionSet(
        pool.status().map(AddressPoolStatus::conditions).orElse(List.of()), generation, clock);
  }

  private static SpeakerStatus speaker(PoolState state, Node node, String namespace) {
    Optional<String> problem = problem(state, node, namespace);
    return new SpeakerStatus(
        node.name(),
        node.internalIp().map(IpAddress::toString).orElse(null),
        problem.isEmpty(),
        problem
            .or(() -> ipv6Lack(state, node))
            .map(text -> Excerpt.cut(text, LONGEST_PROBLEM, "..."))
            .orElse(null));
  }

  private static Optional<String> problem(PoolState state, Node node, String namespace) {
    PoolNodes nodes = state.capacity().nodes();
    Optional<PoolReport> report = nodes.report(node);
    if (report.isEmpty()) {
      return seenByPeers(nodes, node)
          .or(
              () ->
                  Optional.of(
                      node.ready()
                          ? ("its agent does not report. If this persists, open port %s to"
                                      + " the node, or check its pod:")
                                  .formatted(
                                      nodes
                                          .slot()
                                          .map(slot -> "" + slot.statusPort())
                                          .orElse("of the pool"))
                              + " kubectl -n %s describe daemonset,pod -l %s=%s"
                                  .formatted(namespace, Labels.POOL, state.pool().name())
                          : "it is not Ready. Repair it, or delete its Node if it is"
                              + " permanently gone."));
    }
    if (!report.get().problem().isEmpty()) {
      return Optional.of(report.get().problem());
    }
    if (state.pool().borrows() || state.pool().speakers().contains(node.name())) {
      return Optional.empty();
    }
    if (!nodes.selected().contains(node)) {
      return Optional.of("it is leaving the pool.");
    }
    return Optional.of(
        state
                .next()
                .filter(config -> !config.instances().isEmpty())
                .filter(config -> !hasSeat(config, node))
                .isPresent()
            ? ipv6Lack(state, node)
                .orElse(
                    "it has no interface for the pool's addresses. Connect it, or leave it out of spec.nodeSelector.")
            : "it joins when all other nodes have it as a VRRP peer.");
  }

  /** What the other agents know of a node that does not report. */
  private static Optional<String> seenByPeers(PoolNodes nodes, Node node) {
    List<String> witnesses =
        nodes.reports().values().stream()
            .filter(report -> report.unreachable().contains(node.name()))
            .map(PoolReport::node)
            .sorted()
            .toList();
    return nodes
        .slot()
        .filter(_ -> !witnesses.isEmpty())
        .map(
            slot ->
                PoolReport.PARTIAL_FAILURE
                    + "it is on the network, but answers no TCP handshake from %s, and its agent does not report. Check its firewall and switch port, and open port %d to the node."
                        .formatted(Problem.some(witnesses), slot.statusPort()));
  }

  /** Such a node is still ready if it can hold the pool's IPv4 addresses. */
  private static Optional<String> ipv6Lack(PoolState state, Node node) {
    return state.capacity().prepared().stream()
        .flatMap(address -> state.capacity().nodes().ipv6Lack(node, address).stream())
        .findFirst()
        .map(
            lack ->
                "it cannot hold the pool's IPv6 addresses, because it %s. Give it a permanent one in their subnet."
                    .formatted(lack));
  }

  private static boolean hasSeat(PoolConfig config, Node node) {
    return config.instances().stream().anyMatch(instance -> instance.seat(node.name()).isPresent());
  }
}
