package dev.mainstay.operator.agent.partial;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Follows the diagnoses of one node over time, so that neither a brief fault nor one that comes and
 * goes moves an address back and forth.
 *
 * @param symptom present from the demotion until the end of the probation that follows the fault
 * @param latest the symptoms of the last rounds, since one without any
 * @param lastSeen when the fault last showed
 * @param probationMillis doubles with each relapse
 */
record Standing(
    Optional<Symptom> symptom, List<Symptom> latest, long lastSeen, long probationMillis) {
  static final Standing GOOD = new Standing(Optional.empty(), List.of(), 0, 0);

  private static final Set<Symptom> WITNESSED =
      Set.of(Symptom.UNREACHABLE, Symptom.LOSSY, Symptom.SMALL_ONLY);

  /** A node that has just returned may read what the witnesses saw before. */
  private static final int CONFIRMING_ROUNDS = 3;

  private static final long FIRST_PROBATION_MILLIS = 30_000;
  private static final long LONGEST_PROBATION_MILLIS = 240_000;
  private static final long RELAPSE_MILLIS = 600_000;

  /** A fault that hides for less than this is still the same one. */
  private static final long GAP_MILLIS = 10_000;

  /** Of a node that an earlier agent has demoted, for a reason that is not known any more. */
  static Standing inherited(long millis) {
    return new Standing(Optional.of(Symptom.ISOLATED), List.of(), millis, FIRST_PROBATION_MILLIS);
  }

  boolean isDemoted() {
    return symptom.isPresent();
  }

  boolean isBroken() {
    return latest.size() >= CONFIRMING_ROUNDS;
  }

  /** Whether it was demoted for more than silence, which a switch outage causes on all nodes. */
  boolean isProven() {
    return symptom.filter(found -> found != Symptom.ISOLATED).isPresent();
  }

  /** Whether it was demoted for a fault that the other nodes see. */
  boolean isWitnessed() {
    return symptom.filter(WITNESSED::contains).isPresent();
  }

  /** Whether it is broken, or was a moment ago. */
  boolean isRecent(long millis) {
    return isDemoted() && millis - lastSeen < GAP_MILLIS;
  }

  /** {@code needed}: whether the node has to serve anyway, so that a probation protects nobody. */
  Standing next(Optional<Symptom> found, boolean needed, long millis) {
    List<Symptom> inARow =
        found.isEmpty()
            ? List.of()
            : Stream.concat(found.stream(), latest.stream()).limit(CONFIRMING_ROUNDS).toList();
    if (inARow.size() < CONFIRMING_ROUNDS) {
      boolean over = found.isEmpty() && (needed || millis - lastSeen >= probationMillis);
      return new Standing(over ? Optional.empty() : symptom, inARow, lastSeen, probationMillis);
    }
    if (isRecent(millis)) {
      // While a fault ends, its symptom may change for a round. Nor does a proven fault become
      // unproven.
      boolean steady = Set.copyOf(inARow).size() == 1 && !inARow.contains(Symptom.ISOLATED);
      return new Standing(steady ? found : symptom, inARow, millis, probationMillis);
    }
    long doubled = millis - lastSeen < RELAPSE_MILLIS ? 2 * probationMillis : 0;
    // The round in which an outage ends looks lossy, and a lossy peer loses its connections.
    return new Standing(
        inARow.contains(Symptom.UNREACHABLE) ? Optional.of(Symptom.UNREACHABLE) : found,
        inARow,
        millis,
        Math.clamp(doubled, FIRST_PROBATION_MILLIS, LONGEST_PROBATION_MILLIS));
  }
}
