package dev.mainstay.operator.agent.watchdog;

import static dev.mainstay.operator.agent.node.ConfigBuilder.ADDRESS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.action.ActionExecutor;
import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.agent.node.ConfigBuilder;
import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.FakeArp;
import dev.mainstay.operator.agent.node.FakeNode;
import dev.mainstay.operator.agent.node.Keepalived;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.agent.node.VrrpState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A holder whose keepalived fails, with the probes for another holder. */
class AddressGuardTest {
  private static final String HELD = "192.0.2.100/32 eth0";
  private static final AgentConfig CONFIG = ConfigBuilder.keepalived().config();

  @TempDir private Path run;

  private final class Holder {
    final FakeNode node = new FakeNode();
    final FakeArp arp = new FakeArp(node);
    final AddressGuard guard;
    char process;
    boolean answers = true;
    String state = "MASTER";

    Holder(String mac, char process) throws IOException {
      this.process = process;
      node.mac = mac;
      node.add("192.0.2.100/32", "eth0");
      EndpointAgentContext machine = node.machine(run);
      guard =
          new AddressGuard(
              machine,
              arp,
              new KeepalivedWatchdog(":ms0", "file", 600),
              new ActionExecutor(machine)::carryOut);
    }

    void run(int millis, String... others) {
      node.neighbours.put(ADDRESS, List.of(others));
      var task = new Keepalived.Task(10, process);
      for (int passed = 0; passed < millis; passed += 100) {
        guard.look(
            new NodeSnapshot(
                node.millis(),
                CONFIG,
                false,
                Map.of(ADDRESS, new VrrpState(state, "")),
                new Keepalived(task, task, answers, true),
                node.links(),
                Map.of()),
            _ -> true);
        node.sleep(100);
      }
    }

    String[] replies() {
      return node.addresses().isEmpty() ? new String[0] : new String[] {node.mac};
    }
  }

  @ParameterizedTest(name = "process {0}, new holder {1}: within {2} ms")
  @CsvSource({"Z, a, 1000, false", "Z, c, 1000, false", "T, c, 1000, true", "S, c, 2000, true"})
  void staleCopyIsRemoved(char process, String other, int millis, boolean killed)
      throws IOException {
    var holder = new Holder("b", process);
    holder.answers = false;

    holder.run(millis, other);

    assertThat(holder.node.addresses()).isEmpty();
    assertThat(holder.node.done.contains("kill -KILL 10")).isEqualTo(killed);
  }

  @ParameterizedTest
  @CsvSource({"9000, false", "11000, true"})
  void onlyCopyStaysAndCostsFewProbes(int millis, boolean killed) throws IOException {
    var holder = new Holder("b", 'T');

    holder.run(millis, "b"); // the node's own answer proves nothing

    assertThat(holder.node.done).noneMatch(line -> line.startsWith("remove "));
    assertThat(holder.node.done.contains("kill -KILL 10")).isEqualTo(killed);
    assertThat(holder.arp.probes).isBetween(1, 3 * millis / 1000 + 6);
  }

  @Test
  void answerThatIsReadLateProvesNothing() throws IOException {
    var holder = new Holder("b", 'T');
    holder.run(500, "a");
    holder.node.sleep(3000);

    holder.run(100);

    assertThat(holder.node.addresses()).contains(HELD);
  }

  @ParameterizedTest
  @CsvSource({"STOP, , true", "INIT, , true", "STOP, a, false", "BACKUP, , false"})
  void addressThatKeepalivedRemovedAtItsEndReturnsUnlessItWasHandedOver(
      String state, String other, boolean returns) throws IOException {
    var holder = new Holder("b", 'S');
    String[] others = other == null ? new String[0] : new String[] {other};
    holder.run(1000);
    holder.state = state;
    holder.node.remove("192.0.2.100/32", "eth0");
    holder.run(1000, others);
    holder.process = 'Z';

    holder.run(1000, others);

    assertThat(holder.node.addresses().contains(HELD)).isEqualTo(returns);
  }

  @Test
  void addressOutlastsTheStartOfKeepalived() throws IOException {
    var holder = new Holder("b", 'Z');
    holder.run(2000);
    holder.process = 'S';
    holder.state = "BACKUP";
    holder.node.remove("192.0.2.100/32", "eth0");

    holder.run(700);
    assertThat(holder.node.addresses()).containsOnly(HELD, "192.0.2.100/32 lo");

    holder.state = "MASTER";
    holder.run(100);
    assertThat(holder.node.addresses()).containsExactly(HELD);
    assertThat(holder.guard.isProbing()).isFalse();
  }

  /** If the junior node fails later by just the senior's patience, both remove it for a moment. */
  @ParameterizedTest(name = "the junior node fails {0} ms later")
  @CsvSource({
    "-900, 0",
    "-400, 0",
    "0, 0",
    "100, 0",
    "200, 0",
    "300, 700",
    "400, 700",
    "500, 700",
    "600, 0",
    "1000, 0"
  })
  void oneOfTwoCopiesStays(int delay, int longestGap) throws IOException {
    var senior = new Holder("a", 'S');
    var junior = new Holder("b", 'S');
    int gap = 0;

    for (int millis = -1000; millis < 5000; millis += 100) {
      senior.process = millis < 0 ? 'S' : 'Z';
      junior.process = millis < delay ? 'S' : 'Z';
      senior.run(100, junior.replies());
      junior.run(100, senior.replies());
      gap += senior.replies().length + junior.replies().length == 0 ? 100 : 0;
    }

    assertThat(gap).isLessThanOrEqualTo(longestGap);
    assertThat(senior.replies().length + junior.replies().length).isOne();
  }
}
