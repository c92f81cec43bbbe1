package dev.mainstay.operator.status;

import dev.mainstay.api.v1alpha1.Condition;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/** Collects the new conditions of one object. A type that is not put keeps its old value. */
public final class ConditionSet {
  /**
   * Limit of the schema. The API server would refuse the whole status because of a longer message.
   */
  public static final int MAX_MESSAGE = 2048;

  private final TreeMap<String, Condition> byType = new TreeMap<>();
  private final long generation;
  private final Clock clock;

  /** {@code previous}: the conditions in the current status, in any order. */
  public ConditionSet(Collection<Condition> previous, long generation, Clock clock) {
    previous.forEach(condition -> byType.put(condition.type(), condition));
    this.generation = generation;
    this.clock = clock;
  }

  /**
   * Sets a condition. The transition time changes only with the status, not with the reason or
   * message.
   */
  public ConditionSet put(
      ConditionType type, ConditionStatus status, Reason reason, String message) {
    Condition old = byType.get(type.text());
    String since =
        old != null && old.status().equals(status.text())
            ? old.lastTransitionTime()
            : Timestamps.format(clock.instant());
    byType.put(
        type.text(),
        new Condition(
            type.text(),
            status.text(),
            reason.text(),
            Excerpt.cut(message, MAX_MESSAGE),
            generation,
            since));
    return this;
  }

  public ConditionSet put(ConditionType type, ConditionResult line) {
    return put(type, line.status(), line.reason(), line.message());
  }

  /** Whether the condition is already True or False for the current generation of the object. */
  public boolean knows(ConditionType type) {
    Condition old = byType.get(type.text());
    return old != null
        && !old.status().equals(ConditionStatus.UNKNOWN.text())
        && old.observedGeneration() == generation;
  }

  /** Sorted by type, so that an unchanged status is an equal list and is not written. */
  public List<Condition> toList() {
    return List.copyOf(byType.values());
  }
}
