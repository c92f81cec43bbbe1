package dev.mainstay.e2e.lab;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Waits with a time limit. It polls, because containers send no events about their processes. */
public final class Waiting {
  private Waiting() {}

  /**
   * Waits until {@code reached} returns true.
   *
   * @throws LabException if that takes longer than {@code limit}
   */
  public static void until(String what, Duration limit, Duration poll, BooleanSupplier reached) {
    long end = System.nanoTime() + limit.toNanos();
    while (!reached.getAsBoolean()) {
      if (System.nanoTime() > end) {
        throw new LabException("waited " + limit.toSeconds() + " s in vain until " + what);
      }
      sleep(poll);
    }
  }

  /**
   * Calls {@code look} until {@code wanted} accepts the result, and returns it. If {@code look}
   * throws a LabException, it is called again, because a service may be down for a while.
   *
   * @throws LabException if that takes longer than {@code limit}; the message contains the last
   *     result and the last failure
   */
  public static <T> T untilSeen(
      String what, Duration limit, Duration poll, Supplier<T> look, Predicate<T> wanted) {
    long end = System.nanoTime() + limit.toNanos();
    @Nullable T last = null;
    @Nullable LabException failure = null;
    while (true) {
      try {
        last = look.get();
        if (wanted.test(last)) {
          return last;
        }
      } catch (LabException e) {
        failure = e;
      }
      if (System.nanoTime() > end) {
        throw new LabException(
            "waited %d s in vain until %s; last seen: %s%s"
                .formatted(
                    limit.toSeconds(),
                    what,
                    last == null ? "nothing" : yaml(last),
                    failure == null ? "" : "\nlast failure: " + failure.getMessage()),
            failure);
      }
      sleep(poll);
    }
  }

  /** Leaves out a resource's managed fields, which would push its status out of a log's excerpt. */
  private static String yaml(Object seen) {
    if (seen instanceof HasMetadata resource) {
      HasMetadata copy = Serialization.clone(resource);
      copy.getMetadata().setManagedFields(null);
      return Serialization.asYaml(copy);
    }
    return Serialization.asYaml(seen);
  }

  /** Sleeps. If the thread is interrupted, it throws a LabException. */
  public static void sleep(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted while waiting", e);
    }
  }
}
