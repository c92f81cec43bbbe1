package dev.mainstay.operator.agent.report;

import dev.mainstay.operator.agent.kernel.Arp;
import dev.mainstay.operator.agent.node.ProblemLog;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Finds other machines that answer for a virtual IP of this node. They may report nothing: a node
 * whose processes were killed, or a machine outside the cluster.
 *
 * <p>Only the holder asks. On another node, a reply would change the kernel's own neighbour entry,
 * and could send that node's clients to the wrong machine.
 */
public final class ArpWatch {
  /** Rounds come once a second, and more often while something changes. */
  private static final int PAUSE_MILLIS = 500;

  /** With more addresses, rounds are left out: ARP inspection counts probes and replies too. */
  private static final int PROBES_A_SECOND = 3;

  /** A machine counts from its third reply. In a move, two nodes have the address for less. */
  private static final int LASTING_MILLIS = 1500;

  /** One reply may get lost. */
  private static final int GONE_MILLIS = 2500;

  /** Limits the report if something answers with ever new hardware addresses. */
  private static final int MOST_MACHINES = 8;

  private final Arp arp;
  private final ProblemLog problems;

  /** By virtual IP that this node has and asks for. */
  private final Map<IpAddress, Probe> probes = new HashMap<>();

  /** Interfaces of this node that have replied. Linux does so on each one in the same network. */
  private final Set<String> own = new HashSet<>();

  public ArpWatch(Arp arp, Consumer<String> log) {
    this.arp = arp;
    this.problems = new ProblemLog(log);
  }

  /** The newest probe, and by hardware address the machines that replied to the last ones. */
  private record Probe(String mac, long sent, Map<String, Replies> machines) {}

  /** When the first and the last probe that a machine answered were sent. */
  private record Replies(long first, long last) {}

  /**
   * Takes the replies to the last probes, and sends the next ones.
   *
   * @param millis a clock that never jumps
   * @return see {@link NodeReport#alsoAnswering}
   */
  public Map<IpAddress, List<String>> next(NodeReport report, long millis) {
    List<NodeReport.Vrrp> held =
        report.vrrp().stream().filter(vrrp -> vrrp.present() && !vrrp.routed()).toList();
    probes.keySet().retainAll(held.stream().map(NodeReport.Vrrp::address).toList());
    if (!held.isEmpty()) {
      arp.replies().forEach(this::take);
      int skipped = (held.size() - 1) / PROBES_A_SECOND * 1000;
      held.forEach(vrrp -> ask(vrrp, report.interfaces(), millis, skipped));
    }
    Map<IpAddress, List<String>> found = new HashMap<>();
    probes.forEach((address, probe) -> found.put(address, lasting(probe.machines())));
    return found;
  }

  private void take(Arp.Reply reply) {
    Probe probe = probes.get(reply.address());
    if (probe == null || !reply.to().equals(probe.mac())) {
      return;
    }
    Replies before = probe.machines().get(reply.from());
    if (before != null) {
      probe.machines().put(reply.from(), new Replies(before.first(), probe.sent()));
    } else if (probe.machines().size() < MOST_MACHINES && !isOwn(reply.from())) {
      probe.machines().put(reply.from(), new Replies(probe.sent(), probe.sent()));
    }
  }

  private boolean isOwn(String mac) {
    try {
      if (!own.contains(mac) && arp.ownHardwareAddresses().contains(mac)) {
        own.add(mac);
      }
    } catch (IOException e) {
      complain(e);
    }
    return own.contains(mac);
  }

  private void ask(
      NodeReport.Vrrp vrrp, List<NodeReport.Nic> nics, long millis, int skippedMillis) {
    Probe last = probes.get(vrrp.address());
    if (last != null && millis - last.sent() < PAUSE_MILLIS + skippedMillis) {
      return;
    }
    probes.remove(vrrp.address());
    Map<String, Replies> machines = last == null ? new TreeMap<>() : last.machines();
    machines
        .values()
        .removeIf(replies -> millis - replies.last() >= GONE_MILLIS + 2L * skippedMillis);
    for (NodeReport.Nic nic : nics) {
      String mac = nic.mac();
      if (nic.name().equals(vrrp.iface()) && mac != null) {
        try {
          arp.probe(nic.name(), mac, vrrp.address());
          probes.put(vrrp.address(), new Probe(mac, millis, machines));
        } catch (IOException e) {
          complain(e);
        }
      }
    }
  }

  private static List<String> lasting(Map<String, Replies> machines) {
    return machines.entrySet().stream()
        .filter(m -> m.getValue().last() - m.getValue().first() >= LASTING_MILLIS)
        .map(Map.Entry::getKey)
        .toList();
  }

  private void complain(IOException e) {
    problems.report(
        "this node cannot probe for other holders of its virtual IPs: " + e.getMessage());
  }
}
