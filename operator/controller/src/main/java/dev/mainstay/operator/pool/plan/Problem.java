package dev.mainstay.operator.pool.plan;

import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.PoolReason;
import java.util.Collection;
import java.util.stream.Collectors;

/** Why a pool or a Service does not get what it asks for. The message has the remedy. */
public record Problem(PoolReason reason, String message) {
  private static final int NAMED = 3;

  /** {@code machine}: its hardware address. */
  public static Problem foreignOwner(IpAddress address, String machine) {
    return new Problem(
        PoolReason.FOREIGN_OWNER,
        "another machine (%s) answers for %s. Remove the address from that machine, or request"
                .formatted(machine, address)
            + " another one by the annotation "
            + Labels.ADDRESSES
            + ".");
  }

  /** The first few, for a message. */
  public static String some(Collection<?> items) {
    String first =
        items.stream().limit(NAMED).map(String::valueOf).collect(Collectors.joining(", "));
    return items.size() > NAMED ? "%s and %d more".formatted(first, items.size() - NAMED) : first;
  }
}
