package dev.mainstay.operator.agent.node;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import dev.mainstay.operator.agent.kernel.AddressOptions;
import dev.mainstay.operator.agent.kernel.Arp;
import dev.mainstay.operator.agent.kernel.LinuxArp;
import dev.mainstay.operator.agent.kernel.NatChain;
import dev.mainstay.operator.agent.kernel.NatChains;
import dev.mainstay.operator.agent.kernel.NftRules;
import dev.mainstay.operator.agent.kernel.Routing;
import dev.mainstay.operator.agent.kernel.RoutingChanges;
import dev.mainstay.operator.protocol.http.AnswerLimit;
import dev.mainstay.operator.protocol.http.ConnectionPool;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The node on which this process runs. */
public final class LocalNode implements HostSystem {
  private static final int COMMAND_SECONDS = 20;

  /** Exit code of a process that was ended with SIGKILL. */
  private static final int KILLED = 128 + 9;

  private static final int CONNECT_MILLIS = 200;

  /** Neighbours answer within a millisecond; the rest is for a busy machine. */
  private static final int REPLY_MILLIS = 150;

  /** No command of nft. */
  private static final String END = "mainstay";

  private final Interpreter shell = new Interpreter("sh");
  private final Interpreter nft = new Interpreter("nft", "-i");
  private final SimpleHttpClient questions;
  private final Links links;
  private final ConnectionPool connections;

  /** {@code millis}: a clock that never jumps. */
  public LocalNode(LongSupplier millis) {
    questions = new SimpleHttpClient(millis, 32 << 10, 1000);
    links = new Links(millis);
    connections = new ConnectionPool(() -> millis.getAsLong() * 1_000_000, AnswerLimit.SMALL);
  }

  @Override
  public Output run(List<String> command, String input) {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      var _ =
          process
              .onExit()
              .completeOnTimeout(process, COMMAND_SECONDS, TimeUnit.SECONDS)
              .thenAccept(LocalNode::endHanging);
      try (var writer = process.outputWriter(StandardCharsets.UTF_8)) {
        writer.write(input);
      } catch (IOException e) {
        // The program has ended without reading its input; its output says why.
      }
      String text = text(process);
      if (process.waitFor() == KILLED) {
        return new Output(-1, command.getFirst() + " did not end");
      }
      return new Output(process.exitValue(), text);
    } catch (IOException e) {
      return new Output(-1, command.getFirst() + ": " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Output(-1, command.getFirst() + " was interrupted");
    }
  }

  /**
   * Also ends the reading of its output. Nothing is done to a process that has ended by itself,
   * because its output would be lost.
   */
  private static void endHanging(Process process) {
    if (process.isAlive()) {
      process.destroyForcibly();
    }
  }

  private static String text(Process process) throws IOException {
    try (var output = process.getInputStream()) {
      return new String(output.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Override
  public String nft(String line) {
    try {
      return nft.errors(line, END);
    } catch (IOException e) {
      return "Error: nft -i does not run";
    }
  }

  @Override
  public List<NatChain> natChains() {
    try {
      return NatChains.read();
    } catch (IOException e) {
      return List.of(); // nft fails for the same cause, and its error is reported
    }
  }

  @Override
  public int nftRules(String table) {
    try {
      return NftRules.count(table);
    } catch (IOException e) {
      return 0; // nft fails for the same cause, and its error is reported
    }
  }

  @Override
  public boolean hasNftRules(Family family, String table, String chain) {
    try {
      return NftRules.any(family, table, chain);
    } catch (IOException e) {
      return false; // nft fails for the same cause, and its error is reported
    }
  }

  @Override
  public String nftStamp(Family family, String table) {
    try {
      return NftRules.stamp(family, table);
    } catch (IOException e) {
      return ""; // nft fails for the same cause, and its error is reported
    }
  }

  /** Java itself can send only SIGTERM and SIGKILL. */
  @Override
  public void signal(long pid, String name) {
    try {
      shell.send("kill -%s %d 2>/dev/null".formatted(name, pid));
    } catch (IOException e) {
      // The next signal starts a new shell.
    }
  }

  @Override
  public char processState(long pid) {
    String stat = RunFolder.read(Path.of("/proc/" + pid + "/stat"));
    // The name of the program is in brackets, and may contain some.
    return stat == null || stat.isEmpty() ? ' ' : stat.charAt(stat.lastIndexOf(')') + 2);
  }

  @Override
  public List<Link> links() {
    return links.read();
  }

  @Override
  public List<InterfaceAddress> interfaceAddresses() {
    try {
      var kernel = new Routing();
      return Links.addresses(kernel.devices(), kernel.addresses());
    } catch (IOException e) {
      return List.of();
    }
  }

  @Override
  public void addAddress(String nic, IpPrefix prefix, AddressOptions options) throws IOException {
    RoutingChanges.add(nic, prefix, options);
  }

  @Override
  public void removeAddress(InterfaceAddress held) throws IOException {
    RoutingChanges.remove(held.nic(), held.address(), held.prefix());
  }

  @Override
  public void forgetNeighbour(String nic, IpAddress address) throws IOException {
    RoutingChanges.forgetNeighbour(nic, address);
  }

  @Override
  public Map<IpAddress, List<String>> neighbours(
      String nic, IpAddress source, List<IpAddress> addresses) {
    try (var arp = new LinuxArp()) {
      for (IpAddress address : addresses) {
        arp.ask(nic, source, address);
      }
      Thread.sleep(REPLY_MILLIS);
      return arp.repliesTo(nic).stream()
          .distinct()
          .collect(groupingBy(Arp.Reply::address, mapping(Arp.Reply::from, toList())));
    } catch (IOException e) {
      return Map.of(); // as if nobody had answered
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Map.of();
    }
  }

  @Override
  public void advertise(String nic, IpAddress address) throws IOException {
    try (var arp = new LinuxArp()) {
      arp.announce(nic, address);
    }
  }

  @Override
  public String ask(IpAddress host, int port, String path, Duration patience) {
    try {
      return questions.get(host.socket(port), path, patience).text();
    } catch (IOException e) {
      return "";
    }
  }

  @Override
  public Optional<String> page(int port, String path, Duration patience) {
    return connections.page(LOOPBACK.socket(port), path, "", patience);
  }

  @Override
  public boolean listens(IpAddress host, int port) {
    return SimpleHttpClient.connects(host, port, CONNECT_MILLIS);
  }

  @Override
  public List<Integer> listening() {
    List<Integer> ports = new ArrayList<>();
    for (String file : List.of("/proc/net/tcp", "/proc/net/tcp6")) {
      ProcNet.read(
          Path.of(file),
          line -> {
            OptionalInt port = ProcNet.listening(line);
            port.ifPresent(ports::add);
            return port.isPresent();
          });
    }
    return ProcNet.reported(ports);
  }

  @Override
  public boolean speaksVrrp() {
    return ProcNet.hasForeignVrrp(Path.of("/proc/net"));
  }
}
