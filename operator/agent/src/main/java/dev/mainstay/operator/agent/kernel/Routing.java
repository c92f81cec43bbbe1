package dev.mainstay.operator.agent.kernel;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lists the node's interfaces and addresses, and tells when they change; see rtnetlink(7). The
 * JDK's list takes a time that grows with the square of the addresses, and IPVS has one for each
 * Service. For one thread at a time.
 */
public final class Routing {
  static final int NETLINK_ROUTE = 0;
  private static final short RTM_GETLINK = 18;
  static final short RTM_NEWADDR = 20;
  private static final short RTM_GETADDR = 22;

  // Groups of events.
  private static final int LINKS = 0x1;
  private static final int ADDRESSES = 0x10 | 0x100;

  /**
   * Sizes of the structs ifinfomsg and ifaddrmsg. Both have the interface's number at the same
   * offset.
   */
  private static final int LINK = 16;

  private static final int ADDRESS = 8;
  private static final int INDEX = 4;

  private static final int IFLA_ADDRESS = 1;
  private static final int IFLA_IFNAME = 3;
  static final int IFA_ADDRESS = 1;
  static final int IFA_LOCAL = 2;
  static final int IFA_LABEL = 3;
  private static final int UP_AND_RUNNING = 0x1 | 0x40;
  private static final int LOOPBACK = 0x8;
  private static final int MOST_EVENTS = 1000;

  private @Nullable NativeSocket events;

  /** {@code mac}: null without an Ethernet address. */
  public record Device(
      int index, String name, boolean up, boolean loopback, @Nullable String mac) {}

  /**
   * An address of an interface.
   *
   * @param flags the kernel's IFA_F_ bits
   * @param label such as {@code eth0:ms0}; empty text without one
   * @param hasPeer on a point-to-point link, the length belongs to the other end
   */
  public record Address(
      int device, InetAddress ip, int length, int flags, String label, boolean hasPeer) {}

  public List<Device> devices() throws IOException {
    List<Device> all = new ArrayList<>();
    var _ =
        Netlink.read(
            new Netlink.Request("interfaces", NETLINK_ROUTE, RTM_GETLINK, Netlink.struct(LINK)),
            message -> all.add(device(message)));
    return all;
  }

  public List<Address> addresses() throws IOException {
    List<Address> all = new ArrayList<>();
    var _ =
        Netlink.read(
            new Netlink.Request("addresses", NETLINK_ROUTE, RTM_GETADDR, Netlink.struct(ADDRESS)),
            message -> !isIp(message) || all.add(address(message)));
    return all;
  }

  /**
   * Whether anything may have changed since the last call. A new lifetime of a {@code known}
   * address does not count.
   */
  public boolean changed(List<Address> known) throws IOException {
    NativeSocket socket = events;
    if (socket == null) {
      events = subscribe(LINKS | ADDRESSES);
      return true;
    }
    boolean changed = false;
    for (int i = 0; i < MOST_EVENTS; i++) {
      try {
        Optional<ByteBuffer> event = socket.poll();
        if (event.isEmpty()) {
          return changed;
        }
        changed = changed || !repeats(event.get(), known);
      } catch (IOException e) {
        changed = true; // the queue was full, and events are lost
      }
    }
    return true;
  }

  /** Calls the listener whenever addresses have changed, until the kernel cannot be watched. */
  public static void watchAddresses(Runnable listener) throws IOException {
    try (NativeSocket socket = subscribe(ADDRESSES)) {
      while (true) {
        socket.awaitMessages(MOST_EVENTS);
        listener.run();
      }
    }
  }

  private static boolean repeats(ByteBuffer event, List<Address> known) throws IOException {
    return event.getShort(Integer.BYTES) == RTM_NEWADDR
        && known.contains(address(after(Netlink.HEADER, event)));
  }

  @SuppressWarnings("MustBeClosedChecker") // the socket closes its arena
  private static NativeSocket subscribe(int groups) throws IOException {
    var socket = new NativeSocket(NativeSocket.AF_NETLINK, NETLINK_ROUTE, Arena.ofShared());
    try {
      socket.bind(
          Netlink.struct(Netlink.SOCKADDR)
              .putShort((short) NativeSocket.AF_NETLINK)
              .putInt(8, groups)
              .array());
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  private static Device device(ByteBuffer message) {
    ByteBuffer attributes = after(LINK, message);
    int flags = message.getInt(8);
    byte[] mac = bytes(attributes, IFLA_ADDRESS);
    return new Device(
        message.getInt(INDEX),
        NatChains.text(attributes, IFLA_IFNAME),
        (flags & UP_AND_RUNNING) == UP_AND_RUNNING,
        (flags & LOOPBACK) != 0,
        mac.length != 6 || Arrays.equals(mac, new byte[6]) ? null : Nics.MAC.formatHex(mac));
  }

  private static boolean isIp(ByteBuffer message) {
    return message.get(0) == NativeSocket.AF_INET || message.get(0) == NativeSocket.AF_INET6;
  }

  /** On a point-to-point link, IFA_ADDRESS is the other end. */
  private static Address address(ByteBuffer message) throws IOException {
    ByteBuffer attributes = after(ADDRESS, message);
    byte[] local = bytes(attributes, IFA_LOCAL);
    byte[] ip = local.length > 0 ? local : bytes(attributes, IFA_ADDRESS);
    String label = NatChains.text(attributes, IFA_LABEL); // by default the interface's name
    return new Address(
        message.getInt(INDEX),
        message.get(0) == NativeSocket.AF_INET
            ? InetAddress.getByAddress(ip)
            : Inet6Address.getByAddress(null, ip, -1),
        Byte.toUnsignedInt(message.get(1)),
        Byte.toUnsignedInt(message.get(2)),
        label.contains(":") ? label : "",
        !Arrays.equals(ip, bytes(attributes, IFA_ADDRESS)));
  }

  static ByteBuffer after(int header, ByteBuffer message) {
    return Netlink.slice(message, header, message.limit() - header);
  }

  static byte[] bytes(ByteBuffer attributes, int type) {
    ByteBuffer value = NatChains.attribute(attributes, type);
    byte[] bytes = new byte[value.remaining()];
    value.get(bytes);
    return bytes;
  }
}
