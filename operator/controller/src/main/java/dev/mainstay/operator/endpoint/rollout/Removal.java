package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.operator.endpoint.rollout.Removal.Action.DeleteConfigMaps;
import dev.mainstay.operator.endpoint.rollout.Removal.Action.DeleteDaemonSets;
import dev.mainstay.operator.endpoint.rollout.Removal.Action.Release;
import dev.mainstay.operator.endpoint.rollout.Removal.Action.RemoveConfigs;
import dev.mainstay.operator.endpoint.rollout.Removal.Action.Wait;
import dev.mainstay.operator.vrrp.plan.Component;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides the next action while an endpoint is removed. Pure: the same state gives the same action.
 *
 * <p>The backups stop before the holder. Otherwise the address would move from each stopping node
 * to the next one. Each node's agent removes the address from the kernel while the agent still
 * runs, so a keepalived that is killed leaves nothing behind. HAProxy is deleted after the last
 * address is gone. The configuration records what runs where, so it is deleted last. Every wait has
 * a time limit, because a dead node must not block the deletion of the resource for ever.
 */
public final class Removal {
  /**
   * What still exists of an endpoint that is being deleted. The decision depends only on this
   * state, so a new operator process continues where a crashed one stopped.
   *
   * @param written nodes that still have a keepalived configuration
   * @param holders nodes that hold an address now; they are stopped last
   * @param running nodes whose agent says that VRRP runs or that an address is present
   * @param daemonSets that exist
   * @param pods nodes with a pod of each component; nodes that are not Ready are not among them
   * @param unready nodes with a pod that nobody can stop now
   * @param configMaps names of those that exist
   * @param age since this operator began to remove it
   */
  public record State(
      Set<String> written,
      Set<String> holders,
      Set<String> running,
      Set<Component> daemonSets,
      Map<Component, Set<String>> pods,
      Set<String> unready,
      Set<String> configMaps,
      Duration age) {
    public State {
      written = Set.copyOf(written);
      holders = Set.copyOf(holders);
      running = Set.copyOf(running);
      daemonSets = Set.copyOf(daemonSets);
      pods = Map.copyOf(pods);
      unready = Set.copyOf(unready);
      configMaps = Set.copyOf(configMaps);
    }
  }

  /** The next action. Every action is safe to repeat. */
  public sealed interface Action {
    /**
     * Remove these nodes' keepalived configurations. Their agents then stop VRRP and clean up.
     * {@code mayKeep}: whether an address that the cluster uses stays where it is; otherwise
     * another node takes it over.
     */
    record RemoveConfigs(Set<String> nodes, boolean mayKeep) implements Action {}

    /** Delete these DaemonSets and with them their pods. */
    record DeleteDaemonSets(Set<Component> components) implements Action {}

    /** Delete everything that was rendered, the allocation included. */
    record DeleteConfigMaps(Set<String> names) implements Action {}

    /** Wait for something to end. {@code message} says what. */
    record Wait(String message) implements Action {}

    /** Remove the finalizer; {@code unconfirmed}: nodes that may still have an address. */
    record Release(Set<String> unconfirmed) implements Action {}
  }

  /**
   * An agent removes the address within four seconds, but the kubelet may need a minute to deliver
   * the new configuration.
   */
  static final Duration VRRP_LIMIT = Duration.ofSeconds(90);

  /** An operator that has just started needs a moment to hear the nodes and to resolve names. */
  public static final Duration HEARING_LIMIT = Duration.ofSeconds(10);

  /** A load balancer drains for at most a minute. */
  static final Duration PODS_LIMIT = Duration.ofMinutes(4);

  private Removal() {}

  /** The first step that is due. */
  public static Action next(State s) {
    return gone(s, more(s))
        .or(() -> vrrp(s))
        .or(() -> gone(s, Set.of(Component.VIP)))
        .or(() -> gone(s, Set.of(Component.LB_A, Component.LB_B)))
        .or(
            () ->
                s.configMaps().isEmpty()
                    ? Optional.empty()
                    : Optional.of(new DeleteConfigMaps(s.configMaps())))
        .orElseGet(() -> new Release(unconfirmed(s)));
  }

  /** Components of a provider that has more. They would take the addresses again. */
  private static Set<Component> more(State s) {
    Set<Component> more = new TreeSet<>(s.daemonSets());
    more.addAll(s.pods().keySet());
    more.removeAll(Component.COMMON);
    return more;
  }

  private static Optional<Action> vrrp(State s) {
    if (!s.daemonSets().contains(Component.VIP)) {
      return Optional.empty(); // without an agent, removing the configuration has no effect
    }
    Set<String> unheard = new TreeSet<>(s.written());
    unheard.removeAll(s.running());
    if (!unheard.isEmpty() && s.age().compareTo(HEARING_LIMIT) < 0) {
      return Optional.of(
          new Wait(
              "Removing: checking whether %s has an address."
                  .formatted(String.join(", ", unheard))));
    }
    Set<String> backups = new TreeSet<>(s.written());
    backups.removeAll(s.holders());
    if (!backups.isEmpty()) {
      return Optional.of(new RemoveConfigs(backups, true));
    }
    Set<String> stopping = new TreeSet<>(s.running());
    stopping.removeAll(s.written());
    boolean late = s.age().compareTo(VRRP_LIMIT) >= 0;
    if (late) {
      // The holder is told last, so it has as much time again.
      stopping.retainAll(s.holders());
    }
    boolean last = s.written().isEmpty() && s.age().compareTo(VRRP_LIMIT.multipliedBy(2)) < 0;
    if (!stopping.isEmpty() && (!late || last)) {
      return Optional.of(
          new Wait(
              "Removing: waiting for keepalived on %s to release its addresses."
                  .formatted(String.join(", ", stopping))));
    }
    // Together, the second of two holders would take over and keep what the first one keeps.
    return s.written().stream()
        .min(Comparator.naturalOrder())
        .map(holder -> new RemoveConfigs(Set.of(holder), s.written().size() == 1));
  }

  private static Optional<Action> gone(State s, Set<Component> components) {
    Set<Component> there = new TreeSet<>(components);
    there.retainAll(s.daemonSets());
    if (!there.isEmpty()) {
      return Optional.of(new DeleteDaemonSets(there));
    }
    Set<String> nodes = new TreeSet<>();
    components.forEach(c -> nodes.addAll(s.pods().getOrDefault(c, Set.of())));
    return nodes.isEmpty() || s.age().compareTo(PODS_LIMIT) >= 0
        ? Optional.empty()
        : Optional.of(
            new Wait(
                "Removing: waiting for the pods on %s to terminate."
                    .formatted(String.join(", ", nodes))));
  }

  private static Set<String> unconfirmed(State s) {
    Set<String> nodes = new TreeSet<>(s.running());
    nodes.addAll(s.unready());
    nodes.addAll(s.pods().getOrDefault(Component.VIP, Set.of()));
    return nodes;
  }
}
