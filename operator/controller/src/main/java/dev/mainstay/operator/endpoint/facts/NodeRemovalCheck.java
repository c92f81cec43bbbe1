package dev.mainstay.operator.endpoint.facts;

import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Verdict;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The decision which nodes have left. The API server has to confirm twice that the Node is gone or
 * no longer selected.
 *
 * @param gone participants that leave now
 * @param unconfirmed participants that the node list lacks, but that are not confirmed as gone
 * @param verdict Hold if participants would leave that have to stay
 */
public record NodeRemovalCheck(Set<String> gone, Set<String> unconfirmed, Verdict verdict) {
  public NodeRemovalCheck {
    gone = Set.copyOf(gone);
    unconfirmed = Set.copyOf(unconfirmed);
  }

  /**
   * The API server's answer about a participant that is missing from the list of selected nodes.
   */
  public enum Answer {
    DELETED,
    NOT_SELECTED,
    /**
     * The node is not selected, and its kubelet does not report, so its keepalived cannot be
     * stopped.
     */
    NOT_STOPPABLE,
    SELECTED
  }

  /**
   * Decides after one read.
   *
   * @param participants nodes with a seat
   * @param missing participants that are missing from the list, with the API server's answer
   * @param before nodes that were leaving at the previous read; only these may leave now
   */
  public static NodeRemovalCheck of(
      String endpoint, Set<String> participants, Map<String, Answer> missing, Set<String> before) {
    Set<String> leaving = new TreeSet<>();
    Set<String> unconfirmed = new TreeSet<>();
    missing.forEach(
        (node, answer) -> {
          boolean confirmed = answer != Answer.SELECTED && before.contains(node);
          (confirmed ? leaving : unconfirmed).add(node);
        });
    Set<String> deaf = new TreeSet<>(leaving);
    deaf.removeIf(node -> missing.get(node) != Answer.NOT_STOPPABLE);
    if (!deaf.isEmpty()) {
      leaving.removeAll(deaf);
      return new NodeRemovalCheck(leaving, unconfirmed, notStoppable(endpoint, deaf));
    }
    Set<String> alive = new TreeSet<>(leaving);
    alive.removeIf(node -> missing.get(node) == Answer.DELETED);
    int left = participants.size() - missing.size();
    if (alive.isEmpty() || left >= Math.min(2, participants.size())) {
      return new NodeRemovalCheck(leaving, unconfirmed, new Verdict.Allow());
    }
    leaving.removeAll(alive);
    return new NodeRemovalCheck(
        leaving,
        unconfirmed,
        new Verdict.Hold(
            EndpointReason.TOO_FEW_PARTICIPANTS,
            "ControlPlaneEndpoint %s: spec.nodeSelector no longer matches %s, which would leave %d of"
                    .formatted(endpoint, String.join(", ", alive), left)
                + " %d nodes that can hold a virtual IP. Label at least two of them again until others"
                    .formatted(participants.size())
                + " have joined, or delete the Nodes that are gone."));
  }

  private static Verdict notStoppable(String endpoint, Set<String> nodes) {
    String names = String.join(", ", nodes);
    return new Verdict.Hold(
        EndpointReason.LEAVER_NOT_READY,
        ("ControlPlaneEndpoint %s: spec.nodeSelector no longer matches %s, which is"
                    + " not Ready: the operator cannot")
                .formatted(endpoint, names)
            + " stop its keepalived, which would otherwise take the virtual IP. Repair %1$s, or power it"
                .formatted(names)
            + " off and delete its Node; until then nothing is changed.");
  }

  /** Nodes that are leaving according to this read. The next read needs them for comparison. */
  public static Set<String> leaving(Map<String, Answer> missing) {
    Set<String> out = new TreeSet<>();
    missing.forEach(
        (node, answer) -> {
          if (answer != Answer.SELECTED) {
            out.add(node);
          }
        });
    return out;
  }
}
