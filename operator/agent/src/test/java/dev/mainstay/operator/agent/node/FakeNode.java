package dev.mainstay.operator.agent.node;

import dev.mainstay.operator.agent.kernel.AddressOptions;
import dev.mainstay.operator.agent.kernel.NatChain;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.protocol.net.PortSlot;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A node in memory, with a clock that advances only when the agent waits. */
public final class FakeNode implements HostSystem, Time {
  private final List<InterfaceAddress> held = new ArrayList<>();

  /** Commands that changed something, and signals, in order. */
  public final List<String> done = new ArrayList<>();

  public final List<String> log = new ArrayList<>();

  /** Answers to HTTP requests, by {@code host:port/path}. */
  public final Map<String, String> answers = new HashMap<>();

  /** Output of commands by their beginning. An output that begins with "Error" is a failure. */
  public final Map<String, String> outputs = new LinkedHashMap<>();

  public final Map<Long, Character> processes = new TreeMap<>();

  /** Hardware addresses that answer ARP, by IP address. */
  public final Map<IpAddress, List<String>> neighbours = new TreeMap<>();

  /** Programs that accept connections, as {@code host:port}. */
  public final Set<String> listening = new TreeSet<>();

  public final List<NatChain> natChains = new ArrayList<>();

  /** What {@code nft -f} has loaded, in order. */
  public final List<String> loaded = new ArrayList<>();

  /** Number of rules in each table of nftables but those in {@link #rulesByTable}. */
  public int rules;

  public String stamp = "";

  /** The chains of nftables that have rules, each after the name of its table. */
  public final Set<String> chains = new TreeSet<>();

  public final Map<String, Integer> rulesByTable = new HashMap<>();

  /** Hardware address of each interface; null for none. */
  public String mac;

  /** A command fails if its input has this text. */
  public String refusedInput = "\0";

  /** The node's date, which may jump. */
  public String date = "2026-01-01";

  /** How often the neighbours were asked. */
  public int asked;

  private long millis;

  public FakeNode() {
    add("127.0.0.1/8", "lo");
    add("192.0.2.11/24", "eth0");
  }

  public EndpointAgentContext machine(Path run) throws IOException {
    return new EndpointAgentContext(this, new RunFolder(run), new PortSlot(0), this, log::add);
  }

  /** Adds an address, as people do by hand. */
  public void add(String cidr, String nic) {
    add(IpPrefix.of(cidr), nic, "");
  }

  private void add(IpPrefix prefix, String nic, String label) {
    held.add(new InterfaceAddress(nic, prefix.address(), prefix, label));
  }

  /** Removes an address, as keepalived or people do. */
  public void remove(String cidr, String nic) {
    held.removeIf(h -> h.text().equals(cidr) && h.nic().equals(nic));
  }

  /** Addresses besides the node's own ones, each with its interface. */
  public List<String> addresses() {
    return held.stream().skip(2).map(h -> h.text() + " " + h.nic()).toList();
  }

  @Override
  public Output run(List<String> command, String input) {
    String line = String.join(" ", command);
    if (input.contains(refusedInput)) {
      return new Output(1, "Error: Could not process rule: No such file or directory");
    }
    if (line.startsWith("nft -f")) {
      loaded.add(input);
    }
    String failure =
        outputs.entrySet().stream()
            .filter(output -> line.startsWith(output.getKey()))
            .map(Map.Entry::getValue)
            .findFirst()
            .orElse("");
    return new Output(failure.startsWith("Error") ? 1 : 0, failure);
  }

  @Override
  public List<InterfaceAddress> interfaceAddresses() {
    return List.copyOf(held);
  }

  @Override
  public void addAddress(String nic, IpPrefix prefix, AddressOptions options) {
    boolean forever = options.seconds() == AddressOptions.FOREVER;
    done.add(
        "add %s to %s%s".formatted(prefix, nic, forever ? "" : " lasting " + options.seconds()));
    held.removeIf(h -> prefix.equals(h.prefix()) && h.nic().equals(nic));
    add(prefix, nic, options.label());
  }

  @Override
  public void removeAddress(InterfaceAddress gone) throws IOException {
    done.add("remove %s from %s".formatted(gone.text(), gone.nic()));
    if (!held.removeIf(h -> h.text().equals(gone.text()) && h.nic().equals(gone.nic()))) {
      throw new IOException("this node does not have the address");
    }
  }

  @Override
  public void forgetNeighbour(String nic, IpAddress address) {}

  @Override
  public String nft(String line) {
    done.add("nft " + line);
    return outputs.getOrDefault("nft " + line.split(" ", 2)[0], "");
  }

  @Override
  public List<NatChain> natChains() {
    return natChains;
  }

  @Override
  public int nftRules(String table) {
    return rulesByTable.getOrDefault(table, rules);
  }

  @Override
  public boolean hasNftRules(Family family, String table, String chain) {
    return chains.contains(table + " " + chain);
  }

  @Override
  public String nftStamp(Family family, String table) {
    return stamp;
  }

  @Override
  public void signal(long pid, String name) {
    done.add("kill -%s %d".formatted(name, pid));
    if (name.equals("KILL") || name.equals("TERM")) {
      processes.clear();
    }
  }

  @Override
  public char processState(long pid) {
    return processes.getOrDefault(pid, ' ');
  }

  @Override
  public List<Link> links() {
    Map<String, List<IpPrefix>> byNic = new TreeMap<>();
    held.forEach(h -> byNic.computeIfAbsent(h.nic(), nic -> new ArrayList<>()).add(h.prefix()));
    return Link.withoutCopies(
        byNic.entrySet().stream()
            .map(
                nic -> new Link(nic.getKey(), true, nic.getKey().equals("lo"), mac, nic.getValue()))
            .toList());
  }

  @Override
  public Map<IpAddress, List<String>> neighbours(
      String nic, IpAddress source, List<IpAddress> addresses) {
    asked++;
    return neighbours;
  }

  @Override
  public void advertise(String nic, IpAddress address) {
    done.add("advertise %s on %s".formatted(address, nic));
  }

  @Override
  public String ask(IpAddress host, int port, String path, Duration patience) {
    return answers.getOrDefault(host + ":" + port + path.replaceFirst("\\?.*", ""), "");
  }

  @Override
  public Optional<String> page(int port, String path, Duration patience) {
    String answer = ask(LOOPBACK, port, path, patience);
    return Optional.of(answer).filter(HttpResponses::ok).map(HttpResponses::body);
  }

  @Override
  public boolean listens(IpAddress host, int port) {
    return listening.contains(host + ":" + port);
  }

  @Override
  public List<Integer> listening() {
    return List.of(6443);
  }

  @Override
  public boolean speaksVrrp() {
    return true;
  }

  @Override
  public long millis() {
    return millis;
  }

  @Override
  public String now() {
    return date + "T00:00:00.%03dZ".formatted(millis % 1000);
  }

  @Override
  public void sleep(long duration) {
    millis += duration;
  }
}
