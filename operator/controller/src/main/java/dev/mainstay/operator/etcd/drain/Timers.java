package dev.mainstay.operator.etcd.drain;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells since when something has been so, during one decision. A timer that a decision does not ask
 * for ends. A new leader begins without timers, which only makes it wait longer.
 */
public final class Timers {
  /** What has happened to a node. */
  public enum Kind {
    DRAINING,
    GRANTED,
    UNSAFE,
    LEADER_ASKED,
    EMPTIED,
    RELEASED,
    REBOOTED,
    REPAIRED,
    NOT_NEEDED
  }

  public record Key(Kind kind, String node) {}

  private final Map<Key, Long> before;
  private final Map<Key, Long> running = new HashMap<>();
  private final long now;

  Timers(Map<Key, Long> before, long now) {
    this.before = before;
    this.now = now;
  }

  /** Starts or continues a timer, and returns its start on the monotonic counter. */
  long run(Kind kind, String node) {
    return running.computeIfAbsent(new Key(kind, node), key -> before.getOrDefault(key, now));
  }

  boolean ran(Kind kind, String node) {
    return before.containsKey(new Key(kind, node));
  }

  boolean lasted(Kind kind, String node, Duration time) {
    return now - run(kind, node) >= time.toNanos();
  }

  /** True the first time, and then once in each interval. */
  boolean due(Kind kind, String node, Duration interval) {
    boolean due = !ran(kind, node) || lasted(kind, node, interval);
    if (due) {
      running.put(new Key(kind, node), now);
    }
    return due;
  }

  Map<Key, Long> running() {
    return Map.copyOf(running);
  }
}
