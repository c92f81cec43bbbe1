package dev.mainstay.operator.endpoint.report;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A field of the status that an older CRD lacks. Server-side apply refuses the whole status because
 * of one such field, so the next ones are written without it.
 */
final class NewField {
  /** Time after which the field is tried again. */
  private static final Duration RETRY = Duration.ofMinutes(10);

  private final String pathEnd;
  private volatile @Nullable Instant refused;

  NewField(String pathEnd) {
    this.pathEnd = pathEnd;
  }

  boolean writable(Instant now) {
    Instant at = refused;
    return at == null || Duration.between(at, now).abs().compareTo(RETRY) >= 0;
  }

  /** Whether the API server has refused a status because of this field. That is remembered. */
  boolean explains(Exception error, Instant now) {
    boolean unknownField =
        Stream.<Throwable>iterate(error, Objects::nonNull, Throwable::getCause)
            .limit(10)
            .map(cause -> String.valueOf(cause.getMessage()))
            .anyMatch(text -> text.contains(pathEnd + ": field not declared in schema"));
    if (unknownField) {
      refused = now;
    }
    return unknownField;
  }
}
