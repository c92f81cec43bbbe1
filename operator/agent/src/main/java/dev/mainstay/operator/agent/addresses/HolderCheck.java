package dev.mainstay.operator.agent.addresses;

import dev.mainstay.operator.agent.addresses.HolderSearch.Neighbours;
import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.HostSystem;
import dev.mainstay.operator.agent.node.HttpResponses;
import dev.mainstay.operator.agent.node.Time;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Asks the network who has a virtual IP, before keepalived starts with it. A node that cannot hear
 * the holder would become a second one.
 */
public final class HolderCheck {
  private static final Duration PATIENCE = Duration.ofSeconds(1);
  private static final int PAUSE_MILLIS = 200;

  private final EndpointAgentContext machine;
  private final HostSystem node;
  private final Time time;
  private final Runnable meanwhile;

  /** {@code meanwhile}: done again and again while this waits for an answer. */
  public HolderCheck(EndpointAgentContext machine, Runnable meanwhile) {
    this.machine = machine;
    this.node = machine.node();
    this.time = machine.time();
    this.meanwhile = meanwhile;
  }

  /**
   * A node that cannot hear the holder would take the virtual IP as a second one. So if another
   * node answers on the address, its VRRP has to arrive here, too. Returns the reason if it does
   * not.
   *
   * <p>Several addresses share the time of waiting for a holder, which has {@code begun} with the
   * first one. So a network on which nobody answers delays no other.
   */
  public Optional<String> unheard(Vrrp vrrp, long begun) {
    if (vrrp.peers().isEmpty() || !isConnected(vrrp)) {
      return Optional.empty();
    }
    try (var listener = new VrrpListener(machine, List.of(vrrp))) {
      if (!listener.works()) {
        machine.log(
            "cannot listen for VRRP on this node, so keepalived starts without checking for"
                + " another holder");
        return Optional.empty();
      }
      Optional<String> holder = holder(vrrp, begun);
      if (holder.isEmpty()) {
        return Optional.empty();
      }
      long end = time.millis() + HolderSearch.listeningMillis(vrrp);
      while (!listener.heard()) {
        if (time.millis() >= end) {
          return Optional.of(HolderSearch.unheard(vrrp, HttpResponses.name(holder.get())));
        }
        pause();
      }
      return Optional.empty();
    }
  }

  /** The answer of another node that has the address; empty if none appears in time. */
  private Optional<String> holder(Vrrp vrrp, long begun) {
    int port = machine.slot().answerPort();
    long end = begun + HolderSearch.patienceMillis(vrrp);
    while (true) {
      // With the address on this node, the kernel would send the question to this node itself.
      String answer = has(vrrp) ? "" : node.ask(vrrp.address(), port, "/whoami", PATIENCE);
      if (!answer.isEmpty()) {
        return Optional.of(answer);
      }
      if (time.millis() >= end) {
        return Optional.empty();
      }
      pause();
    }
  }

  /**
   * Without its network, keepalived does not take the address. The holder may still answer through
   * a router, although its VRRP cannot arrive.
   */
  private boolean isConnected(Vrrp vrrp) {
    return node.links().stream()
        .anyMatch(link -> link.name().equals(vrrp.nic()) && link.up() && link.has(vrrp.source()));
  }

  private void pause() {
    meanwhile.run();
    time.sleep(PAUSE_MILLIS);
  }

  public boolean has(Vrrp vrrp) {
    return node.links().stream().anyMatch(link -> link.has(vrrp.address()));
  }

  /**
   * For the first node that runs VRRP: why it must not, because a foreign machine has the address.
   */
  public Optional<String> foreign(Vrrp vrrp) {
    return neighbours(vrrp).foreign(vrrp);
  }

  public Neighbours neighbours(Vrrp vrrp) {
    // The virtual IP comes first. So if a peer has answered, its owner had enough time as well.
    List<IpAddress> asked = new ArrayList<>(List.of(vrrp.address()));
    asked.addAll(vrrp.peers());
    Map<IpAddress, List<String>> answers = node.neighbours(vrrp.nic(), vrrp.source(), asked);
    Set<String> peers = new HashSet<>();
    vrrp.peers().forEach(peer -> peers.addAll(answers.getOrDefault(peer, List.of())));
    return new Neighbours(answers.getOrDefault(vrrp.address(), List.of()), peers);
  }
}
