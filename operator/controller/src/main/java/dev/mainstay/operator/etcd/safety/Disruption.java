package dev.mainstay.operator.etcd.safety;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus.State;
import dev.mainstay.operator.etcd.quorum.Alarm;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.etcd.safety.DisruptionRule.Objection;
import dev.mainstay.operator.etcd.safety.DisruptionRule.Ruling;
import dev.mainstay.operator.status.AddressSurvival.Outlook;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.ControlPlaneComponent;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.Excerpt;
import dev.mainstay.operator.status.Timestamps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which nodes may be taken down now, judged by etcd's quorum, the virtual IPs, scheduler and
 * controller manager. A node counts as unsafe unless it is shown to be safe.
 *
 * @param allowed TRUE if every node may be taken down, one at a time
 * @param nodes names of the nodes that may be taken down, one at a time; ascending
 * @param safeMembers ids of the members that may be taken down, alone or with their node
 */
public record Disruption(
    ConditionStatus allowed,
    EtcdReason reason,
    String message,
    List<String> nodes,
    Set<Long> safeMembers) {
  public static final String NO_STATUS =
      "No voter reported its status, so etcd's alarms are not known. If etcd has users, give the"
          + " certificate's user the role root, or use etcd 3.6.12 or newer.";

  private static final int MAX_MESSAGE = 1024;

  public Disruption {
    message = Excerpt.cut(message, MAX_MESSAGE);
    nodes = List.copyOf(nodes);
    safeMembers = Set.copyOf(safeMembers);
  }

  /** For the time in which the state of etcd is not known. */
  public static Disruption unknown(String why) {
    return none(ConditionStatus.UNKNOWN, EtcdReason.QUORUM_UNKNOWN, why);
  }

  /** For a round that is so old that the next one is overdue. */
  static Disruption overdue() {
    return none(
        ConditionStatus.UNKNOWN,
        EtcdReason.STALE_OBSERVATION,
        "the next etcd probe is overdue. Check the operator's pods.");
  }

  /** The answer if it is the same for every node, whatever the numbers say. */
  static Optional<Disruption> forbidden(TopologyView view) {
    if (view.state() == State.SplitBrain) {
      return refused(EtcdReason.CLUSTER_ID_MISMATCH, "members of different clusters answer.");
    }
    if (view.troubles().alarmed(Alarm.Kind.CORRUPT)) {
      return refused(EtcdReason.CORRUPT, "the data of a member is corrupted.");
    }
    if (view.troubles().alarmed(Alarm.Kind.NOSPACE)) {
      return refused(
          EtcdReason.NO_SPACE, "the database is full and refuses writes. Free the space first.");
    }
    boolean known =
        view.state() == State.QuorumLost
            || (view.faultToleranceNow().isPresent() && view.raw() != State.Unknown);
    return known
        ? Optional.empty()
        : Optional.of(unknown("whether etcd has a quorum is not known."));
  }

  private static Optional<Disruption> refused(EtcdReason reason, String why) {
    return Optional.of(none(ConditionStatus.FALSE, reason, why));
  }

  private static Disruption none(ConditionStatus allowed, EtcdReason reason, String why) {
    return new Disruption(
        allowed, reason, "No node may be taken down: " + why, List.of(), Set.of());
  }

  /** The answer while a node, which runs these members, has the drain guard's permit. */
  Disruption reservedFor(String node, Set<Long> members) {
    List<String> own = nodes.stream().filter(node::equals).toList();
    // The members of an external etcd do not go down with the node.
    Set<Long> left =
        members.isEmpty()
            ? safeMembers
            : safeMembers.stream().filter(members::contains).collect(Collectors.toSet());
    return own.equals(nodes) && left.equals(safeMembers)
        ? this
        : new Disruption(
            ConditionStatus.FALSE,
            EtcdReason.NODE_CORDONED,
            "No other node may be taken down while %s has the permit of the drain guard."
                .formatted(node),
            own,
            left);
  }

  /** The answer while the guard holds drains back, whose cordons need no remedy. */
  Disruption whileDrainsWait() {
    return reason == EtcdReason.NODE_CORDONED
        ? new Disruption(
            allowed,
            reason,
            "The drain guard is blocking drains, so take a node down only when its drain has"
                + " completed. status.disruption.guard shows what they wait for.",
            nodes,
            safeMembers)
        : this;
  }

  public EtcdTopologyStatus.Disruption toStatus(@Nullable Instant validUntil) {
    return new EtcdTopologyStatus.Disruption(
        allowed == ConditionStatus.TRUE,
        nodes,
        reason.text(),
        message,
        validUntil == null ? null : Timestamps.format(validUntil),
        null);
  }

  static Disruption of(TopologyView view, DisruptionRule rule) {
    TreeMap<Objection, List<Ruling>> rulings =
        rule.rulings().stream()
            .collect(Collectors.groupingBy(Ruling::objection, TreeMap::new, Collectors.toList()));
    Objection worst = rulings.firstKey();
    List<Ruling> safe = rulings.getOrDefault(Objection.NONE, List.of());
    List<String> sentences = new ArrayList<>();
    if (worst != Objection.NONE) {
      sentences.add(
          safe.isEmpty()
              ? "No node may be taken down now."
              : "Only " + titles(safe, " or ") + " may be taken down now.");
      rulings.remove(Objection.NONE);
    }
    rulings.forEach((objection, same) -> sentences.add(sentence(objection, same, view, rule)));
    if (!view.cordons().current()) {
      sentences.add("No API server answers here, so the last known cordon state is used.");
    }
    return new Disruption(
        worst.allowed,
        worst.reason,
        String.join(" ", sentences),
        safe.stream().flatMap(ruling -> Stream.ofNullable(ruling.node())).toList(),
        safe.stream().flatMap(ruling -> ruling.members().stream()).collect(Collectors.toSet()));
  }

  static String sentence(
      Objection objection, List<Ruling> rulings, TopologyView view, DisruptionRule rule) {
    String titles = titles(rulings, ", ");
    return switch (objection) {
      case NONE -> "Any one of these may be taken down now: %s.".formatted(titles);
      case QUORUM -> "The quorum needs %s.".formatted(titles);
      case UNMATCHED ->
          ("The quorum may need %s, because no node has the name or an address of these members:"
                  + " %s.")
              .formatted(titles, members(view, f -> f.node() == null && f.good()));
      case LINK_BROKEN ->
          "The quorum needs %s, because %s. Check port 2380 between them."
              .formatted(titles, view.links().describe(view.latest()));
      case CORDON ->
          "The quorum needs %s while these nodes are cordoned: %s. Uncordon those that you will not take down."
              .formatted(titles, String.join(", ", rule.leaving()));
      case ADDRESS, ADDRESS_UNKNOWN ->
          "The virtual IPs may need %s: %s.".formatted(titles, addressProblems(rulings));
      case COMPONENT ->
          "Without %s, no node would be left to run %s. Repair or uncordon another node first: see docs/reasons.md#disruptionallowed."
              .formatted(titles, lostComponents(rulings, rule));
      case ALARMS_UNKNOWN -> NO_STATUS;
      case LINKS_UNKNOWN ->
          "The quorum may need %s, because the links between the other members are not known.%s"
              .formatted(titles, linkProblems(view));
      case SETTLING ->
          "Before %s can be taken down, the whole cluster must have been healthy for %d s."
              .formatted(titles, RecentRounds.PERIOD.toSeconds());
    };
  }

  private static String lostComponents(List<Ruling> rulings, DisruptionRule rule) {
    return rulings.stream()
        .flatMap(ruling -> Stream.ofNullable(ruling.node()))
        .flatMap(node -> rule.onlyOn(node).stream())
        .distinct()
        .sorted()
        .map(ControlPlaneComponent::text)
        .reduce((a, b) -> a + " or " + b)
        .orElse("a component");
  }

  private static String addressProblems(List<Ruling> rulings) {
    return rulings.stream()
        .flatMap(ruling -> ruling.outlooks().stream())
        .filter(outlook -> outlook.survives() != ConditionStatus.TRUE)
        .map(Outlook::message)
        .distinct()
        .sorted()
        .collect(Collectors.joining("; "));
  }

  private static String linkProblems(TopologyView view) {
    Set<Long> read = view.latest().performance().recent().keySet();
    String unread =
        members(
            view,
            f ->
                f.good()
                    && f.member().id() != view.latest().leaderId()
                    && !read.contains(f.member().id()));
    String deaf = members(view, f -> view.links().deaf().contains(f.member().id()));
    return (deaf.isEmpty() ? "" : " Not all heartbeats arrive at " + deaf + ": check port 2380.")
        + (unread.isEmpty()
            ? ""
            : " The metrics of "
                + unread
                + " cannot be read; the operator's log has the error. Start etcd with"
                + " --listen-metrics-urls=http://127.0.0.1:2381. Where no replica of the operator"
                + " runs beside it, use the member's address there (k3s and RKE2:"
                + " etcd-expose-metrics).");
  }

  private static String members(TopologyView view, Predicate<MemberResult> wanted) {
    return MemberResult.titles(view.latest().findings().stream().filter(wanted).toList());
  }

  private static String titles(List<Ruling> rulings, String separator) {
    return rulings.stream()
        .map(Ruling::title)
        .distinct()
        .sorted()
        .collect(Collectors.joining(separator));
  }
}
