package dev.mainstay.operator.kube;

import dev.mainstay.operator.status.Reason;
import io.fabric8.kubernetes.api.model.HasMetadata;

/**
 * Writes Kubernetes Events about an object. It never throws, because a lost Event must not stop
 * anything.
 */
public interface EventRecorder {
  /** Records that something happened as it should. */
  void normal(HasMetadata on, Reason reason, String message);

  /** Records something that a human should look at. */
  void warning(HasMetadata on, Reason reason, String message);

  default void record(boolean good, HasMetadata on, Reason reason, String message) {
    if (good) {
      normal(on, reason, message);
    } else {
      warning(on, reason, message);
    }
  }
}
