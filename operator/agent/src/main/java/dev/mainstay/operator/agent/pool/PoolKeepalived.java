package dev.mainstay.operator.agent.pool;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.ActionExecutor;
import dev.mainstay.operator.agent.kernel.Arp;
import dev.mainstay.operator.agent.node.Keepalived;
import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.agent.node.RunFolder;
import dev.mainstay.operator.agent.node.VrrpState;
import dev.mainstay.operator.agent.watchdog.AddressGuard;
import dev.mainstay.operator.agent.watchdog.InotifyShortage;
import dev.mainstay.operator.agent.watchdog.KeepalivedWatchdog;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reloads, watches and stops the keepalived of a pool. */
final class PoolKeepalived {
  /** With 64 instances an answer has 60 kB, and takes keepalived 2 ms. */
  private static final int ASK_EVERY_MILLIS = 2900;

  /** keepalived's container needs a moment to start it. */
  private static final int START_MILLIS = 3000;

  private final PoolHost host;
  private final PoolLoader loader;
  private final RunFolder files;
  private final KeepalivedWatchdog watchdog;
  private final AddressGuard guard;
  private final InotifyShortage inotify;
  private boolean current;
  private boolean works;
  private long fineAt;
  private boolean awaitsTurn;
  private boolean probing;
  private boolean holds;
  private long waitingSince;

  /** What keepalived was told last; empty until this agent knows it. */
  private Optional<PoolConfig> running = Optional.empty();

  PoolKeepalived(PoolHost host, PoolLoader loader, Arp arp) {
    this.host = host;
    this.loader = loader;
    this.files = host.files();
    this.watchdog = new KeepalivedWatchdog(host.slot().label(), Lifetimes.FILE, ASK_EVERY_MILLIS);
    this.guard = new AddressGuard(host, arp, watchdog, this::carryOut);
    this.inotify = new InotifyShortage(host);
    this.fineAt = host.time().millis();
  }

  boolean works() {
    return works;
  }

  /** If not, nothing may be released, because keepalived would not notice the end of a release. */
  boolean followsFiles() {
    return inotify.problem().isEmpty();
  }

  /** Whether it runs the newest keepalived.conf, or the node has neither a seat nor an address. */
  boolean isCurrent() {
    return current;
  }

  /** Whether a reload waits for this node's {@link ReloadTurn}, or a probe for its answer. */
  boolean hurries() {
    return awaitsTurn || probing;
  }

  /** Empty text if there is none. */
  String problem() {
    return host.time().millis() - fineAt < START_MILLIS || watchdog.fault().isEmpty()
        ? inotify.problem()
        : watchdog.fault() + ": read the log of the container keepalived";
  }

  /**
   * Does the work of one round.
   *
   * @param seated whether the node has a seat
   * @param held the addresses of the pool that the kernel has
   * @param enabled those that keepalived may have
   */
  void next(boolean seated, Set<IpAddress> held, Set<IpAddress> enabled, List<Link> links) {
    long now = host.time().millis();
    Keepalived keepalived = files.keepalived(host.node());
    holds = !held.isEmpty();
    boolean needed = seated || holds;
    if (needed) {
      guard.look(
          new NodeSnapshot(
              now, files.active(), false, states(held, enabled), keepalived, links, Map.of()),
          vip -> enabled.contains(vip.address()));
    }
    probing = needed && guard.isProbing();
    works = needed && watchdog.fault().isEmpty();
    inotify.next(keepalived.parent(), works);
    if (works || !needed) {
      fineAt = now;
    }
    if (!awaitsTurn) {
      waitingSince = now;
    }
    awaitsTurn = seated && works && !files.told() && !hasTurn(now - waitingSince);
    current = false;
    try {
      if (!needed) {
        stop(keepalived);
        current = true;
      } else if (seated && works && !awaitsTurn) {
        reload(keepalived);
        running = loader.config();
        current = true;
      }
    } catch (IOException e) {
      host.log("cannot apply keepalived's configuration: " + e);
    }
  }

  private boolean hasTurn(long waitedMillis) {
    return running
        .flatMap(old -> loader.config().flatMap(next -> ReloadTurn.of(old, next, host.name())))
        .map(turn -> turn.isDue(Instant.parse(host.time().now()), waitedMillis))
        .orElse(true);
  }

  /** Leaves the passive addresses out, because another program of this node may have them. */
  private Map<IpAddress, VrrpState> states(Set<IpAddress> held, Set<IpAddress> enabled) {
    Map<IpAddress, VrrpState> states = new HashMap<>();
    held.stream()
        .filter(enabled::contains)
        .forEach(one -> states.computeIfAbsent(one, files::state));
    return states;
  }

  /** A node that holds nothing removes nothing: somebody else may have added an unused address. */
  private void carryOut(List<Action> actions) {
    new ActionExecutor(host)
        .carryOut(
            actions.stream()
                .filter(action -> holds || !(action instanceof Action.Remove))
                .toList());
  }

  private void reload(Keepalived keepalived) throws IOException {
    if (!files.told()) {
      files.tell();
      host.node().signal(keepalived.parent().pid(), "HUP");
      host.log("reloading keepalived, because the pool's addresses or nodes have changed");
    }
  }

  /** Its container then waits for the next keepalived.conf. */
  private void stop(Keepalived keepalived) throws IOException {
    files.leave();
    if (keepalived.parent().runs()) {
      host.node().signal(keepalived.parent().pid(), "TERM");
    }
  }
}
