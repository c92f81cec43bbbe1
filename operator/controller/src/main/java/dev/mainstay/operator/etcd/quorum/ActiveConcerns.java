package dev.mainstay.operator.etcd.quorum;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The problems of a cluster that has a quorum.
 *
 * @param published problems on which two of the last three results agree
 * @param raw problems of the last round alone
 * @param alarms active alarms as last reported by any member; a round without answers does not
 *     clear them
 */
public record ActiveConcerns(Set<Concern> published, Set<Concern> raw, List<Alarm> alarms) {
  static final ActiveConcerns NONE = new ActiveConcerns(Set.of(), Set.of(), List.of());

  public ActiveConcerns {
    published = Set.copyOf(published);
    raw = Set.copyOf(raw);
    alarms = List.copyOf(alarms);
  }

  static ActiveConcerns next(ActiveConcerns before, Set<Concern> now, Assessment seen) {
    Set<Concern> agreed = EnumSet.noneOf(Concern.class);
    for (Concern concern : Concern.values()) {
      int votes =
          (before.published.contains(concern) ? 1 : 0)
              + (before.raw.contains(concern) ? 1 : 0)
              + (now.contains(concern) ? 1 : 0);
      if (votes >= 2) {
        agreed.add(concern);
      }
    }
    boolean told = seen.findings().stream().anyMatch(f -> f.status() != null);
    return new ActiveConcerns(agreed, now, told ? seen.alarms() : before.alarms);
  }

  public boolean has(Concern concern) {
    return published.contains(concern);
  }

  /**
   * Whether an alarm of this kind is active for any member. It counts at once, without a hold time.
   */
  public boolean alarmed(Alarm.Kind kind) {
    return alarms.stream().anyMatch(a -> a.kind() == kind);
  }
}
