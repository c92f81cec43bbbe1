package dev.mainstay.operator.etcd.step;

import dev.mainstay.api.v1alpha1.Warning;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The plan of one feature for one reconcile.
 *
 * @param status the feature's part of the status; null while it is turned off
 * @param warnings each is also an Event, and follows the message of Ready
 * @param mustWrite whether also an unchanged status has to be written. That write fails if the
 *     resource has changed, so {@code act} never runs on an outdated permit
 * @param again when to plan again; null if that need not be soon
 * @param act runs only when the resource has this status
 */
public record FeaturePlan<S>(
    @Nullable S status,
    List<Warning> warnings,
    boolean mustWrite,
    @Nullable Duration again,
    Runnable act) {
  /** The usual value of {@code again}. */
  public static final Duration SOON = Duration.ofSeconds(1);

  public static <S> FeaturePlan<S> of(@Nullable S status, @Nullable Duration again, Runnable act) {
    return new FeaturePlan<>(status, List.of(), false, again, act);
  }

  public static <S> FeaturePlan<S> only(@Nullable S status) {
    return of(status, null, () -> {});
  }

  public static FeaturePlan<Void> warning(@Nullable Warning warning) {
    return new FeaturePlan<>(null, Stream.ofNullable(warning).toList(), false, null, () -> {});
  }
}
