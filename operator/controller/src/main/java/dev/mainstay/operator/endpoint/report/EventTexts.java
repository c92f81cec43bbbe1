package dev.mainstay.operator.endpoint.report;

import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Kind;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Result;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverRequest;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.SwitchoverStatus;
import dev.mainstay.operator.endpoint.observe.FailoverHistory;
import dev.mainstay.operator.endpoint.observe.PartialFailures;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares two statuses of an endpoint and lists the changes that deserve an Event. Pure. */
final class EventTexts {
  /**
   * These conditions change with every step of a roll-out. They give no Events, because the log has
   * the steps.
   */
  private static final Set<String> QUIET =
      Set.of(ConditionType.RECONCILING.text(), ConditionType.CONFIGURATION_APPLIED.text());

  /** With these reasons a condition is False because somebody wanted it, which is no warning. */
  private static final Set<String> WANTED =
      Stream.of(
              EndpointReason.ROLLING,
              EndpointReason.SWITCHING_OVER,
              EndpointReason.CHECKING_ADDRESS,
              EndpointReason.CHECKING_SERVICE,
              EndpointReason.REMOVING,
              EndpointReason.NOT_PAUSED,
              EndpointReason.NOT_REQUESTED)
          .map(EndpointReason::text)
          .collect(Collectors.toUnmodifiableSet());

  private EventTexts() {}

  /** One Event. Its type is Normal if {@code good} is true, otherwise Warning. */
  record Item(boolean good, Reason reason, String text) {}

  /**
   * The parts of a status that are compared.
   *
   * @param failovers number of moves
   * @param conditions by type
   * @param answer to a switchover request
   */
  private record Summary(
      long failovers, Map<String, Condition> conditions, Optional<SwitchoverRequest> answer) {
    private static Summary of(@Nullable ControlPlaneEndpointStatus status) {
      Map<String, Condition> conditions = new TreeMap<>();
      if (status != null && status.conditions() != null) {
        status.conditions().forEach(c -> conditions.put(c.type(), c));
      }
      return new Summary(
          total(status),
          conditions,
          Optional.ofNullable(status)
              .map(ControlPlaneEndpointStatus::switchover)
              .map(SwitchoverStatus::request));
    }
  }

  /**
   * Lists moves first, then new partial failures, then conditions that became true or stopped being
   * true, then the outcome of a switchover request that no move reports.
   *
   * @param before the last status whose changes were reported; null if there was none
   */
  static List<Item> of(
      @Nullable ControlPlaneEndpointStatus before, ControlPlaneEndpointStatus now) {
    Summary known = Summary.of(before);
    Summary next = Summary.of(now);
    List<Item> news = new ArrayList<>();
    // A move that has settled late is not at the top of the history.
    FailoverHistory.entries(now.failover()).stream()
        .filter(move -> before == null || !FailoverHistory.contains(before.failover(), move))
        .limit(Math.max(0, next.failovers() - known.failovers()))
        .map(EventTexts::item)
        .forEach(news::add);
    Map<String, String> broken = partialFailures(now);
    broken.keySet().removeAll(partialFailures(before).keySet());
    broken.forEach(
        (node, evidence) ->
            news.add(
                new Item(
                    false,
                    EndpointReason.PARTIAL_FAILURE,
                    PartialFailures.message(node, evidence))));
    Optional.ofNullable(now.conditions()).stream()
        .flatMap(List::stream)
        .filter(c -> !QUIET.contains(c.type()))
        .filter(c -> isNews(known.conditions().get(c.type()), c))
        .filter(c -> !warnsDaily(c))
        .map(EventTexts::item)
        .forEach(news::add);
    next.answer()
        .filter(answer -> answer.message() != null && !next.answer().equals(known.answer()))
        .map(EventTexts::item)
        .ifPresent(news::add);
    return news;
  }

  /**
   * These two are Unknown while replicas or servers restart, and may be False from the beginning.
   */
  private static boolean isNews(@Nullable Condition before, Condition now) {
    if (!now.type().equals(ConditionType.COMPONENTS_HEALTHY.text())
        && !now.type().equals(ConditionType.TOKENS_ACCEPTED.text())) {
      return turned(before, now.status());
    }
    boolean wasDown = before != null && before.status().equals("False");
    return now.status().equals(wasDown ? "True" : "False");
  }

  /**
   * Whether the change deserves an Event. A condition that has not been true yet cannot be lost,
   * for example while an endpoint is being set up. After a time without a leader only what is wrong
   * is news.
   */
  private static boolean turned(@Nullable Condition before, String now) {
    if (before == null || before.status().equals(now)) {
      return false;
    }
    return before.reason().equals(EndpointReason.NO_OPERATOR_LEADS.text())
        ? now.equals("False")
        : before.status().equals("True") || now.equals("True");
  }

  /** Whether the condition gives a Warning each day, and not only when it changes. */
  static boolean warnsDaily(Condition c) {
    return c.type().equals(ConditionType.CERTIFICATES_VALID.text()) && c.status().equals("False");
  }

  static Item item(Condition c) {
    boolean wanted = !c.type().equals(ConditionType.STALLED.text());
    return new Item(
        c.status().equals("True") == wanted || WANTED.contains(c.reason()),
        () -> c.reason(),
        "%s is %s: %s"
            .formatted(c.type(), c.status(), c.message().isEmpty() ? c.reason() : c.message()));
  }

  private static Item item(Failover f) {
    String outage =
        f.outageMillis() == null
            ? "not measured, as a third node had no replica or lacked CPU"
            : f.outageMillis() + " ms for new connections";
    return new Item(
        f.kind() == Kind.Switchover,
        f.kind() == Kind.Switchover ? EndpointReason.SWITCHOVER : EndpointReason.FAILOVER,
        "Virtual IP %s moved from %s to %s (%s); outage %s%s."
            .formatted(
                f.address(),
                f.from(),
                f.to(),
                f.cause(),
                outage,
                WokenClients.clause(f.wokenClients())));
  }

  private static Item item(SwitchoverRequest answer) {
    boolean completed = answer.result() == Result.Completed;
    return new Item(
        completed,
        completed ? EndpointReason.SWITCHOVER : EndpointReason.SWITCHOVER_REFUSED,
        Objects.requireNonNullElse(answer.message(), ""));
  }

  private static Map<String, String> partialFailures(@Nullable ControlPlaneEndpointStatus status) {
    Map<String, String> evidence = new TreeMap<>();
    if (status != null && status.nodes() != null) {
      for (ControlPlaneEndpointStatus.NodeStatus node : status.nodes()) {
        if (node.partialFailure() != null) {
          evidence.put(node.name(), node.partialFailure());
        }
      }
    }
    return evidence;
  }

  private static long total(@Nullable ControlPlaneEndpointStatus status) {
    return status == null || status.failover() == null || status.failover().total() == null
        ? 0
        : status.failover().total();
  }
}
