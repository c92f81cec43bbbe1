package dev.mainstay.operator.pool.report;

import dev.mainstay.api.v1alpha1.AddressPoolStatus.SpeakerStatus;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.pool.plan.PoolNodes;
import dev.mainstay.operator.pool.plan.Problem;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionSet;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.PoolReason;
import dev.mainstay.operator.status.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The conditions of a pool. A Service without pods is no fault of the pool, and leaves it Ready.
 */
record PoolConditions(PoolState state, List<SpeakerStatus> speakers) {
  void putInto(ConditionSet conditions) {
    Optional<Problem> stalled =
        state
            .capacity()
            .problem()
            .filter(_ -> !state.pool().deleted())
            .or(this::secretRefused)
            .or(this::podRefused)
            .or(this::inUse);
    Optional<Problem> waiting = stalled.isPresent() ? Optional.empty() : waiting();
    ConditionResult available = available();
    Optional<Problem> badlyHeld =
        held(PoolReason.SEVERAL_HOLDERS).or(() -> held(PoolReason.HOLDER_IMPAIRED));
    String counts = "Addresses in use: %d. Free: %d.".formatted(state.users().size(), state.free());
    conditions
        .put(ConditionType.STALLED, line(stalled, ConditionStatus.TRUE, ConditionStatus.FALSE, ""))
        .put(
            ConditionType.RECONCILING,
            line(waiting, ConditionStatus.TRUE, ConditionStatus.FALSE, ""))
        .put(
            ConditionType.READY,
            line(
                stalled.or(() -> waiting).or(() -> badlyHeld),
                ConditionStatus.FALSE,
                ConditionStatus.TRUE,
                counts))
        .put(ConditionType.AVAILABLE, available)
        .put(
            ConditionType.FAULT_TOLERANT,
            available.status() == ConditionStatus.TRUE ? faultTolerant() : available);
  }

  private Optional<Problem> held(PoolReason reason) {
    return state.holdings().stream()
        .map(HolderStatus::line)
        .filter(line -> line.reason() == reason)
        .findFirst()
        .map(line -> problem(reason, line.message()));
  }

  private static ConditionResult line(
      Optional<Problem> problem, ConditionStatus with, ConditionStatus without, String fine) {
    return problem
        .map(found -> new ConditionResult(with, found.reason(), found.message()))
        .orElse(new ConditionResult(without, PoolReason.AS_EXPECTED, fine));
  }

  private Optional<Problem> secretRefused() {
    return state.secretRefusal().map(cause -> problem(PoolReason.SECRET_WRITE_FORBIDDEN, cause));
  }

  private Optional<Problem> podRefused() {
    return state.rollout() instanceof Verdict.Reject refusal
        ? Optional.of(problem(PoolReason.POD_REFUSED, refusal.message()))
        : Optional.empty();
  }

  private Optional<Problem> inUse() {
    boolean deleted = state.pool().deleted();
    List<String> kept =
        state.users().keySet().stream()
            .filter(address -> deleted || !state.capacity().listed().contains(address))
            .map(address -> "%s (%s)".formatted(address, Problem.some(state.services(address))))
            .toList();
    return Optional.of(kept)
        .filter(all -> !all.isEmpty())
        .map(
            all ->
                problem(
                    PoolReason.ADDRESSES_IN_USE,
                    "%s, but Services still have %s. These addresses keep working. Delete the Services,"
                            .formatted(
                                deleted ? "it is being deleted" : "spec.addresses was reduced",
                                Problem.some(all))
                        + " or have them request another pool or address."
                        + (deleted ? wayBack() : "")));
  }

  /**
   * Kubernetes cannot cancel a deletion. The ledger outlives the resource, and keeps the leases.
   */
  private String wayBack() {
    return " To keep the pool and its addresses instead, remove its finalizer and then apply its file"
        + " again: kubectl patch addresspool %s --type merge -p '{\"metadata\":{\"finalizers\":[]}}'"
            .formatted(state.pool().name());
  }

  /** A node that is down holds nothing up, unless another one has to join. */
  private Optional<Problem> waiting() {
    PoolNodes nodes = state.capacity().nodes();
    List<String> up = nodes.all().stream().filter(Node::ready).map(Node::name).toList();
    List<SpeakerStatus> unready = speakers.stream().filter(speaker -> !speaker.ready()).toList();
    if (unready.size() == speakers.size()
        || unready.stream().anyMatch(s -> up.contains(s.name()))) {
      boolean heard =
          up.stream()
              .allMatch(
                  node ->
                      Optional.ofNullable(nodes.reports().get(node))
                          .filter(r -> r.problem().isEmpty())
                          .isPresent());
      return Optional.of(
          problem(
              heard ? PoolReason.ROLLING : PoolReason.WAITING_FOR_AGENTS,
              unready.stream()
                  .limit(2)
                  .map(s -> "node %s: %s".formatted(s.name(), s.problem()))
                  .collect(Collectors.joining("; "))));
    }
    if (state.pool().borrows() && state.capacity().usable().isEmpty()) {
      return Optional.of(
          problem(
              PoolReason.NO_HOLDER,
              "the endpoint's address has no holder. See: kubectl describe controlplaneendpoint "
                  + state.pool().spec().controlPlaneEndpoint()));
    }
    return state.rollout() instanceof Verdict.Hold hold
        ? Optional.of(problem(PoolReason.ROLLING, hold.message()))
        : Optional.empty();
  }

  private ConditionResult available() {
    return worst(holding -> holding.line().status() == ConditionStatus.FALSE)
        .or(() -> worst(holding -> holding.line().status() == ConditionStatus.UNKNOWN))
        .orElse(
            new ConditionResult(
                ConditionStatus.TRUE,
                PoolReason.AS_EXPECTED,
                state.users().isEmpty()
                    ? "No address is in use."
                    : "Each address in use has one holder."));
  }

  private ConditionResult faultTolerant() {
    if (speakers.stream().filter(SpeakerStatus::ready).count() < 2) {
      return new ConditionResult(
          ConditionStatus.FALSE,
          PoolReason.NO_BACKUP,
          "Fewer than two nodes can hold addresses. "
              + (state.capacity().problem().isPresent()
                  ? "First fix the problem in the condition Stalled."
                  : "Add a node, or repair one."));
    }
    if (state.pool().borrows()) {
      return new ConditionResult(
          ConditionStatus.UNKNOWN,
          PoolReason.NOT_OBSERVED,
          "ControlPlaneEndpoint %s manages the address, and reports this condition."
              .formatted(state.pool().spec().controlPlaneEndpoint()));
    }
    return worst(holding -> !holding.isWhole())
        .map(line -> new ConditionResult(ConditionStatus.FALSE, line.reason(), line.message()))
        .orElse(
            new ConditionResult(
                ConditionStatus.TRUE,
                PoolReason.AS_EXPECTED,
                "Each address in use has a standby node."));
  }

  /** The line of the first such address, with the names of its Services. */
  private Optional<ConditionResult> worst(Predicate<HolderStatus> such) {
    return state.holdings().stream()
        .filter(holding -> !holding.settling())
        .filter(such)
        .findFirst()
        .map(
            holding ->
                new ConditionResult(
                    holding.line().status(),
                    holding.line().reason(),
                    "Service %s: %s"
                        .formatted(
                            Problem.some(state.services(holding.address())),
                            holding.line().message())));
  }

  private Problem problem(PoolReason reason, String text) {
    return new Problem(reason, state.pool().subject() + ": " + text);
  }
}
