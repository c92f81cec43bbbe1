package dev.mainstay.operator.etcd.step;

import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.operator.status.ConditionSet;
import dev.mainstay.operator.status.ConditionType;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.Excerpt;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A warning at the end of the message of Ready. It has no condition of its own, because released
 * CRDs allow 16 and all are in use. After a rollback the operator would keep a 17th, and the API
 * server would refuse every status.
 *
 * @param subject the first sentence, which stays the same while its cause does
 */
public record ReadyNote(EtcdReason reason, String subject, String advice) {
  public String text() {
    return (subject + " " + advice).strip();
  }

  public EtcdTopologyStatus addTo(EtcdTopologyStatus status) {
    return append(status, ConditionType.READY, text());
  }

  /** Adds a text to the message of any condition. */
  public static EtcdTopologyStatus append(
      EtcdTopologyStatus status, ConditionType type, String text) {
    return status.withBackup(
        status.backup(),
        conditions(status).stream()
            .map(c -> c.type().equals(type.text()) ? noted(c, text) : c)
            .toList());
  }

  public static boolean has(@Nullable EtcdTopologyStatus status, String note) {
    return status != null
        && conditions(status).stream().anyMatch(c -> String.valueOf(c.message()).contains(note));
  }

  private static Condition noted(Condition ready, String note) {
    return new Condition(
        ready.type(),
        ready.status(),
        ready.reason(),
        Excerpt.cut(ready.message() + " " + note, ConditionSet.MAX_MESSAGE),
        ready.observedGeneration(),
        ready.lastTransitionTime());
  }

  private static List<Condition> conditions(EtcdTopologyStatus status) {
    return Objects.requireNonNullElse(status.conditions(), List.of());
  }
}
