package dev.mainstay.operator.etcd.safety;

import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.etcd.quorum.MemberResult;
import dev.mainstay.operator.etcd.quorum.TopologyView;
import dev.mainstay.operator.etcd.safety.DisruptionRule.Objection;
import dev.mainstay.operator.etcd.safety.DisruptionRule.Ruling;
import dev.mainstay.operator.status.AddressSurvival;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EtcdReason;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What one round says about the drain of each node. Unlike in {@link Disruption}, a cordon alone
 * does not count, because the guard holds that node back. Otherwise two drains would wait for each
 * other.
 *
 * @param round when the round began, on the monotonic counter
 * @param nodes all nodes that etcd or a virtual IP may need
 */
public record DrainSafety(TopologyView view, long round, Map<String, OfNode> nodes) {
  /** Before the first rounds. */
  public static final DrainSafety NONE = new DrainSafety(TopologyView.INITIAL, 0, Map.of());

  private static final OfNode UNSEEN =
      new OfNode(
          ConditionStatus.UNKNOWN,
          EtcdReason.QUORUM_UNKNOWN,
          "The probes have no result for this node.",
          false,
          false);

  public DrainSafety {
    nodes = Map.copyOf(nodes);
  }

  /**
   * The answer for one node.
   *
   * @param spare whether etcd's quorum is proven without it, and no virtual IP or component needs
   *     it
   * @param memberOut whether its member has been out, or removed, in all recent rounds
   */
  public record OfNode(
      ConditionStatus safe, EtcdReason reason, String message, boolean spare, boolean memberOut) {}

  public OfNode of(String node) {
    return nodes.getOrDefault(node, UNSEEN);
  }

  public boolean observed() {
    return view.time() != null;
  }

  /** Whether the round began after this time of the monotonic counter. */
  public boolean isAfter(long nanos) {
    return observed() && round - nanos > 0;
  }

  /** The members that are known to run on this node. */
  public List<MemberResult> members(String node) {
    return view.latest().findings().stream().filter(f -> node.equals(f.node())).toList();
  }

  /** Gives the same answer for all nodes. */
  static DrainSafety refused(EtcdObservation seen, Set<String> nodes, Disruption why) {
    var answer = new OfNode(why.allowed(), why.reason(), why.message(), false, false);
    return new DrainSafety(
        seen.view(),
        seen.nanos(),
        nodes.stream().collect(Collectors.toMap(node -> node, _ -> answer)));
  }

  static DrainSafety judged(
      EtcdObservation seen, DisruptionRule rule, AddressSurvival addresses, Evidence steady) {
    Map<String, OfNode> nodes = new HashMap<>();
    for (Ruling ruling : rule.rulings()) {
      String node = ruling.node();
      if (node != null) {
        Objection objection = ruling.objection();
        boolean spare =
            objection != Objection.QUORUM
                && objection != Objection.UNMATCHED
                && rule.onlyOn(node).isEmpty()
                && addresses.doesWithout(node, rule.leaving());
        String message =
            Disruption.sentence(objection, List.of(ruling), seen.view(), rule)
                + (objection == Objection.QUORUM ? remedy(seen.view()) : "");
        nodes.put(
            node,
            new OfNode(
                objection.allowed, objection.reason, message, spare, steady.out().contains(node)));
      }
    }
    return new DrainSafety(seen.view(), seen.nanos(), nodes);
  }

  private static String remedy(TopologyView view) {
    List<MemberResult> down =
        view.latest().findings().stream().filter(f -> !f.good() && !f.member().learner()).toList();
    return down.isEmpty()
        ? " etcd has too few voters on other nodes: add a member."
        : " Repair these members first: %s.".formatted(MemberResult.titles(down));
  }
}
