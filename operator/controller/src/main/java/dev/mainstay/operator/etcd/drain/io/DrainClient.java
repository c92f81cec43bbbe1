package dev.mainstay.operator.etcd.drain.io;

import dev.mainstay.operator.etcd.client.EtcdCallException;
import dev.mainstay.operator.etcd.safety.Disruptions;
import java.util.Optional;

/** What the drain guard needs of the watched clusters, besides their observations. */
public interface DrainClient {
  /** The oldest watched resource with {@code spec.disruption.guard}. It does not block. */
  Optional<String> guarded();

  /** Asks the member {@code from} to hand its leadership over, and waits a few seconds for that. */
  void moveLeader(String topology, long from, long to) throws EtcdCallException;

  /** The older resource that watches the same servers, if there is one. */
  Optional<String> duplicateOf(String topology);

  Disruptions disruptions(String topology);
}
