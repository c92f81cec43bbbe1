package dev.mainstay.operator.agent.wakeup;

import dev.mainstay.operator.agent.kernel.Tcp;
import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.HeldAddresses;
import dev.mainstay.operator.agent.node.ProblemLog;
import dev.mainstay.operator.agent.node.VrrpState;
import dev.mainstay.operator.agent.wakeup.WakeUpSchedule.Burst;
import dev.mainstay.operator.protocol.config.NodeConfig.Peers;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Makes the clients of a former holder reconnect.
 *
 * <p>A client that only waits for events never learns that the other end of its connection is gone.
 * So the new holder sends it a segment with wrong numbers. The client answers with the right ones,
 * and the new holder's kernel, which has no such connection, resets it. A connection that works
 * only sends one ACK more. Nothing waits for this work, least of all the address.
 */
public final class WakeUp {
  private final EndpointAgentContext machine;
  private final Tcp tcp;
  private final HeldAddresses held;
  private final OwnClients own;
  private final PeerPages pages;
  private final Runnable moreWork;
  private final WakeUpPlan plan;
  private final Set<Peer> fetching = ConcurrentHashMap.newKeySet();
  private final AtomicLong segments = new AtomicLong();
  private final AtomicLong errors = new AtomicLong();
  private final ProblemLog problems;

  /** Another node's address, and this node's in the same network. */
  private record Peer(IpAddress address, IpAddress source) {}

  /** {@code moreWork}: called when {@link #step} should run soon. It must return at once. */
  public WakeUp(
      EndpointAgentContext machine,
      Tcp tcp,
      HeldAddresses held,
      OwnClients own,
      PeerPages pages,
      Runnable moreWork) {
    this.machine = machine;
    this.problems = new ProblemLog(machine.log());
    this.tcp = tcp;
    this.held = held;
    this.own = own;
    this.pages = pages;
    this.moreWork = moreWork;
    this.plan = new WakeUpPlan(machine.slot().redirectTarget());
    held.onChange(moreWork);
  }

  /**
   * Fetches the lists that are due. Called once a second.
   *
   * @param threads a dead node must delay neither the caller nor the lists of the others
   */
  public void fetch(List<String> digests, Executor threads) {
    AgentConfig config = machine.files().active();
    Map<Peer, List<IpAddress>> shared = new HashMap<>();
    for (Peers instance : config.wakeUps()) {
      for (IpAddress peer : instance.others()) {
        shared
            .computeIfAbsent(new Peer(peer, instance.source()), p -> new ArrayList<>())
            .add(instance.address());
      }
    }
    long now = machine.time().millis();
    plan.retain(shared.keySet().stream().map(Peer::address).collect(Collectors.toSet()), now);
    shared.forEach(
        (peer, addresses) -> {
          if (!fetching.contains(peer) && plan.ask(peer.address, addresses, now)) {
            threads.execute(() -> fetch(peer, addresses, digests, config.ports().client()));
          }
        });
  }

  private void fetch(Peer peer, List<IpAddress> addresses, List<String> digests, int port) {
    if (!fetching.add(peer)) {
      return;
    }
    try {
      for (ClientList list :
          pages
              .fetch(peer.source, peer.address, digests)
              .flatMap(ClientList::parse)
              .orElse(List.of())) {
        if (addresses.contains(list.address())
            && plan.received(peer.address, list, port, machine.time().millis())) {
          moreWork.run();
        }
      }
    } finally {
      fetching.remove(peer);
    }
  }

  /** Does what is due. Returns the milliseconds until it should run again. For one thread. */
  public long step() {
    AgentConfig config = machine.files().active();
    Set<IpAddress> moving =
        config.wakeUps().stream()
            .map(Peers::address)
            .filter(held.get()::contains)
            .collect(Collectors.toSet());
    var stale = new StaleSockets(machine);
    for (IpAddress lost : plan.hold(moving, config.ports().client(), machine.time().millis())) {
      // A node that has left the endpoint no longer knows the ports.
      if (config.ports().client() > 0) {
        stale.closeLocalClients(lost, config.ports());
      }
    }
    for (IpAddress address : plan.takenOver(machine.time().millis())) {
      own.remember(address);
      stale.closeServers(address, config.ports());
    }
    plan.next(machine.time().millis())
        .filter(burst -> isMeantToHold(burst.address()))
        .ifPresent(this::send);
    var due = plan.due();
    return due.isEmpty() ? Long.MAX_VALUE : due.getAsLong() - machine.time().millis();
  }

  /**
   * Somebody may have added the address to a backup by hand. Packets from there would draw the
   * clients away from the holder. The agent itself lends an address on lo.
   */
  private boolean isMeantToHold(IpAddress address) {
    VrrpState state = machine.files().states().get(address);
    return !machine.files().active().isKeepalived()
        || (state != null && state.holds())
        || machine.node().links().stream().anyMatch(link -> link.loopback() && link.has(address));
  }

  /**
   * A raw socket gets a copy of all TCP that arrives for its address, so it is open only for one
   * burst.
   */
  private void send(Burst burst) {
    Clients clients = burst.clients();
    var accepted = new Clients.Builder();
    Optional<IOException> failure = Optional.empty();
    try (Tcp.Sender sender = tcp.sender(burst.address())) {
      for (int i = 0; i < clients.size(); i++) {
        try {
          sender.send(burst.segment(), clients.serverPort(i), clients.client(i));
          accepted.add(clients.client(i), clients.serverPort(i));
        } catch (IOException e) {
          failure = Optional.of(e);
        }
      }
    } catch (IOException e) {
      failure = Optional.of(e);
    }
    Clients sent = accepted.build();
    segments.addAndGet(sent.size());
    errors.addAndGet(clients.size() - sent.size());
    plan.sent(burst.address(), sent, machine.time().millis());
    failure.ifPresent(e -> complain(burst.address(), e));
  }

  private void complain(IpAddress address, IOException e) {
    problems.report(
        ("cannot reset a stale connection to %s (%s). This node's firewall must allow outgoing"
                + " packets in the conntrack state INVALID")
            .formatted(address, e.getMessage()));
  }

  /** By virtual IP, how many clients this node woke when it got the address the last time. */
  public Map<IpAddress, Integer> woken() {
    return plan.woken();
  }

  /** Segments that were sent. */
  public long segments() {
    return segments.get();
  }

  /** Segments that the kernel refused. */
  public long errors() {
    return errors.get();
  }
}
