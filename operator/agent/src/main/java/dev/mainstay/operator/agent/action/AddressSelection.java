package dev.mainstay.operator.agent.action;

import dev.mainstay.operator.agent.node.InterfaceAddress;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Addresses of the kernel that the agent removes. */
public sealed interface AddressSelection {
  boolean includes(InterfaceAddress held);

  /**
   * What a keepalived that has ended left behind: the virtual IPs of its configuration, and every
   * address with this endpoint's label.
   *
   * @param label for example {@code :ms0}
   */
  record Leftovers(List<Vip> vips, String label) implements AddressSelection {
    public Leftovers {
      vips = List.copyOf(vips);
    }

    @Override
    public boolean includes(InterfaceAddress held) {
      return held.label().endsWith(label) || vips.stream().anyMatch(held::is);
    }
  }

  /**
   * An address with every prefix length and on every interface, because people often type the
   * prefix length of the subnet. It stays on lo, where a switchover lends it.
   *
   * @param kept the one that stays; null for none
   */
  record Copies(IpAddress address, @Nullable Vip kept) implements AddressSelection {
    @Override
    public boolean includes(InterfaceAddress held) {
      return held.address().equals(address)
          && !held.nic().equals("lo")
          && (kept == null || !held.is(kept));
    }
  }

  /** A selection without some addresses. */
  record Except(AddressSelection selection, List<Vip> spared) implements AddressSelection {
    public Except {
      spared = List.copyOf(spared);
    }

    @Override
    public boolean includes(InterfaceAddress held) {
      return selection.includes(held) && spared.stream().noneMatch(held::is);
    }
  }

  /** An address with this prefix length, on every interface. */
  record Exactly(IpPrefix prefix) implements AddressSelection {
    @Override
    public boolean includes(InterfaceAddress held) {
      return prefix.equals(held.prefix());
    }
  }
}
