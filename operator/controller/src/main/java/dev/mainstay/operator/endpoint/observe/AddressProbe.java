package dev.mainstay.operator.endpoint.observe;

import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.io.IOException;
import java.net.NetworkInterface;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether anybody on the node's network has an address. A connection attempt makes the
 * kernel resolve the address, and its table of neighbours then shows the result, even if a firewall
 * drops the attempt. This needs no raw socket and no capability.
 */
public final class AddressProbe {
  /**
   * Whether somebody on the network has an address.
   *
   * @param hardwareAddress hardware address of the host that has it, from the ARP table; null if it
   *     is not known
   */
  public record Use(boolean inUse, @Nullable String hardwareAddress) {
    public static final Use FREE = new Use(false, null);

    /** The address is in use by this hardware address; null if it is not known. */
    public static Use by(@Nullable String hardwareAddress) {
      return new Use(true, hardwareAddress);
    }
  }

  /** The kernel stops resolving an address after three ARP requests, one second apart. */
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  private static final Path ARP = Path.of("/proc/net/arp");
  private static final String COMPLETE = "0x2";

  private final Connection connection;
  private final Supplier<List<String>> arpTable;

  public AddressProbe() {
    this(AddressProbe::connect, AddressProbe::arpTable);
  }

  AddressProbe(Connection connection, Supplier<List<String>> arpTable) {
    this.connection = connection;
    this.arpTable = arpTable;
  }

  /** Opens a connection. Throws the same exceptions as a socket. */
  interface Connection {
    void attempt(IpAddress address, int port) throws IOException;
  }

  /** Checks whether the address is in use. Blocks for at most four seconds. */
  Use ask(IpAddress address, int port) {
    if (isOwn(address)) {
      // The kernel asks no neighbour for it, so an entry of the ARP table may be old. The agents
      // ask the network themselves before keepalived starts.
      return Use.by(null);
    }
    boolean answered = answers(address, port);
    // Also after "no route to host": a firewall's refusal (ICMP prohibited) is the same error.
    String mac =
        (address.family() == Family.IPV4
                ? hardwareAddress(arpTable.get(), address)
                : Neighbours.hardwareAddress(address))
            .orElse(null);
    return answered || mac != null ? Use.by(mac) : Use.FREE;
  }

  /**
   * Returns the ports on which a program of that host accepts connections. A program that listens
   * on the loopback address only is not found. The search ends at the first port that gives no
   * answer at all, because a firewall, or a host that is down, would cost four seconds for each
   * port.
   */
  Set<Integer> listening(IpAddress address, Collection<Integer> ports) {
    Set<Integer> found = new TreeSet<>();
    for (int port : new TreeSet<>(ports)) {
      try {
        connection.attempt(address, port);
        found.add(port);
      } catch (IOException e) {
        if (!isRefusal(e.getMessage())) {
          break;
        }
      }
    }
    return found;
  }

  /** Whether a host neither accepts nor refuses a connection. Blocks for at most four seconds. */
  public boolean isSilent(IpAddress address, int port) {
    try {
      connection.attempt(address, port);
      return false;
    } catch (IOException e) {
      return e instanceof SocketTimeoutException || e instanceof NoRouteToHostException;
    }
  }

  private boolean answers(IpAddress address, int port) {
    try {
      connection.attempt(address, port);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean isOwn(IpAddress address) {
    try {
      return NetworkInterface.getByInetAddress(address.inet()) != null;
    } catch (SocketException e) {
      return false;
    }
  }

  private static void connect(IpAddress address, int port) throws IOException {
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(address.socket(port), (int) TIMEOUT.toMillis());
    }
  }

  /**
   * Whether the connection was refused, by the host or by a router on the way. The JDK throws the
   * same exception for other errors, so the message decides.
   */
  private static boolean isRefusal(@Nullable String message) {
    return message != null && message.contains("refused");
  }

  private static List<String> arpTable() {
    try {
      return Files.readAllLines(ARP);
    } catch (IOException e) {
      return List.of(); // without the table only the connection attempt counts
    }
  }

  /** Columns: address, hardware type, flags, hardware address, mask, device. */
  static Optional<String> hardwareAddress(List<String> arpTable, IpAddress address) {
    return arpTable.stream()
        .map(line -> line.strip().split("\\s+"))
        .filter(c -> c.length >= 4 && c[0].equals(address.toString()) && c[2].equals(COMPLETE))
        .map(c -> c[3])
        .findFirst();
  }
}
