package dev.mainstay.operator.agent.addresses;

import static dev.mainstay.operator.agent.node.ConfigBuilder.ADDRESS;
import static dev.mainstay.operator.agent.node.ConfigBuilder.keepalived;
import static dev.mainstay.operator.agent.node.SnapshotBuilder.at;
import static dev.mainstay.operator.agent.node.SnapshotBuilder.changes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.Action.Announce;
import dev.mainstay.operator.agent.action.Action.Lend;
import dev.mainstay.operator.agent.action.Action.Return;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** For how long a node answers for an address before its keepalived takes it over. */
class TakeoverTest {
  private static final Lend LENT = new Lend(ADDRESS, 3);

  private final Takeover takeover = new Takeover();

  /**
   * The address is added to the loopback interface, because keepalived removes it from its own
   * interface when it reloads.
   */
  @Test
  void addressIsOnLoopbackUntilKeepalivedHasIt() {
    assertThat(changes(takeover.begin(taking("BACKUP"))))
        .containsExactly(LENT, new Announce(ADDRESS, "eth0"));
    assertThat(takeover.next(taking("BACKUP"), "")).containsExactly(LENT);
    assertThat(changes(takeover.next(taking("MASTER"), ""))).containsExactly(new Return(ADDRESS));
    assertThat(takeover.next(taking("MASTER"), "")).isEmpty();
  }

  /**
   * On a busy node keepalived takes seconds to reload. Other hosts already send packets for the
   * address to this node.
   */
  @Test
  void loopbackAddressIsRenewedForLimitedTime() {
    // Given
    takeover.begin(taking("BACKUP"));

    // When
    List<Action> actions = new ArrayList<>();
    for (int round = 0; round < 80; round++) {
      actions.addAll(takeover.next(taking("BACKUP"), ""));
    }

    // Then
    assertThat(actions).hasSize(60).containsOnly(LENT);
  }

  /** The address has a limited lifetime. The agent stops renewing it, and the kernel removes it. */
  @Test
  void loopbackAddressExpiresWhenSwitchoverIsOver() {
    // Given
    takeover.begin(taking("BACKUP"));

    // When
    takeover.begin(at(0).state("BACKUP").observe());

    // Then
    assertThat(takeover.next(at(0).state("BACKUP").observe(), "")).isEmpty();
  }

  @ParameterizedTest(name = "state {0}, fault ''{1}''")
  @CsvSource({"FAULT, ''", "BACKUP, keepalived is not running"})
  void loopbackAddressIsNotRenewedIfKeepalivedCannotTakeIt(String state, String fault) {
    // Given
    takeover.begin(taking("BACKUP"));

    // Then
    assertThat(takeover.next(taking(state), fault)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"FAULT", "MASTER"})
  void onlyBackupAddsLoopbackAddress(String state) {
    assertThat(takeover.begin(taking(state))).isEmpty();
    assertThat(takeover.next(taking(state), "")).isEmpty();
  }

  private static NodeSnapshot taking(String state) {
    return at(0).with(keepalived().taking()).state(state).observe();
  }
}
