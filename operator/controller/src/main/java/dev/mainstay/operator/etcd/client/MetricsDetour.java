package dev.mainstay.operator.etcd.client;

import java.util.Optional;

/** The way to the metrics of a member whose client port has none, as on k3s and RKE2. */
@FunctionalInterface
public interface MetricsDetour {
  /** Only the client port is asked. */
  MetricsDetour NONE =
      (member, host, node) -> {
        throw new EtcdCallException(Failure.UNREACHABLE, "no fallback port is configured", null);
      };

  /**
   * Reads the page of one member within a few seconds.
   *
   * @param host where the member answers, without brackets
   * @param node address of the selected node that runs it; empty if there is none
   * @throws EtcdCallException if there is no page of this member
   */
  MemberMetrics read(long member, String host, Optional<String> node) throws EtcdCallException;
}
