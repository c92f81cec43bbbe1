package dev.mainstay.operator.etcd.safety;

import dev.mainstay.api.v1alpha1.GuardStatus;
import dev.mainstay.api.v1alpha1.GuardStatus.Gone;
import dev.mainstay.api.v1alpha1.GuardStatus.Permit;
import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.etcd.quorum.Placement;
import dev.mainstay.operator.status.AddressSurvival;
import dev.mainstay.operator.status.ComponentHealth;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the recent rounds of one etcd, and tells from them which nodes may be taken down. Every
 * replica does this, so a new leader can answer at once.
 */
public final class Disruptions {
  private final AddressSurvival addresses;
  private final Supplier<ComponentHealth> components;
  private final Predicate<EtcdObservation> overdue;
  private volatile RecentRounds byCordons = RecentRounds.NONE;
  private volatile RecentRounds byGuard = RecentRounds.NONE;
  private volatile @Nullable GuardStatus guard;

  public Disruptions(
      AddressSurvival addresses,
      Supplier<ComponentHealth> components,
      Predicate<EtcdObservation> overdue) {
    this.addresses = addresses;
    this.components = components;
    this.overdue = overdue;
  }

  /** Takes note of the drain guard's state in the resource; null without the guard. */
  public void recorded(@Nullable GuardStatus state) {
    guard = state;
  }

  public @Nullable GuardStatus guard() {
    return guard;
  }

  public void observed(EtcdObservation seen) {
    GuardStatus state = guard;
    byCordons = with(byCordons, seen, cordonedOrGone(seen, state));
    byGuard = state == null ? byCordons : with(byGuard, seen, gone(state));
  }

  /**
   * The published answer. It is also for people who do not drain, so every cordon counts. During a
   * permit it names only the holder, and judges it as the guard does.
   */
  public Disruption of(EtcdObservation seen, @Nullable GuardStatus state) {
    if (state == null || state.permit() == null) {
      Disruption answer = judge(seen, byCordons, cordonedOrGone(seen, state));
      return state == null || state.waiting().isEmpty() ? answer : answer.whileDrainsWait();
    }
    String holder = state.permit().node();
    return judge(seen, byGuard, gone(state))
        .reservedFor(holder, placement(seen).membersOn(Set.of(holder)));
  }

  private Disruption judge(EtcdObservation seen, RecentRounds rounds, Set<String> leaving) {
    var rule =
        new DisruptionRule(
            seen.view(),
            addresses,
            components.get(),
            with(rounds, seen, leaving).steady(),
            leaving);
    return forbidden(seen).orElseGet(() -> Disruption.of(seen.view(), rule));
  }

  /** The answer for the drain guard, with these nodes counted as switched off. */
  public DrainSafety forDrains(EtcdObservation seen, Set<String> gone) {
    Evidence steady = with(byGuard, seen, gone).steady();
    return forbidden(seen)
        .map(why -> DrainSafety.refused(seen, nodes(seen), why))
        .orElseGet(
            () ->
                DrainSafety.judged(
                    seen,
                    new DisruptionRule(seen.view(), addresses, components.get(), steady, gone),
                    addresses,
                    steady));
  }

  /** The nodes that etcd or a virtual IP may need. */
  public Set<String> nodes(EtcdObservation seen) {
    return placement(seen).nodes();
  }

  /** The nodes that count as switched off in this state, ascending. */
  public static Set<String> gone(GuardStatus state) {
    return Stream.concat(
            state.gone().stream().map(Gone::node),
            Stream.ofNullable(state.permit()).map(Permit::node))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private Optional<Disruption> forbidden(EtcdObservation seen) {
    return overdue.test(seen)
        ? Optional.of(Disruption.overdue())
        : Disruption.forbidden(seen.view());
  }

  private RecentRounds with(RecentRounds rounds, EtcdObservation seen, Set<String> leaving) {
    return rounds.with(
        seen.nanos(),
        () -> Evidence.of(seen.view(), addresses, components.get(), leaving),
        seen.view().hold());
  }

  /** With the guard's nodes, so that no node is called safe while its drain would wait. */
  private Set<String> cordonedOrGone(EtcdObservation seen, @Nullable GuardStatus state) {
    Set<String> nodes = new TreeSet<>(placement(seen).leaving(seen.view().cordons()));
    if (state != null) {
      nodes.addAll(gone(state));
    }
    return nodes;
  }

  private Placement placement(EtcdObservation seen) {
    return Placement.of(seen.view().latest(), addresses.nodes());
  }
}
