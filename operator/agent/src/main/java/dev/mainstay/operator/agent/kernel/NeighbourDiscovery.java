package dev.mainstay.operator.agent.kernel;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What IPv6 has instead of ARP (RFC 4861). The socket is opened with the first message, so a kernel
 * without IPv6 is never asked for one. The kernel fills in the checksum, and chooses the link-local
 * address of the interface as the source. No call waits. For one thread.
 */
public final class NeighbourDiscovery implements AutoCloseable {
  private static final int IPPROTO_IPV6 = 41;
  private static final int IPV6_MULTICAST_HOPS = 18;
  private static final int IPV6_MULTICAST_LOOP = 19;
  private static final int IPPROTO_ICMPV6 = 58;
  private static final int ICMPV6_FILTER = 1;

  /** Neighbours drop these messages if they have another hop limit. */
  private static final int HOP_LIMIT = 255;

  private static final IpAddress ALL_NODES = IpAddress.of("ff02::1");
  private static final IpAddress SOLICITED_NODES = IpAddress.of("ff02::1:ff00:0");

  /** More than the socket's buffer holds. In a storm the reading would never end. */
  private static final int MOST_MESSAGES = 1024;

  /** By address, the hardware address of the interface that has asked for it. */
  private final Map<IpAddress, String> asked = new HashMap<>();

  private @Nullable NativeSocket socket;

  /**
   * Asks who has an address. Unlike an ARP probe, the question has a source address. Without one it
   * would be duplicate address detection: the owner would answer to all nodes and change their
   * caches, and a machine that is still testing the address would give it up.
   */
  public void solicit(String nic, IpAddress address) throws IOException {
    byte[] group = SOLICITED_NODES.bytes();
    System.arraycopy(address.bytes(), 13, group, 13, 3);
    String mac = Nics.mac(nic);
    send(NeighbourMessages.solicitation(address, mac), group, nic);
    asked.put(address, mac);
  }

  /** Tells all neighbours that this node has the address. */
  public void advertise(String nic, IpAddress address) throws IOException {
    // The same router flag as the kernel sends. Neighbours drop their routes through a router that
    // advertises without it.
    Path forwarding = Path.of("/proc/sys/net/ipv6/conf", nic, "forwarding");
    boolean router = !Files.readAllLines(forwarding).contains("0");
    send(NeighbourMessages.advertisement(address, Nics.mac(nic), router), ALL_NODES.bytes(), nic);
  }

  /** The answers to solicitations that have arrived since the last call. */
  public List<Arp.Reply> replies() {
    List<Arp.Reply> replies = new ArrayList<>();
    try {
      for (int i = 0; socket != null && i < MOST_MESSAGES; i++) {
        NeighbourMessages.answer(socket.receive().array())
            .filter(answer -> asked.containsKey(answer.address()))
            .map(a -> new Arp.Reply(a.address(), a.mac(), asked.getOrDefault(a.address(), "")))
            .ifPresent(replies::add);
      }
    } catch (IOException e) {
      // No more messages are waiting.
    }
    return replies;
  }

  private void send(byte[] message, byte[] group, String nic) throws IOException {
    if (socket == null) {
      socket = open();
    }
    // A struct sockaddr_in6. Its scope is the interface.
    ByteBuffer to = ByteBuffer.allocate(28).order(ByteOrder.nativeOrder());
    to.putShort((short) NativeSocket.AF_INET6).put(8, group).putInt(24, Nics.index(nic));
    socket.send(message, to.array());
  }

  private static NativeSocket open() throws IOException {
    // One bit for each type of message that the socket does not get.
    int[] blocked = new int[8];
    Arrays.fill(blocked, -1);
    blocked[NeighbourMessages.ADVERTISEMENT / 32] = ~(1 << (NeighbourMessages.ADVERTISEMENT % 32));
    var opened = new NativeSocket(NativeSocket.AF_INET6, IPPROTO_ICMPV6);
    try {
      opened.option(IPPROTO_ICMPV6, ICMPV6_FILTER, blocked);
      opened.option(IPPROTO_IPV6, IPV6_MULTICAST_HOPS, HOP_LIMIT);
      opened.option(IPPROTO_IPV6, IPV6_MULTICAST_LOOP, 0); // or this node would answer itself
      return opened;
    } catch (IOException e) {
      opened.close();
      throw e;
    }
  }

  @Override
  public void close() throws IOException {
    if (socket != null) {
      socket.close();
    }
  }
}
