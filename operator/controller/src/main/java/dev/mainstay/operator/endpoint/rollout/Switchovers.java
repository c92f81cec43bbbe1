package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Result;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverRequest;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverRun;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverStatus;
import dev.mainstay.operator.endpoint.observe.Drain;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Cause;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decides whether the operator moves an address now, and from which node to which. Pure. */
public final class Switchovers {
  /**
   * Time before another attempt, because during each attempt the node that answers ARP changes for
   * a moment.
   */
  static final Duration RETRY = Duration.ofMinutes(5);

  private Switchovers() {}

  /**
   * Input of the decision.
   *
   * @param asked value of the annotation
   * @param handOver hand-over that the roll-out needs before it can continue
   * @param holders by virtual IP, the node that all sources name; empty while they disagree
   * @param candidates possible targets, the preferred ones first
   */
  public record Input(
      String endpoint,
      Instant now,
      Optional<String> asked,
      @Nullable SwitchoverStatus previous,
      Optional<RolloutStep.HandOver> handOver,
      Map<IpAddress, Optional<String>> holders,
      List<Candidate> candidates,
      Drain drain) {
    public Input {
      holders = new TreeMap<>(holders);
      candidates = List.copyOf(candidates);
    }

    /**
     * The holders of the addresses that a request for this node concerns. If the node lacks a
     * network of only one family, it still gets the addresses of the other.
     */
    Map<IpAddress, Optional<String>> requested(String node) {
      List<Family> lacking =
          candidates.stream()
              .filter(c -> c.node().equals(node))
              .flatMap(c -> c.offline().stream())
              .filter(holders::containsKey)
              .map(IpAddress::family)
              .toList();
      Map<IpAddress, Optional<String>> rest = new TreeMap<>(holders);
      rest.keySet().removeIf(address -> lacking.contains(address.family()));
      return rest.isEmpty() ? holders : rest;
    }

    /**
     * Whether the node will be drained soon, which we assume if it is cordoned. Some sites keep all
     * control-plane nodes cordoned, so it has no meaning if every candidate is cordoned.
     */
    boolean drains(Candidate candidate) {
      return isReleased(candidate.node())
          || (candidate.cordoned() && !candidates.stream().allMatch(Candidate::cordoned));
    }

    /** Whether the drain guard lets the node go down, and keeps another candidate. */
    boolean isReleased(String node) {
      return drain.releases(node)
          && !candidates.stream().map(Candidate::node).allMatch(drain::releases);
    }

    /**
     * A released node may hand over to a cordoned one, because the guard holds that one's drain.
     */
    boolean mayReceive(Candidate target, String from) {
      return isReleased(from) ? !isReleased(target.node()) : !drains(target);
    }
  }

  /**
   * A node that may hold the addresses.
   *
   * @param polled whether this process has polled its status at least once
   * @param unfit why it could not take over now, or empty
   * @param heard whether it reported recently, or its peers did about it
   * @param current whether its keepalived pod has the newest template
   * @param offline virtual IPs whose network it lacks; it can still take the others
   */
  public record Candidate(
      String node,
      boolean polled,
      boolean cordoned,
      String unfit,
      boolean heard,
      boolean current,
      Set<IpAddress> offline) {}

  /**
   * The decision.
   *
   * @param status status to record; null if there is none
   * @param run the switchover that is in progress or has just ended; empty if there is none
   * @param recorded whether the status, as it was read, already contains this state of the run
   * @param blocked why the hand-over that the roll-out asks for does not begin
   */
  public record Decision(
      @Nullable SwitchoverStatus status,
      Optional<SwitchoverRun> run,
      boolean recorded,
      Optional<RolloutStep> blocked) {
    private static Decision begin(SwitchoverStatus status, SwitchoverRun run) {
      return new Decision(status, Optional.of(run), false, Optional.empty());
    }

    private static Decision none(@Nullable SwitchoverStatus status, Optional<RolloutStep> blocked) {
      return new Decision(status, Optional.empty(), false, blocked);
    }
  }

  /**
   * Decides what to do. At most one switchover runs at a time. A request takes precedence over the
   * operator's own reasons.
   */
  public static Decision decide(Input in) {
    SwitchoverRun run = in.previous() == null ? null : in.previous().run();
    SwitchoverRequest request = in.previous() == null ? null : in.previous().request();
    if (run != null && run.endedAt() == null) {
      SwitchoverRun now = SwitchoverEnd.of(in, run);
      return new Decision(
          status(SwitchoverEnd.answered(request, now), now),
          Optional.of(now),
          now.endedAt() == null,
          Optional.empty());
    }
    String asked = in.asked().orElse(null);
    Map<IpAddress, Optional<String>> requested = asked == null ? Map.of() : in.requested(asked);
    boolean agreed = requested.values().stream().allMatch(Optional::isPresent);
    if (asked == null) {
      request = null;
    } else if ((request == null || !request.node().equals(asked)) && agreed) {
      Optional<SwitchoverRequest> answer = SwitchoverEnd.answer(in, asked);
      if (answer.isPresent()) {
        request = answer.get();
      } else if (known(in, asked)) {
        SwitchoverRun next =
            run(
                in,
                asked,
                Cause.REQUESTED,
                address -> requested.containsKey(address) && !asked.equals(holder(in, address)));
        return Decision.begin(
            new SwitchoverStatus(new SwitchoverRequest(asked, Result.Running, null), next), next);
      }
    }
    return ownReasons(in, request, run);
  }

