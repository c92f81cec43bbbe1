package dev.mainstay.operator.endpoint.rollout;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Result;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverRequest;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverRun;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverStatus;
import dev.mainstay.operator.endpoint.rollout.Switchovers.Candidate;
import dev.mainstay.operator.endpoint.rollout.Switchovers.Input;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Cause;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides how a switchover ends, and how to answer a request in the annotation {@code
 * mainstay.dev/switchover}. Every switchover has a time limit. Pure.
 */
public final class SwitchoverEnd {
  /**
   * Time limit of a switchover. Writing two configurations, a reload and a take-over with the
   * slowest profile take about ten seconds.
   */
  static final Duration BOUND = Duration.ofSeconds(60);

  private static final String LATE = "was not taken over by %s within %d s";

  private SwitchoverEnd() {}

  /** When the switchover ended, or its latest possible end. */
  public static Instant at(SwitchoverRun run) {
    return run.endedAt() == null
        ? Instant.parse(run.startedAt()).plus(BOUND)
        : Instant.parse(run.endedAt());
  }

  /** The current state of the run: still in progress, completed or failed. */
  static SwitchoverRun of(Input in, SwitchoverRun run) {
    List<Optional<String>> now =
        IpAddress.parseAll(run.addresses()).stream()
            .filter(in.holders()::containsKey)
            .map(a -> in.holders().getOrDefault(a, Optional.empty()))
            .toList();
    if (now.stream().allMatch(h -> h.filter(run.to()::equals).isPresent())) {
      return ended(run, in.now(), Result.Completed, null);
    }
    if (now.stream().allMatch(h -> h.filter(n -> !run.from().contains(n)).isPresent())) {
      return failed(in, run, "moved to a node other than " + run.to());
    }
    String unfit =
        in.candidates().stream()
            .filter(c -> c.node().equals(run.to()))
            // A target that only does not report may be busy taking over. It gets the full time
            // limit.
            .map(c -> c.heard() ? c.unfit() : "")
            .findFirst()
            .orElse("it is no longer selected");
    if (!unfit.isEmpty()) {
      return failed(in, run, "was not handed over to %s: %s".formatted(run.to(), unfit));
    }
    return late(run, in.now()) ? failed(in, run, LATE.formatted(run.to(), BOUND.toSeconds())) : run;
  }

  /**
   * Ends a switchover that takes too long while no step may be decided. Otherwise it would stay
   * open for as long as the endpoint is blocked.
   */
  public static @Nullable SwitchoverStatus overdue(
      String endpoint, @Nullable SwitchoverStatus previous, Instant now) {
    if (previous == null) {
      return null;
    }
    SwitchoverRun run = previous.run();
    if (run == null || run.endedAt() != null || !late(run, now)) {
      return previous;
    }
    SwitchoverRun ended = failed(endpoint, run, now, LATE.formatted(run.to(), BOUND.toSeconds()));
    return Switchovers.status(answered(previous.request(), ended), ended);
  }

  /** A start in the future counts as late: the clock was set back, or another leader wrote it. */
  private static boolean late(SwitchoverRun run, Instant now) {
    return Duration.between(Instant.parse(run.startedAt()), now).abs().compareTo(BOUND) > 0;
  }

  /** The answer to the request that a run carried out, once it ended. */
  static @Nullable SwitchoverRequest answered(
      @Nullable SwitchoverRequest request, SwitchoverRun run) {
    Result result = run.result();
    if (request == null || result == null) {
      return request;
    }
    boolean its = request.result() == Result.Running && run.cause().equals(Cause.REQUESTED.text());
    return its ? new SwitchoverRequest(request.node(), result, run.message()) : request;
  }

  private static SwitchoverRun failed(Input in, SwitchoverRun run, String what) {
    return failed(in.endpoint(), run, in.now(), what);
  }

  private static SwitchoverRun failed(
      String endpoint, SwitchoverRun run, Instant now, String what) {
    return ended(
        run,
        now,
        Result.Failed,
        "ControlPlaneEndpoint %s: virtual IP %s %s."
            .formatted(endpoint, String.join(", ", run.addresses()), what));
  }

  private static SwitchoverRun ended(
      SwitchoverRun run, Instant now, Result result, @Nullable String message) {
    return new SwitchoverRun(
        run.to(),
        run.from(),
        run.addresses(),
        run.cause(),
        run.startedAt(),
        now.truncatedTo(ChronoUnit.MILLIS).toString(),
        result,
        message);
  }

  /** The answer to a request for which no switchover begins; empty if one may begin. */
  static Optional<SwitchoverRequest> answer(Input in, String asked) {
    Optional<Candidate> candidate =
        in.candidates().stream().filter(c -> c.node().equals(asked)).findFirst();
    if (candidate.isEmpty()) {
      List<String> names = in.candidates().stream().map(Candidate::node).sorted().toList();
      return names.isEmpty()
          ? Optional.empty()
          : refusal(
              in,
              asked,
              "which is not one of %s. Name one of these".formatted(String.join(", ", names)));
    }
    if (in.holders().values().stream().allMatch(h -> h.filter(asked::equals).isPresent())) {
      return Optional.of(
          new SwitchoverRequest(
              asked, Result.Completed, "Node %s already holds every virtual IP.".formatted(asked)));
    }
    if (!candidate.get().polled()) {
      return Optional.empty();
    }
    if (in.drains(candidate.get())) {
      return refusal(
          in, asked, "which is cordoned and would hand over again at once. Uncordon it first");
    }
    // A request is not refused while there is an address of the other family to move.
    Map<IpAddress, Optional<String>> requested = in.requested(asked);
    boolean moves = requested.values().stream().anyMatch(h -> !h.equals(Optional.of(asked)));
    Optional<IpAddress> offline =
        (moves ? requested : in.holders())
            .keySet().stream().filter(candidate.get().offline()::contains).findFirst();
    if (offline.isPresent()) {
      return refusal(
          in,
          asked,
          "which has no link to the network of %s. Repair that first".formatted(offline.get()));
    }
    return candidate.get().unfit().isEmpty()
        ? Optional.empty()
        : refusal(
            in,
            asked,
            "which is not a healthy standby: %s. Repair that first"
                .formatted(candidate.get().unfit()));
  }

  private static Optional<SwitchoverRequest> refusal(Input in, String asked, String why) {
    return Optional.of(
        new SwitchoverRequest(
            asked,
            Result.Refused,
            ("ControlPlaneEndpoint %s: annotation mainstay.dev/switchover names node %s, %s; then"
                    + " remove the annotation and set it again.")
                .formatted(in.endpoint(), asked, why)));
  }
}
