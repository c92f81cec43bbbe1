package dev.mainstay.operator.runtime;

import dev.mainstay.operator.status.EndpointReason;
import java.util.function.Function;

/**
 * One way to a reason of {@code Stalled}, and out of it.
 *
 * @param advice words of the message that say what to do
 * @param make makes the mistake, and returns how the user follows the advice
 */
record Mistake(EndpointReason reason, String advice, Function<User, Runnable> make) {
  /** A mistake in the spec. */
  static Mistake ofSpec(EndpointReason reason, String wrong, String advice, String right) {
    return new Mistake(
        reason,
        advice,
        user -> {
          user.edit(wrong);
          return () -> user.edit(right);
        });
  }
}
