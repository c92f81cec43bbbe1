package dev.mainstay.operator.agent.addresses;

import dev.mainstay.operator.agent.kernel.Arp;
import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.agent.node.ProblemLog;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Probes some addresses by ARP or neighbour discovery round after round, and remembers who answers.
 * It never waits: one round sends the probes, and the next one reads the replies.
 */
final class RepeatedProbes {
  /** ARP inspection shuts a switch port down at about 15 packets a second. */
  private static final int AT_ONCE = 3;

  private static final int PAUSE_MILLIS = 900;

  /** Two probes may get lost, and the reply to the last one may be on its way. */
  private static final int SILENT_PROBES = 3;

  private final Arp arp;
  private final ProblemLog problems;
  private final Map<IpAddress, Probed> probed = new HashMap<>();
  private long nextTurn;

  private static final class Probed {
    long sent = Long.MIN_VALUE;
    long firstUnanswered;
    int unanswered;

    /** By hardware address, the probes that were sent since its last reply. */
    final Map<String, Integer> machines = new HashMap<>();
  }

  /** {@code arp}: nobody else may read its replies. */
  RepeatedProbes(Arp arp, Consumer<String> log) {
    this.arp = arp;
    this.problems = new ProblemLog(log);
  }

  /** {@code targets}: each address with the interface on which to ask; others are forgotten. */
  void next(Map<IpAddress, Link> targets, long millis) {
    probed.keySet().retainAll(targets.keySet());
    if (targets.isEmpty()) {
      return;
    }
    // Before new targets are added, because the socket's buffer may have old frames.
    for (Arp.Reply reply : arp.replies()) {
      Probed one = probed.get(reply.address());
      if (one != null) {
        one.unanswered = 0;
        one.machines.put(reply.from(), 0);
      }
    }
    if (millis >= nextTurn) {
      nextTurn = millis + PAUSE_MILLIS;
      targets.entrySet().stream()
          .sorted(Comparator.comparingLong(target -> of(target.getKey()).sent))
          .limit(AT_ONCE)
          .toList()
          .forEach(target -> send(target.getKey(), target.getValue(), millis));
    }
  }

  private void send(IpAddress address, Link link, long millis) {
    try {
      arp.probe(link.name(), String.valueOf(link.mac()), address);
    } catch (IOException e) {
      probed.remove(address);
      problems.report("cannot ask who has %s: %s".formatted(address, e.getMessage()));
      return;
    }
    Probed one = probed.computeIfAbsent(address, _ -> new Probed());
    one.sent = millis;
    if (one.unanswered++ == 0) {
      one.firstUnanswered = millis;
    }
    one.machines.replaceAll((_, missed) -> missed + 1);
    one.machines.values().removeIf(missed -> missed > SILENT_PROBES);
  }

  private Probed of(IpAddress address) {
    return probed.getOrDefault(address, new Probed());
  }

  /** Whether several probes over at least this time have got no reply. */
  boolean isSilentFor(IpAddress address, int millis) {
    Probed one = of(address);
    return one.unanswered > SILENT_PROBES && one.sent - one.firstUnanswered >= millis;
  }

  /** The hardware addresses of the machines that have answered one of the last probes. */
  Set<String> answering(IpAddress address) {
    return of(address).machines.keySet();
  }
}
