package dev.mainstay.e2e.bench.system;

import dev.mainstay.e2e.bench.fault.Fault;
import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.PartialFault;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A measured system in a cluster. */
public interface Installation {
  /** Installs the system and returns when all of its parts work. */
  void install();

  /**
   * Like {@link #install}, and also leads the Service {@code kubernetes} to the address if the
   * system can do that. {@link #remove} does not undo it.
   */
  default void installForPods() {
    install();
  }

  /** Like {@link #install}, and also guards drains if the system can do that. */
  default void installForDrains() {
    install();
  }

  /** After {@link #installForDrains}, waits until the system would let any one node go. */
  default void awaitDrainable() {}

  /** Gives a new machine what the system needs there, before the machine joins. */
  default void installOn(LabNode machine) {}

  /** Whether the node has the address or would take it. */
  default boolean standsBy(LabNode node) {
    throw new UnsupportedOperationException("this system is not measured with new nodes");
  }

  /** Removes the system completely, so that the next one has the whole machine. */
  void remove();

  /** Waits until all nodes, all API servers and all parts of the system work again. */
  void awaitWhole(Duration limit);

  /** The node that holds the address, as reported by the node's kernel or by the resource. */
  LabNode holder();

  /** Returns the node for this fault. May move the address first. */
  default LabNode victim(PartialFault fault, KubeadmCluster cluster) {
    return fault == PartialFault.DEAF_STANDBY ? cluster.others(holder()).getFirst() : holder();
  }

  /** Makes the system trust a node again after the repair of a {@link PartialFault}. */
  default void endDemotions() {}

  /**
   * Turns on what the system has against a slow leader of etcd, and lets it forget earlier ones.
   */
  default void prepareSlowLeader() {}

  /** Address that clients use. */
  String address();

  /** In a dual-stack cluster, the IPv6 address beside {@link #address}. */
  default Optional<String> secondAddress() {
    return Optional.empty();
  }

  /** Port that clients use. */
  int port();

  /** A run is over when no attempt has failed for this long. */
  Duration quiet();

  /** For this long {@link #awaitWhole} may still see the state before a fault. */
  default Duration statusAge() {
    return Duration.ofSeconds(5);
  }

  /** The faults for this scenario. If there are several, the runs alternate between them. */
  List<Fault> faults(Scenario scenario);

  /** Number of failovers that the system has reported; 0 if it does not report them. */
  default long failovers() {
    return 0;
  }

  /**
   * Returns the outage that the system itself reports.
   *
   * @param known {@link #failovers} before the fault
   * @param limit how long to wait for the report; zero if none is expected
   * @return milliseconds, or null without a report
   */
  default @Nullable Long reportedMillis(long known, Instant struck, Duration limit) {
    return null;
  }
}
