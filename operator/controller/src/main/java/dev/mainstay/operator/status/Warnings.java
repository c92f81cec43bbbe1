package dev.mainstay.operator.status;

import dev.mainstay.api.v1alpha1.Condition;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import dev.mainstay.api.v1alpha1.Warning;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The writer of warnings, for {@code status.warnings} and for the ends of some conditions'
 * messages.
 *
 * <p>A warning has no condition of its own, because released CRDs allow 16 and all are in use.
 * After a rollback the operator would keep a 17th, and the API server would refuse every status. It
 * drops the list instead, because server-side apply removes what it does not send.
 */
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

  /** The messages of the warnings with one of these reasons, each after a space. */
  public static String suffix(List<Warning> warnings, Reason... reasons) {
    return suffix(
        Stream.of(reasons)
            .flatMap(reason -> warnings.stream().filter(w -> w.reason().equals(reason.text())))
            .toList());
  }

  public static String suffix(List<Warning> warnings) {
    return warnings.stream().map(one -> " " + one.message()).collect(Collectors.joining());
  }

  /** Adds a text to the message of one of the conditions. */
  public static List<Condition> append(
      @Nullable List<Condition> conditions, ConditionType type, String suffix) {
    return all(conditions).map(c -> c.type().equals(type.text()) ? append(c, suffix) : c).toList();
  }

  private static Condition append(Condition c, String suffix) {
    return new Condition(
        c.type(),
        c.status(),
        c.reason(),
        Excerpt.cut(c.message() + suffix, ConditionSet.MAX_MESSAGE),
        c.observedGeneration(),
        c.lastTransitionTime());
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

  private static Stream<Condition> all(@Nullable List<Condition> conditions) {
    return Stream.ofNullable(conditions).flatMap(List::stream);
  }
}
