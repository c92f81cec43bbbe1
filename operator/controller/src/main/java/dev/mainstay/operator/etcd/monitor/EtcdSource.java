package dev.mainstay.operator.etcd.monitor;

import dev.mainstay.operator.etcd.observe.EtcdObservation;
import dev.mainstay.operator.etcd.report.StatusFactory;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Gives the reconciler the observations of each resource. No method blocks or sends a request to
 * etcd.
 */
public interface EtcdSource {
  /** The latest round for a resource; empty before the first. */
  Optional<EtcdObservation> latest(String topology);

  /** The older resource that watches the same servers, if there is one. */
  Optional<String> duplicateOf(String topology);

  /** The factory for statuses of a resource. It exists also for a resource that is not watched. */
  StatusFactory factory(String topology);

  /** Calls {@code listener} after every round of every prober. Run the result to unsubscribe. */
  Runnable listen(Consumer<EtcdObservation> listener);
}
