package dev.mainstay.operator.endpoint.observe;

import java.util.ArrayList;
import java.util.List;

/**
 * Decides whether this replica's measurements of one virtual IP count. A replica on the old or the
 * new holder reaches the address through its own kernel.
 *
 * @param self node of this replica
 * @param successors nodes that could take the address over, the next one first
 */
record Viewpoint(String self, List<String> successors) {
  Viewpoint {
    successors = List.copyOf(successors);
  }

  /**
   * False on the holder. Also false on the node that would take the address over next, if a third
   * one could.
   */
  boolean counts(String holder) {
    List<String> backups = new ArrayList<>(successors);
    backups.remove(holder);
    boolean next = backups.size() > 1 && backups.getFirst().equals(self);
    return !self.equals(holder) && !next;
  }
}