  private static Decision ownReasons(
      Input in, @Nullable SwitchoverRequest request, @Nullable SwitchoverRun last) {
    Optional<RolloutStep.HandOver> due =
        handOverOf(in, c -> in.isReleased(c.node()))
            .or(in::handOver)
            .or(() -> handOverOf(in, in::drains));
    if (due.isEmpty()) {
      return Decision.none(status(request, last), Optional.empty());
    }
    String from = due.get().node();
    Cause cause = due.get().cause();
    if (last != null && failedLately(in, last, from, cause)) {
      String why =
          Optional.ofNullable(last.message()).orElse("")
              + (" Repair that. The operator will retry after %d minutes, or at once with the"
                      + " annotation")
                  .formatted(RETRY.toMinutes())
              + " mainstay.dev/switchover=<node>."
              + (cause == Cause.CORDONED ? " Or uncordon " + from + "." : "");
      return Decision.none(
          status(request, last),
          Optional.of(new RolloutStep.Stop(EndpointReason.SWITCHOVER_FAILED, why)));
    }
    List<Candidate> reachable = reachable(in, from);
    boolean noneIsCurrent = reachable.stream().noneMatch(Candidate::current);
    Optional<Candidate> target =
        reachable.stream()
            .filter(c -> !c.node().equals(from) && c.unfit().isEmpty() && in.mayReceive(c, from))
            // If every other node holds addresses as well, none of them is new yet.
            .filter(c -> cause != Cause.ROLL_OUT || c.current() || noneIsCurrent)
            .min(Comparator.comparing(in::drains));
    // Addresses that it certainly holds can move, even if another address is in doubt.
    boolean agreed = in.holders().containsValue(Optional.of(from));
    if (target.isEmpty() || !agreed) {
      return Decision.none(
          status(request, last),
          Optional.of(
              new RolloutStep.Wait(
                  EndpointReason.WAITING_FOR_HOLDER,
                  "Node %s has to hand its virtual IP over (%s), but %s."
                      .formatted(
                          from,
                          cause.text(),
                          agreed
                              ? "no other node can take it now"
                              : "the current holder is uncertain"))));
    }
    SwitchoverRun next =
        run(in, target.get().node(), cause, address -> canPass(in, address, from, target.get()));
    return Decision.begin(new SwitchoverStatus(request, next), next);
  }

  /**
   * Candidates on a network on which this node holds an address, those with most networks first.
   * What one of them cannot take goes to another one in the next switchover.
   */
  private static List<Candidate> reachable(Input in, String from) {
    return in.candidates().stream()
        .filter(c -> in.holders().keySet().stream().anyMatch(a -> canPass(in, a, from, c)))
        .sorted(Comparator.comparingInt(c -> c.offline().size()))
        .toList();
  }

  private static boolean canPass(Input in, IpAddress address, String from, Candidate to) {
    return from.equals(holder(in, address)) && !to.offline().contains(address);
  }

  private static Optional<RolloutStep.HandOver> handOverOf(Input in, Predicate<Candidate> leaves) {
    return in.candidates().stream()
        .filter(leaves)
        .map(Candidate::node)
        .filter(node -> in.holders().containsValue(Optional.of(node)))
        .findFirst()
        .map(node -> new RolloutStep.HandOver(node, Cause.CORDONED));
  }

  private static boolean failedLately(Input in, SwitchoverRun last, String from, Cause cause) {
    return last.result() == Result.Failed
        && last.cause().equals(cause.text())
        && last.from().contains(from)
        && last.endedAt() != null
        && Duration.between(Instant.parse(last.endedAt()), in.now()).abs().compareTo(RETRY) < 0;
  }

  private static boolean known(Input in, String node) {
    return in.candidates().stream().anyMatch(c -> c.node().equals(node) && c.polled());
  }

  private static SwitchoverRun run(Input in, String to, Cause cause, Predicate<IpAddress> moves) {
    List<IpAddress> addresses = in.holders().keySet().stream().filter(moves).toList();
    return new SwitchoverRun(
        to,
        addresses.stream().map(a -> holder(in, a)).distinct().sorted().toList(),
        addresses.stream().map(IpAddress::toString).toList(),
        cause.text(),
        in.now().truncatedTo(ChronoUnit.MILLIS).toString(),
        null,
        null,
        null);
  }

  private static String holder(Input in, IpAddress address) {
    return in.holders().getOrDefault(address, Optional.empty()).orElse("");
  }

  static @Nullable SwitchoverStatus status(
      @Nullable SwitchoverRequest request, @Nullable SwitchoverRun run) {
    return request == null && run == null ? null : new SwitchoverStatus(request, run);
  }
}
