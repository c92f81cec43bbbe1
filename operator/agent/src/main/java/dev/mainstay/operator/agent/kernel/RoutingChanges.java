package dev.mainstay.operator.agent.kernel;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Changes the node's addresses and neighbours; see rtnetlink(7). Needs NET_ADMIN. */
public final class RoutingChanges {
  private static final short RTM_DELADDR = 21;
  private static final short RTM_DELNEIGH = 29;
  private static final short RTM_GETNEIGH = 30;
  private static final int CREATE_OR_REPLACE = 0x500;
  private static final int IFA_CACHEINFO = 6;
  private static final int IFA_FLAGS = 8;
  private static final int NODAD = 0x2;
  private static final int NOPREFIXROUTE = 0x200;
  private static final int NDA_DST = 1;
  private static final int NOARP_OR_PERMANENT = 0x40 | 0x80;

  /** Size of the struct ndmsg. */
  private static final int NEIGHBOUR = 12;

  private static final int LARGEST_MESSAGE = 256;

  private RoutingChanges() {}

  /**
   * Adds an address, or gives it a new lifetime. It works at once. It is deprecated, so Flannel
   * does not choose it as the node's address, nor the kernel as an IPv6 source.
   */
  public static void add(String nic, IpPrefix prefix, AddressOptions options) throws IOException {
    ByteBuffer message = address(nic, prefix.address(), prefix);
    // Duplicate address detection would take a second at each move, and would disable the address
    // if the former holder still answers.
    int flags =
        (prefix.address().family() == Family.IPV6 ? NODAD : 0)
            | (options.prefixRoute() ? 0 : NOPREFIXROUTE);
    Netlink.attribute(message, IFA_FLAGS, Netlink.struct(4).putInt(flags).array());
    // The preferred and the valid lifetime, and two times that only the kernel sets.
    Netlink.attribute(
        message, IFA_CACHEINFO, Netlink.struct(16).putInt(4, options.seconds()).array());
    if (!options.label().isEmpty()) {
      byte[] label = (options.label() + "\0").getBytes(StandardCharsets.UTF_8);
      Netlink.attribute(message, Routing.IFA_LABEL, label);
    }
    Netlink.change(request(Routing.RTM_NEWADDR, message), CREATE_OR_REPLACE);
  }

  /** {@code prefix}: null for the near end of a point-to-point link. */
  public static void remove(String nic, IpAddress address, @Nullable IpPrefix prefix)
      throws IOException {
    Netlink.change(request(RTM_DELADDR, address(nic, address, prefix)), 0);
  }

  /** Removes what the kernel has learned about a neighbour. An entry that somebody set stays. */
  public static void forgetNeighbour(String nic, IpAddress address) throws IOException {
    int index = Nics.index(nic);
    ByteBuffer message = header(address, index).position(NEIGHBOUR);
    boolean none =
        Netlink.read(
            request(RTM_GETNEIGH, header(address, 0).position(NEIGHBOUR)),
            entry ->
                entry.getInt(4) != index
                    || (entry.getShort(8) & NOARP_OR_PERMANENT) != 0
                    || !Arrays.equals(
                        address.bytes(), Routing.bytes(Routing.after(NEIGHBOUR, entry), NDA_DST)));
    if (!none) {
      Netlink.attribute(message, NDA_DST, address.bytes());
      Netlink.change(request(RTM_DELNEIGH, message), 0);
    }
  }

  private static ByteBuffer address(String nic, IpAddress address, @Nullable IpPrefix prefix)
      throws IOException {
    ByteBuffer message = header(address, Nics.index(nic));
    message.put(1, (byte) (prefix == null ? address.family().bits() : prefix.length()));
    Netlink.attribute(message, Routing.IFA_LOCAL, address.bytes());
    if (prefix != null) {
      Netlink.attribute(message, Routing.IFA_ADDRESS, address.bytes());
    }
    return message;
  }

  /** The structs ifaddrmsg and ndmsg begin alike. */
  private static ByteBuffer header(IpAddress address, int index) {
    int family = address.family() == Family.IPV4 ? NativeSocket.AF_INET : NativeSocket.AF_INET6;
    return Netlink.struct(LARGEST_MESSAGE).put((byte) family).position(4).putInt(index);
  }

  private static Netlink.Request request(short type, ByteBuffer message) {
    return new Netlink.Request(
        "netlink", Routing.NETLINK_ROUTE, type, message.slice(0, message.position()));
  }
}
