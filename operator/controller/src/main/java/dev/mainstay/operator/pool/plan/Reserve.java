package dev.mainstay.operator.pool.plan;

import dev.mainstay.operator.protocol.net.AddressSet;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chooses the addresses that have a VRRP instance. Each change of them reloads keepalived, so a
 * pool has passive instances in each of its subnets, which come and go in batches. Use one object
 * for all pools of a round, because they share the router ids.
 */
final class Reserve {
  /** A pool up to this size has all its instances, so that no Service makes it reload. */
  private static final int SMALL_POOL = 64;

  /**
   * It is added when fewer than half as many are left, so the nodes have it before it is needed.
   */
  private static final int BATCH = 16;

  /**
   * When all addresses are in use, each family of each pool still needs one for its nodes to join.
   */
  static final int MOST_INSTANCES = PoolPolicy.MOST_IN_USE + 2 * PoolSlot.COUNT;

  /**
   * How many passive instances each subnet of each pool can have, even if all others want as many.
   */
  private final int share;

  /** Whether all pools must give back what exceeds their share. */
  private final boolean crowded;

  private int instances;

  /** {@code used}: number of addresses in use in all pools. */
  Reserve(List<PoolNodes> all, int used) {
    int parts = 0;
    for (PoolNodes nodes : all) {
      Pool pool = nodes.pool();
      if (!pool.borrows()) {
        AddressSet owned = AddressSet.of(pool.owned());
        instances += owned.size();
        parts +=
            Subnets.parts(nodes, Ranges.of(pool.spec().addresses()).addresses().plus(owned)).size();
      }
    }
    share = Math.max(1, (PoolPolicy.MOST_IN_USE - used) / Math.max(1, parts));
    crowded = instances >= MOST_INSTANCES;
  }

  /**
   * The next instances of one pool.
   *
   * @param kept addresses that have one, and may keep it
   * @param working addresses that may get one
   */
  List<IpAddress> next(PoolNodes nodes, AddressSet kept, AddressSet working) {
    AddressSet all = working.plus(kept);
    boolean small = working.size() <= SMALL_POOL;
    int missing = all.size() - kept.size();
    if (small && instances + missing <= PoolPolicy.MOST_IN_USE) {
      instances += missing;
      return all.stream().toList();
    }
    Ledger ledger = nodes.pool().ledger();
    AddressSet used = AddressSet.of(ledger.used());
    // The nodes watch a foreign machine only while its address has an instance.
    AddressSet foreign = AddressSet.of(nodes.foreign().keySet());
    List<IpAddress> next = new ArrayList<>(all.within(used).stream().toList());
    for (AddressSet part : Subnets.parts(nodes, all.minus(used))) {
      AddressSet passive = part.within(kept);
      AddressSet spare = passive.minus(foreign);
      int staying = !small && spare.size() > 2 * BATCH ? BATCH : spare.size();
      Stream.concat(ledger.longestFreeFirst(spare).limit(staying), passive.within(foreign).stream())
          .limit(crowded ? share : passive.size())
          .forEach(next::add);
      if (2 * spare.size() < Math.min(BATCH, share)) {
        int room = Math.min(share - passive.size(), MOST_INSTANCES - instances);
        List<IpAddress> batch =
            ledger.longestFreeFirst(part.minus(kept)).limit(Math.clamp(room, 0, BATCH)).toList();
        instances += batch.size();
        next.addAll(batch);
      }
    }
    return List.copyOf(next);
  }
}
