package dev.mainstay.operator.agent.handover;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.ActionExecutor;
import dev.mainstay.operator.agent.addresses.HolderCheck;
import dev.mainstay.operator.agent.addresses.HolderSearch.Neighbours;
import dev.mainstay.operator.agent.addresses.VrrpListener;
import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.RunFolder;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Watches the virtual IPs while another program has them, and tells keepalived's entrypoint when
 * keepalived may start.
 */
public final class HandoverToKeepalived {
  private static final int LISTENING_MILLIS = 1000;

  /**
   * The node with the highest priority answers until keepalived has started. If another one won
   * that election, the clients would move twice.
   */
  private static final int HEAD_START_MILLIS = 400;

  private final EndpointAgentContext machine;
  private final RunFolder files;
  private final HolderCheck holders;
  private final ActionExecutor executor;
  private AgentConfig awaited = AgentConfig.NONE;
  private @Nullable VrrpListener listener;
  private long listened;

  public HandoverToKeepalived(EndpointAgentContext machine) {
    this.machine = machine;
    this.files = machine.files();
    this.holders = new HolderCheck(machine, () -> {});
    this.executor = new ActionExecutor(machine);
  }

  /** Takes one look. Returns false if keepalived waits for nothing. */
  public boolean observe() {
    AgentConfig active = files.active();
    if (!active.awaits() || !files.waiting() || files.isFree()) {
      end();
      return false;
    }
    if (!active.equals(awaited)) {
      end();
      awaited = active;
      listener = new VrrpListener(machine, active.all().vrrp());
    }
    // Listening starts a process. So while the other program is there, once a second is enough.
    boolean managed = managed(active);
    if (!managed || machine.time().millis() - listened >= LISTENING_MILLIS) {
      listened = machine.time().millis();
      if (listener != null && listener.heard()) {
        start("another node is already sending VRRP advertisements");
        return false;
      }
    }
    if (managed || answersArp(active) || answersArp(active)) {
      return true;
    }
    List<Action> bridge = AddressBridge.untilKeepalivedStarts(active);
    if (bridge.isEmpty()) {
      machine.time().sleep(HEAD_START_MILLIS);
      if (answersArp(active)) {
        return true;
      }
    }
    executor.carryOut(bridge);
    start("no node holds the virtual IP any more");
    return false;
  }

  /** Whether this node has an address, or the other program runs on any node. */
  private boolean managed(AgentConfig active) {
    int port = active.all().awaitedPort().orElse(0);
    return active.all().vrrp().stream().anyMatch(holders::has)
        || (port > 0
            && active.all().vrrp().stream()
                .flatMap(HandoverToKeepalived::nodes)
                .distinct()
                .anyMatch(host -> machine.node().listens(host, port)));
  }

  /**
   * Asked twice, because a packet may get lost. A network on which nobody answers counts only if no
   * other one works, or its fault would keep the other addresses from starting.
   */
  private boolean answersArp(AgentConfig active) {
    boolean free = false;
    for (Vrrp vrrp : active.all().vrrp()) {
      Neighbours answers = holders.neighbours(vrrp);
      if (!answers.owners().isEmpty()) {
        return true;
      }
      free |= !answers.taken(vrrp);
    }
    return !free;
  }

  private static Stream<IpAddress> nodes(Vrrp vrrp) {
    return Stream.concat(Stream.of(vrrp.source()), vrrp.peers().stream());
  }

  private void start(String reason) {
    machine.log(reason + ": keepalived may start");
    try {
      files.free();
    } catch (IOException e) {
      machine.log("cannot signal keepalived to start: " + e.getMessage());
    }
    end();
  }

  private void end() {
    if (listener != null) {
      listener.close();
      listener = null;
    }
    awaited = AgentConfig.NONE;
  }
}
