package dev.mainstay.operator.agent.wakeup;

import static dev.mainstay.operator.testing.Addresses.ip;

import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.FakeNode;
import dev.mainstay.operator.agent.node.HeldAddresses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** One node's part in the wake-up, with a configuration as the operator writes it. */
final class SimulatedNode {
  static final String VIP = "192.0.2.100";
  static final String KEEPALIVED = "keepalived/port-of-the-api-servers/cp-%d.conf";

  final FakeNode node = new FakeNode();
  final FakeTcp tcp = new FakeTcp(node::millis);
  final OwnClients own;
  final WakeUp wakeUp;

  /** Addresses of the nodes that it has asked, in order. */
  final List<String> asked = new ArrayList<>();

  boolean alive = true;

  /** Changes its page on the way to the other nodes. */
  UnaryOperator<String> wire = UnaryOperator.identity();

  private final HeldAddresses held;
  private final String address;
  private final Path state;

  /** {@code cluster}: all nodes, once they exist. {@code golden}: file, with %d for the number. */
  SimulatedNode(Path folder, int number, String golden, List<SimulatedNode> cluster)
      throws IOException {
    address = "192.0.2.1" + number;
    EndpointAgentContext machine = node.machine(folder.resolve("cp-" + number));
    Path file = Path.of("../golden", golden.replace("%d", "" + number));
    machine.files().propose(Files.readString(file));
    machine.files().accept();
    state = machine.files().folder().resolve("vrrp").resolve(VIP);
    held = new HeldAddresses(machine);
    own = new OwnClients(machine, tcp, held);
    PeerPages pages =
        (source, peer, digests) -> {
          asked.add(peer.toString());
          return cluster.stream()
              .filter(other -> other.alive && other.address.equals(peer.toString()))
              .findFirst()
              .flatMap(other -> other.page(source.toString()));
        };
    wakeUp = new WakeUp(machine, tcp, held, own, pages, () -> {});
  }

  Optional<String> page(String asking) {
    return own.page(ip(asking)).map(wire);
  }

  /** On lo as the agent lends it, and elsewhere as keepalived adds it. */
  void take(String nic) {
    try {
      Files.writeString(state, nic.equals("lo") ? "BACKUP then" : "MASTER now");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    add(nic);
  }

  void add(String nic) {
    node.add(VIP + "/32", nic);
    held.update(node.links());
  }

  void release(String nic) {
    node.remove(VIP + "/32", nic);
    held.update(node.links());
  }

  /** Lets time pass on all nodes, with a round at each full second. */
  static void run(List<SimulatedNode> cluster, int millis) {
    for (int passed = 0; passed < millis; passed += 10) {
      for (SimulatedNode one : cluster) {
        if (one.alive && one.node.millis() % 1000 == 0) {
          one.wakeUp.fetch(List.of(), Runnable::run);
        }
        if (one.alive) {
          var _ = one.wakeUp.step();
        }
      }
      cluster.forEach(one -> one.node.sleep(10));
    }
  }
}
