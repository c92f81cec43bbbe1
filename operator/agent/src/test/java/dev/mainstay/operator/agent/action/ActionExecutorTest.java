package dev.mainstay.operator.agent.action;

import static dev.mainstay.operator.agent.node.ConfigBuilder.ADDRESS;
import static dev.mainstay.operator.agent.node.ConfigBuilder.VIP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.action.Action.Announce;
import dev.mainstay.operator.agent.action.Action.Lend;
import dev.mainstay.operator.agent.action.Action.Remove;
import dev.mainstay.operator.agent.action.Action.Return;
import dev.mainstay.operator.agent.action.Action.Settle;
import dev.mainstay.operator.agent.action.AddressSelection.Copies;
import dev.mainstay.operator.agent.node.FakeNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands behind the agent's actions. */
class ActionExecutorTest {
  @TempDir private Path run;
  private final FakeNode node = new FakeNode();
  private ActionExecutor executor;

  @BeforeEach
  void setUp() throws IOException {
    executor = new ActionExecutor(node.machine(run));
  }

  /** Some neighbours miss a single packet. */
  @Test
  void addressIsAnnouncedThreeTimes() {
    // When
    executor.carryOut(List.of(new Announce(ADDRESS, "eth0")));

    // Then
    assertThat(node.done).hasSize(3).containsOnly("advertise 192.0.2.100 on eth0");
    assertThat(node.millis()).isEqualTo(40);
  }

  @Test
  void lentAddressHasLifetime() {
    // When
    executor.carryOut(List.of(new Lend(ADDRESS, 3), new Return(ADDRESS)));

    // Then
    assertThat(node.done)
        .containsExactly("add 192.0.2.100/32 to lo lasting 3", "remove 192.0.2.100/32 from lo");
  }

  @Test
  void settledAddressLeavesLoopback() {
    // When
    executor.carryOut(List.of(new Lend(ADDRESS, 60), new Settle(VIP)));

    // Then
    assertThat(node.addresses()).containsExactly("192.0.2.100/32 eth0");
  }

  @Test
  void removalIsLoggedWithItsReason() {
    // Given
    node.add("192.0.2.100/24", "eth1");

    // When
    executor.carryOut(List.of(new Remove(new Copies(ADDRESS, null), "a test wants it")));

    // Then
    assertThat(node.addresses()).isEmpty();
    assertThat(node.log).containsExactly("removing 192.0.2.100/24 from eth1: a test wants it");
  }
}
