package dev.mainstay.operator.vrrp.rollout;

import dev.mainstay.operator.protocol.config.ConfigHash;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Decides when to notify a node's kubelet again that keepalived's configuration has changed.
 *
 * <p>After a configuration is written, the operator touches the pod, and the kubelet then reads the
 * pod's ConfigMap. A kubelet that had lost its API server may learn of the pod before it learns of
 * the ConfigMap. It then finds the old text, and looks again only after a minute or more.
 */
public final class Reminders {
  /** A working kubelet needs a second or two, so it gets no reminder. */
  static final Duration SHORTEST = Duration.ofSeconds(3);

  /** The kubelet checks the ConfigMap by itself at this interval. */
  static final Duration LONGEST = Duration.ofMinutes(1);

  /**
   * The pause is the time for which the node has been late, divided by this number. A node without
   * an API server stays Ready for 50 s at most, and is not counted as late while it is not Ready.
   * So a kubelet whose API server is back never waits for longer than 5 s.
   */
  private static final int PART = 10;

  private record Late(String wanted, long since, long reminded) {}

  private final LongSupplier nanos;
  private Map<String, Late> known = Map.of();

  /** {@code nanos}: monotonic nanoseconds. */
  public Reminders(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /**
   * Nodes that run another configuration than they should, with the hash of the right one; empty
   * text for a node that should run none.
   *
   * @param written keepalived.conf by node
   * @param running hash by node that is up and reports
   */
  public static Map<String, String> late(Map<String, String> written, Map<String, String> running) {
    Map<String, String> late = new TreeMap<>();
    running.forEach(
        (node, hash) -> {
          String text = written.get(node);
          String wanted = text == null ? "" : ConfigHash.of(text);
          if (!wanted.equals(hash)) {
            late.put(node, wanted);
          }
        });
    return late;
  }

  /**
   * Nodes that need a reminder now. The first call names none, because the pod was touched when the
   * configuration was written.
   *
   * @param late result of {@link #late}
   */
  public Set<String> due(Map<String, String> late) {
    long now = nanos.getAsLong();
    Map<String, Late> after = new HashMap<>();
    Set<String> due = new TreeSet<>();
    late.forEach(
        (node, wanted) -> {
          Late before = known.get(node);
          if (before == null || !before.wanted().equals(wanted)) {
            after.put(node, new Late(wanted, now, now));
          } else if (now - before.reminded() < pause(now - before.since())) {
            after.put(node, before);
          } else {
            after.put(node, new Late(wanted, before.since(), now));
            due.add(node);
          }
        });
    known = after;
    return due;
  }

  private static long pause(long lateFor) {
    return Math.clamp(lateFor / PART, SHORTEST.toNanos(), LONGEST.toNanos());
  }
}
