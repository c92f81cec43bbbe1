package dev.mainstay.operator.agent.watchdog;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.addresses.HolderEvidence.Verdict;
import dev.mainstay.operator.agent.addresses.OtherHolders;
import dev.mainstay.operator.agent.addresses.StrayAddressCleanup;
import dev.mainstay.operator.agent.kernel.Arp;
import dev.mainstay.operator.agent.node.AgentContext;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Runs the rules that need to know whether another machine answers for an address. */
public final class AddressGuard {
  private final Consumer<List<Action>> executor;
  private final OtherHolders holders;
  private final KeepalivedWatchdog watchdog;
  private final StrayAddressCleanup strays = new StrayAddressCleanup();

  /** A further rule, which only endpoints have. */
  public interface Rule {
    List<Action> next(Function<Vip, Verdict> others);
  }

  /** {@code arp}: nobody else may read its replies. */
  public AddressGuard(
      AgentContext host, Arp arp, KeepalivedWatchdog watchdog, Consumer<List<Action>> executor) {
    this.executor = executor;
    this.holders = new OtherHolders(host, arp);
    this.watchdog = watchdog;
  }

  /** Whether the next look cannot wait for a second. */
  public boolean isProbing() {
    return holders.isProbing();
  }

  /** {@code mayHold}: whether keepalived's track files let this node hold an address. */
  public void look(NodeSnapshot snapshot, Predicate<Vip> mayHold, Rule... rules) {
    if (snapshot.links().isEmpty()) {
      return; // a look that failed says nothing
    }
    holders.collect(snapshot);
    Function<Vip, Verdict> others = vip -> holders.verdict(snapshot, vip);
    Predicate<Vip> usable = mayHold.and(vip -> snapshot.link(vip).isPresent());
    // Nobody can be asked on a link that is down, and no client can use that copy.
    Function<Vip, Verdict> orUseless = vip -> usable.test(vip) ? others.apply(vip) : Verdict.TAKEN;
    executor.accept(watchdog.next(snapshot, usable, others));
    executor.accept(strays.next(snapshot, watchdog.fault(), orUseless));
    for (Rule rule : rules) {
      executor.accept(rule.next(orUseless));
    }
    holders.probe(snapshot);
  }
}
