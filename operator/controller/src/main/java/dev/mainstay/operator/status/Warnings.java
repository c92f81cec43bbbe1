package dev.mainstay.operator.status;

import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.Warning;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The writer of {@code status.warnings}: risks that change the status of no condition. */
public final class Warnings {
  /** Limits of the schema. */
  private static final int MOST = 16;

  private static final int LONGEST_SUBJECT = 512;

  private Warnings() {}

  /** {@code subject}: stays the same while the cause does. */
  public static Warning of(Reason reason, String subject, String message) {
    return new Warning(
        reason.text(),
        Excerpt.cut(subject, LONGEST_SUBJECT),
        Excerpt.cut(message.strip(), ConditionSet.MAX_MESSAGE));
  }

  /** A field that is set in vain. {@code when} goes on after "has no effect". */
  public static Warning ignored(Reason reason, String field, String when) {
    return of(reason, field, "%s has no effect %s.".formatted(field, when));
  }

  /** The value of {@code status.warnings}. */
  public static List<Warning> listed(Stream<Warning> warnings) {
    return warnings.limit(MOST).toList();
  }

  /** Whether a status has a warning with this reason and subject. */
  public static boolean has(@Nullable EtcdTopologyStatus status, Warning warning) {
    return status != null && has(status.warnings(), warning);
  }

  static boolean has(@Nullable List<Warning> listed, Warning warning) {
    return Stream.ofNullable(listed)
        .flatMap(List::stream)
        .anyMatch(
            w -> w.reason().equals(warning.reason()) && w.subject().equals(warning.subject()));
  }
}
