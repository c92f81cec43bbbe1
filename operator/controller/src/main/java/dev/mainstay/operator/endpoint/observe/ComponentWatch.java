package dev.mainstay.operator.endpoint.observe;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.ComponentHealth;
import dev.mainstay.operator.status.ComponentState;
import dev.mainstay.operator.status.ControlPlaneComponent;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Checks scheduler and controller manager on this node, and reads the other replicas' results,
 * because both programs listen only on loopback. One thread refreshes, and any may read.
 */
public final class ComponentWatch {
  public static final String PATH = "/components";
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /** A lost answer or the restart of a replica must not let a drain through. */
  private static final Duration KEPT = Duration.ofSeconds(30);

  private final String self;
  private final Source source;
  private final LongSupplier nanos;
  private final Map<ControlPlaneComponent, Streak> streaks =
      new EnumMap<>(ControlPlaneComponent.class);
  private final Map<String, Heard> heard = new HashMap<>();
  private volatile Page own;
  private volatile ComponentHealth health = ComponentHealth.NONE;

  /** The requests. Each has a time limit. */
  public interface Source {
    /** Whether the component on this node passes its health check. */
    boolean answers(ControlPlaneComponent component);

    /** Empty if the replica there is silent or older. */
    Optional<Page> pageAt(IpAddress node);
  }

  /** What a replica tells of its own node. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Page(String node, Map<ControlPlaneComponent, ComponentState> states) {
    public Page {
      Objects.requireNonNull(node, "node");
      states = Map.copyOf(states);
    }
  }

  private record Streak(boolean answered, long length) {}

  private record Heard(Page page, long at) {}

  /** {@code self}: the name of this node. {@code nanos}: monotonic nanoseconds. */
  public ComponentWatch(String self, Source source, LongSupplier nanos) {
    this.self = self;
    this.source = source;
    this.nanos = nanos;
    own = new Page(self, Map.of());
  }

  public Page page() {
    return own;
  }

  public ComponentHealth health() {
    return health;
  }

  /** Asks what is due on these control-plane nodes, and returns whether the result has changed. */
  public boolean refresh(Map<String, IpAddress> nodes) {
    long now = nanos.getAsLong();
    if (due(self, now)) {
      own = check();
      heard.put(self, new Heard(own, now));
    }
    nodes.forEach(
        (node, address) -> {
          if (due(node, now)) {
            source
                .pageAt(address)
                .filter(page -> page.node().equals(node) && !page.states().isEmpty())
                .ifPresent(page -> heard.put(node, new Heard(page, now)));
          }
        });
    heard.values().removeIf(last -> now - last.at() > KEPT.toNanos());
    Map<String, Map<ControlPlaneComponent, ComponentState>> states = new HashMap<>();
    heard.forEach((node, last) -> states.put(node, last.page().states()));
    Set<String> names = new HashSet<>(nodes.keySet());
    names.add(self);
    ComponentHealth before = health;
    health = new ComponentHealth(states).on(names);
    return !health.equals(before);
  }

  private boolean due(String node, long now) {
    Heard last = heard.get(node);
    return last == null || now - last.at() >= INTERVAL.toNanos();
  }

  private Page check() {
    Map<ControlPlaneComponent, ComponentState> states = new EnumMap<>(ControlPlaneComponent.class);
    for (ControlPlaneComponent component : ControlPlaneComponent.values()) {
      boolean answered = source.answers(component);
      Streak last = streaks.get(component);
      long inARow = last != null && last.answered() == answered ? last.length() + 1 : 1;
      streaks.put(component, new Streak(answered, inARow));
      states.put(
          component,
          own.states().getOrDefault(component, ComponentState.UNKNOWN).after(answered, inARow));
    }
    return new Page(self, states);
  }
}
