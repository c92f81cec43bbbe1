package dev.mainstay.operator.agent.kernel;

import static dev.mainstay.operator.agent.kernel.Nics.MAC;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.io.IOException;
import java.net.DatagramSocket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** ARP through one packet socket, and neighbour discovery for IPv6 addresses. */
public final class LinuxArp implements Arp, AutoCloseable {
  private static final int AF_PACKET = 17;
  private static final short ETH_P_ARP = 0x0806;
  private static final byte[] EVERYBODY = MAC.parseHex("ff:ff:ff:ff:ff:ff");

  /** Ethernet, IPv4, and the lengths of their addresses. */
  private static final byte[] FORMAT = {0, 1, 8, 0, 6, 4};

  private static final short REQUEST = 1;
  private static final short REPLY = 2;

  // Positions in a frame, which begins with the Ethernet header.
  private static final int OPERATION = 20;
  private static final int SENDER_MAC = 22;
  private static final int SENDER_IP = 28;
  private static final int TARGET_MAC = 32;
  private static final int TARGET_IP = 38;
  private static final int END = 42;

  /** More than the socket's buffer holds. In a broadcast storm the reading would never end. */
  private static final int MOST_FRAMES = 1024;

  private final NeighbourDiscovery ipv6 = new NeighbourDiscovery();
  private @Nullable NativeSocket socket;

  @Override
  public void probe(String nic, String mac, IpAddress address) throws IOException {
    if (address.family() == Family.IPV6) {
      ipv6.solicit(nic, address);
    } else {
      request(nic, mac, new byte[4], address);
    }
  }

  /** Asks who has an address. An IPv4 neighbour learns that this node has the source. */
  public void ask(String nic, IpAddress source, IpAddress address) throws IOException {
    if (address.family() == Family.IPV6) {
      ipv6.solicit(nic, address);
    } else {
      new DatagramSocket(source.socket(0)).close(); // throws unless this node has the source
      request(nic, Nics.mac(nic), source.bytes(), address);
    }
  }

  /** Tells all neighbours that this node has the address. */
  public void announce(String nic, IpAddress address) throws IOException {
    if (address.family() == Family.IPV6) {
      ipv6.advertise(nic, address);
    } else {
      ask(nic, address, address);
    }
  }

  /** The replies to this interface that have arrived since the last call. */
  public List<Reply> repliesTo(String nic) throws IOException {
    String mac = Nics.mac(nic);
    return replies().stream().filter(reply -> reply.to().equals(mac)).toList();
  }

  private void request(String nic, String mac, byte[] sender, IpAddress address)
      throws IOException {
    if (socket == null) {
      socket = new NativeSocket(AF_PACKET, networkOrder(ETH_P_ARP));
    }
    byte[] own = MAC.parseHex(mac);
    ByteBuffer frame = ByteBuffer.allocate(END).put(EVERYBODY).put(own).putShort(ETH_P_ARP);
    frame.put(FORMAT).putShort(REQUEST).put(own).put(sender);
    frame.put(TARGET_IP, address.bytes());
    socket.send(frame.array(), sockaddr(nic));
  }

  /** A struct sockaddr_ll. */
  private static byte[] sockaddr(String nic) throws IOException {
    return ByteBuffer.allocate(20)
        .order(ByteOrder.nativeOrder())
        .putShort((short) AF_PACKET)
        .putShort((short) networkOrder(ETH_P_ARP))
        .putInt(Nics.index(nic))
        .array();
  }

  private static int networkOrder(short value) {
    return Short.toUnsignedInt(
        ByteBuffer.allocate(2).putShort(0, value).order(ByteOrder.nativeOrder()).getShort(0));
  }

  @Override
  public List<Reply> replies() {
    List<Reply> replies = new ArrayList<>(ipv6.replies());
    try {
      for (int i = 0; socket != null && i < MOST_FRAMES; i++) {
        reply(socket.receive().array()).ifPresent(replies::add);
      }
    } catch (IOException e) {
      // No more frames are waiting.
    }
    return replies;
  }

  /** Empty unless the frame is a whole reply. */
  static Optional<Reply> reply(byte[] frame) {
    if (frame.length < END || ByteBuffer.wrap(frame).getShort(OPERATION) != REPLY) {
      return Optional.empty();
    }
    return Optional.of(
        new Reply(
            IpAddress.of(Arrays.copyOfRange(frame, SENDER_IP, TARGET_MAC)),
            MAC.formatHex(frame, SENDER_MAC, SENDER_IP),
            MAC.formatHex(frame, TARGET_MAC, TARGET_IP)));
  }

  @Override
  public Set<String> ownHardwareAddresses() throws IOException {
    return Nics.hardwareAddresses();
  }

  @Override
  public void close() throws IOException {
    try (ipv6) {
      if (socket != null) {
        socket.close();
      }
    }
  }
}
