package dev.mainstay.operator.endpoint.facts;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.vrrp.dataplane.Workload;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.Reminders;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Data about one endpoint that is kept between its reconciles, until the endpoint is deleted. It is
 * empty after a restart and for a new leader. An endpoint has one reconcile at a time, so this
 * needs no locks.
 */
public final class Memory {
  /** States of the endpoint whose duration is measured. */
  public enum Span {
    /** It is not certain that exactly one node holds each virtual IP. */
    HOLDER_IN_DOUBT,
    /** A virtual IP answers on its own holder only. */
    ONE_SIDED,
    /** The endpoint is being removed. */
    REMOVAL
  }

  /** Identifies a component's pod on a node. A replacement pod has the same identity. */
  public record NodePod(String node, Component component) {}

  /** A Warning Event that was written. */
  public record Warning(String reason, Instant at) {}

  public final String uid;
  public final Reminders reminders;
  public final Stopwatch<Span> spans;

  /** Pods that are missing, not ready or not proven. */
  public final Stopwatch<NodePod> out;

  /** Pods that are ready. The key is a text that changes each time a pod becomes ready. */
  public final Stopwatch<String> ready;

  /** Nodes that have left, according to the API server. */
  public final Stopwatch<String> leaving;

  /** Leases whose node cannot serve their addresses. The key names the Lease and the node. */
  public final Stopwatch<String> stranded;

  /** Nodes whose configuration is gone, and that still have their pods. */
  public final Stopwatch<String> ending;

  /** Names of kube-vip pods that were seen while their network was down. */
  public final Set<String> offline = new HashSet<>();

  /** Selected nodes without an IPv4 address that the log has named. */
  public final Set<String> withoutIpv4 = new HashSet<>();

  /** Virtual IPs that no node has or could take. */
  public final Stopwatch<IpAddress> idle;

  /** Nodes that stopped announcing an address. Used only with BGP. */
  public final Withdrawals withdrawals = new Withdrawals();

  /** When the operator last replaced the keepalived pod of each node. */
  public final Map<String, Instant> replacedAt = new HashMap<>();

  /** When the addresses were last about to pass to another provider; null if they never were. */
  public @Nullable Instant providerChanged;

  /** By uid of a DaemonSet, its newest generation that is as we want it. */
  public final Map<String, Long> appliedGenerations = new HashMap<>();

  /** Last status whose changes were reported as Events; null before the first one. */
  public @Nullable ControlPlaneEndpointStatus told;

  /** The last warning of an expiry; null while no certificate has to be renewed. */
  public @Nullable Warning certificateWarning;

  /** Node that held the virtual IPs when the removal stopped it; null before that. */
  public @Nullable String lastHolder;

  /** Virtual IPs that the removal has left there. */
  public Set<IpAddress> kept = Set.of();

  private @Nullable Made made;

  /** Workloads, and what they were made from. */
  private record Made(Object from, Map<Component, Workload> workloads) {}

  /** {@code nanos}: monotonic nanoseconds. */
  public Memory(String uid, LongSupplier nanos) {
    this.uid = uid;
    this.reminders = new Reminders(nanos);
    this.spans = new Stopwatch<>(nanos);
    this.out = new Stopwatch<>(nanos);
    this.ready = new Stopwatch<>(nanos);
    this.leaving = new Stopwatch<>(nanos);
    this.stranded = new Stopwatch<>(nanos);
    this.idle = new Stopwatch<>(nanos);
    this.ending = new Stopwatch<>(nanos);
  }

  /**
   * The workloads. They are made again only if something has changed, because that takes half of
   * the CPU time of a reconcile.
   *
   * @param from everything that they are made from
   */
  public Map<Component, Workload> workloads(Object from, Supplier<Map<Component, Workload>> make) {
    Made last = made;
    if (last == null || !last.from().equals(from)) {
      last = new Made(from, make.get());
      made = last;
    }
    return last.workloads();
  }
}
