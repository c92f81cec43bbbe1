package dev.mainstay.operator.agent.action;

import dev.mainstay.operator.agent.node.InterfaceAddress;
import dev.mainstay.operator.agent.rules.Vip;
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
      return held.label().endsWith(label) || vips.contains(new Vip(held.cidr(), held.nic()));
    }
  }

  /**
   * An address with every prefix length and on every interface, because people often type the
   * prefix length of the subnet.
   *
   * @param kept the one that stays; null for none
   */
  record Copies(String address, @Nullable Vip kept) implements AddressSelection {
    @Override
    public boolean includes(InterfaceAddress held) {
      return Vip.withoutLength(held.cidr()).equals(address)
          && !held.nic().equals("lo")
          && !new Vip(held.cidr(), held.nic()).equals(kept);
    }
  }

  /** An address with this prefix length, on every interface. */
  record Exactly(String cidr) implements AddressSelection {
    @Override
    public boolean includes(InterfaceAddress held) {
      return held.cidr().equals(cidr);
    }
  }

  /** An address that nobody should have here. It stays on lo, where a switchover lends it. */
  record Strays(String address) implements AddressSelection {
    @Override
    public boolean includes(InterfaceAddress held) {
      return new Copies(address, null).includes(held);
    }
  }
}
