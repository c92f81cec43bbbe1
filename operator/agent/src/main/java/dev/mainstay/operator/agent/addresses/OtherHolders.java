package dev.mainstay.operator.agent.addresses;

import dev.mainstay.operator.agent.addresses.HolderEvidence.Verdict;
import dev.mainstay.operator.agent.kernel.Arp;
import dev.mainstay.operator.agent.node.AgentContext;
import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.agent.node.ProblemLog;
import dev.mainstay.operator.agent.node.Time;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects {@link HolderEvidence} by ARP or neighbour discovery, for as long as a rule asks for it.
 * It never waits: one look sends the probes, and the next one reads the answers.
 */
public final class OtherHolders {
  private static final int PAUSE_MILLIS = 200;

  /** After these, all addresses together get three probes a second, because of ARP inspection. */
  private static final int FIRST_PROBES = 3;

  private static final int SPACING_MILLIS = 330;

  /** When one address gets a holder, the others usually get one too. */
  private static final int HURRY_MILLIS = 1000;

  /** The socket's buffer holds some 250 frames, and also gets the new holder's announcements. */
  private static final int AT_ONCE = 64;

  private final Arp arp;
  private final Time time;
  private final ProblemLog problems;
  private final Map<Vip, HolderEvidence> evidence = new HashMap<>();
  private final Map<Vip, Presence> presences = new HashMap<>();
  private final Set<Vip> asked = new HashSet<>();
  private long hurriesUntil;
  private long nextTurn;

  /** How this node has an address. Evidence from before a change does not count. */
  private record Presence(boolean has, boolean lends) {}

  /** {@code arp}: nobody else may read its replies. */
  public OtherHolders(AgentContext host, Arp arp) {
    this.arp = arp;
    this.time = host.time();
    this.problems = new ProblemLog(host::log);
  }

  public boolean isProbing() {
    return !evidence.isEmpty();
  }

  /** Begins a look. */
  public void collect(NodeSnapshot snapshot) {
    asked.clear();
    List<Arp.Reply> replies = isProbing() ? arp.replies() : List.of();
    try {
      // Linux answers on each of its interfaces in the same network.
      Set<String> own = replies.isEmpty() ? Set.of() : arp.ownHardwareAddresses();
      for (Arp.Reply reply : replies) {
        if (!own.contains(reply.from())) {
          evidence.replaceAll((vip, before) -> after(reply, vip, before, snapshot));
        }
      }
    } catch (IOException e) {
      complain(e);
    }
  }

  private HolderEvidence after(
      Arp.Reply reply, Vip vip, HolderEvidence before, NodeSnapshot snapshot) {
    if (!reply.address().equals(vip.address()) || !reply.to().equals(mac(snapshot, vip))) {
      return before;
    }
    if (!before.isAnswered()) {
      hurriesUntil = time.millis() + HURRY_MILLIS;
    }
    return before.afterAnswer(snapshot.has(vip) && reply.to().compareTo(reply.from()) < 0);
  }

  /** Also makes {@link #probe} ask for the address. */
  public Verdict verdict(NodeSnapshot snapshot, Vip vip) {
    asked.add(vip);
    var presence = new Presence(snapshot.has(vip), snapshot.lends(vip));
    if (!presence.equals(presences.put(vip, presence))) {
      evidence.remove(vip);
    }
    return of(vip).verdict(time.millis());
  }

  /** Ends a look. */
  public void probe(NodeSnapshot snapshot) {
    evidence.keySet().retainAll(asked);
    presences.keySet().retainAll(asked);
    if (!isProbing() && !asked.isEmpty()) {
      var _ = arp.replies(); // the buffer is full of old frames
    }
    asked.stream()
        .sorted(Comparator.comparingLong(vip -> of(vip).sent()))
        .limit(AT_ONCE)
        .toList()
        .forEach(vip -> probeIfDue(vip, mac(snapshot, vip)));
  }

  private void probeIfDue(Vip vip, String mac) {
    long now = time.millis();
    HolderEvidence before = of(vip);
    boolean hasTurn = before.probes() < FIRST_PROBES || now < hurriesUntil || now >= nextTurn;
    if (mac.isEmpty() || !hasTurn || now - before.sent() < PAUSE_MILLIS) {
      return;
    }
    try {
      arp.probe(vip.nic(), mac, vip.address());
      evidence.put(vip, before.afterProbe(now));
      nextTurn = now + SPACING_MILLIS;
    } catch (IOException e) {
      evidence.remove(vip);
      complain(e);
    }
  }

  private HolderEvidence of(Vip vip) {
    return evidence.getOrDefault(vip, HolderEvidence.NONE);
  }

  private static String mac(NodeSnapshot snapshot, Vip vip) {
    return snapshot.link(vip).map(Link::mac).orElse("");
  }

  private void complain(IOException e) {
    problems.report("cannot ask whether another node has taken over: " + e.getMessage());
  }
}
