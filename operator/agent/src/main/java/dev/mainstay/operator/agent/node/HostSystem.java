package dev.mainstay.operator.agent.node;

import dev.mainstay.operator.agent.kernel.AddressOptions;
import dev.mainstay.operator.agent.kernel.NatChain;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The node's kernel, processes and programs, as the agent uses them. Tests have a fake. */
public interface HostSystem {
  IpAddress LOOPBACK = IpAddress.of("127.0.0.1");

  /** What a command printed, errors included. */
  record Output(int code, String text) {
    public boolean ok() {
      return code == 0;
    }
  }

  /** Runs a command to its end. */
  Output run(List<String> command, String input);

  default Output run(String... command) {
    return run(List.of(command), "");
  }

  /** Carries out one line of nftables commands. Returns the first error, or empty text. */
  String nft(String line);

  /** The nat chains of all programs; empty if the kernel does not tell. */
  List<NatChain> natChains();

  /** Number of rules in a table of nftables, of any family; 0 if the kernel does not tell. */
  int nftRules(String table);

  /** Whether a chain of nftables has a rule; false if the kernel does not tell. */
  boolean hasNftRules(Family family, String table, String chain);

  /**
   * Changes when the table gains or loses rules, or is replaced: a firewall may load a copy that
   * somebody saved long ago.
   */
  String nftStamp(Family family, String table);

  /** {@code name}: as the command kill understands it. */
  void signal(long pid, String name);

  /** State letter of a process; a blank if there is none. */
  char processState(long pid);

  List<Link> links();

  /** All addresses, as the kernel has them now; none if it does not tell. */
  List<InterfaceAddress> interfaceAddresses();

  /** Adds an address, or gives it a new lifetime. */
  void addAddress(String nic, IpPrefix prefix, AddressOptions options) throws IOException;

  void removeAddress(InterfaceAddress held) throws IOException;

  /** Removes what the kernel has learned about the hardware address of a neighbour. */
  void forgetNeighbour(String nic, IpAddress address) throws IOException;

  /**
   * Asks the neighbours by ARP or neighbour discovery who has the addresses, which are of the
   * source's family.
   *
   * @param source this node's address on the interface
   * @return hardware addresses by IP address, without those of this node
   */
  Map<IpAddress, List<String>> neighbours(String nic, IpAddress source, List<IpAddress> addresses);

  /** Tells the neighbours once that this node has the address. Needs NET_RAW. */
  void advertise(String nic, IpAddress address) throws IOException;

  /**
   * Sends an HTTP request and returns the complete answer with its headers; empty text if there is
   * none.
   *
   * @param patience for the connection, and for each part of the answer
   */
  String ask(IpAddress host, int port, String path, Duration patience);

  /**
   * Asks a program of this node on a connection that stays open for the next question. Returns the
   * content of the page; empty if there is none.
   */
  Optional<String> page(int port, String path, Duration patience);

  /** Whether a program accepts connections there. */
  boolean listens(IpAddress host, int port);

  /** TCP ports on which programs of this node listen. */
  List<Integer> listening();

  /** Whether a program of this node speaks VRRP, and is no keepalived of Mainstay. */
  boolean speaksVrrp();
}
