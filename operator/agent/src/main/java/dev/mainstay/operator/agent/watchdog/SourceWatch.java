package dev.mainstay.operator.agent.watchdog;

import dev.mainstay.operator.agent.kernel.Routing;
import dev.mainstay.operator.agent.node.AgentContext;
import dev.mainstay.operator.agent.node.HostSystem;
import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Tells keepalived within milliseconds when the node loses an address from which it speaks VRRP.
 *
 * <p>With the profile Fast, a backup takes over 150 ms after the last advertisement that it heard.
 * An ordinary thread of a saturated node may wait longer for a core. So this one has the real-time
 * priority of keepalived.
 */
public final class SourceWatch {
  private static final String PRIORITY = "10";

  private final AgentContext machine;
  private final HostSystem node;
  private final Consumer<List<Link>> listener;
  private final SourceLoss loss = new SourceLoss();
  private boolean excluded;
  private Set<IpAddress> yielded = Set.of();

  /** {@code listener}: gets each look at the interfaces, after keepalived was told. */
  public SourceWatch(AgentContext machine, Consumer<List<Link>> listener) {
    this.listener = listener;
    this.machine = machine;
    this.node = machine.node();
  }

  /** Also called once a second, because the configuration may have changed. */
  public synchronized void observe(List<Link> links) {
    if (links.isEmpty()) {
      return; // a look that failed says nothing
    }
    loss.next(machine.files().active(), links, machine.time().millis())
        .forEach((address, lost) -> tell(address, lost, links));
    listener.accept(links);
  }

  /** An excluded node must not hold an address either. The same files tell keepalived that. */
  public synchronized void exclude(boolean now) {
    if (now != excluded) {
      excluded = now;
      observe(node.links());
    }
  }

  /** Neither must a node in the networks of these source addresses, where it yields to a peer. */
  public synchronized void yieldIn(Set<IpAddress> sources) {
    yielded = sources;
  }

  private void tell(IpAddress address, boolean lost, List<Link> links) {
    try {
      String unused = unused(address);
      if (machine.files().sourceLost(address, lost || !unused.isEmpty())) {
        String state = lost ? SourceLoss.cause(address, links) : unused.isEmpty() ? "back" : unused;
        machine.log("VRRP source address %s is %s".formatted(address, state));
      }
    } catch (IOException e) {
      machine.log("cannot write keepalived's track file for %s: %s".formatted(address, e));
    }
  }

  private String unused(IpAddress source) {
    if (excluded) {
      return "not used while this node is excluded";
    }
    return yielded.contains(source)
        ? "not used while a node that does not know this one has the virtual IP"
        : "";
  }

  /** Looks whenever an address changes. Returns if the kernel cannot be watched any more. */
  public void run() throws IOException {
    Path thread = Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName();
    // Children of this thread would inherit the priority, so they get an ordinary one.
    var _ = node.run("chrt", "--reset-on-fork", "--rr", "--pid", PRIORITY, thread.toString());
    Routing.watchAddresses(
        () -> {
          observe(node.links());
          // The kernel tells its listeners one after the other, so that look may have come too
          // early.
          machine.time().sleep(2);
          observe(node.links());
        });
  }
}
