package dev.mainstay.operator.agent.node;

import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/**
 * The virtual IPs for which this node answers: those that its kernel has on any interface,
 * whichever program added them. Safe for concurrent use.
 */
public final class HeldAddresses {
  private final EndpointAgentContext machine;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile Set<IpAddress> held = Set.of();

  public HeldAddresses(EndpointAgentContext machine) {
    this.machine = machine;
  }

  public Set<IpAddress> get() {
    return held;
  }

  /** The listener must return at once, because a real-time thread calls it. */
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /** Called with each look at the interfaces. */
  public synchronized void update(List<Link> links) {
    if (among(links).equals(held)) {
      return;
    }
    // The caller's look may be older than the last one of another thread.
    List<Link> now = machine.node().links();
    Set<IpAddress> found = among(now);
    if (!now.isEmpty() && !found.equals(held)) {
      held = found;
      listeners.forEach(Runnable::run);
    }
  }

  private Set<IpAddress> among(List<Link> links) {
    return machine.files().active().vips().stream()
        .map(Vip::address)
        .filter(address -> links.stream().anyMatch(link -> link.has(address)))
        .collect(Collectors.toUnmodifiableSet());
  }
}
