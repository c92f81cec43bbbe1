package dev.mainstay.operator.pool.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.pool.SimulatedPools;
import dev.mainstay.operator.protocol.pool.PoolReport.State;
import dev.mainstay.operator.status.ConditionType;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who has an address, and when a Service is told. At the start n1 has it. */
class HolderStatusTest {
  private final SimulatedPools sim =
      new SimulatedPools().pool("lan", "addresses: [192.0.2.200]").service("web", "").settle();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          N1              | N2      | N3      | CONDITION            | MESSAGE
          BACKUP          | HOLDS   | BACKUP  | True AsExpected      | Node n2 has 192.0.2.200.
          HOLDS           | NO_POD  | NO_POD  | True NoBackup        | a ready pod on one of: n2, n3.
          HOLDS           |         | WAITING | True NoBackup        | Add a node to AddressPool lan
          HOLDS           | HOLDS   | BACKUP  | False SeveralHolders | The nodes n1, n2 all have
          NO_POD          | NO_POD  | NO_POD  | False NoReadyPod     | one of: n1, n2, n3.
          FOREIGN         | WAITING | WAITING | False ForeignOwner   | another machine
          PROXY_UNHEALTHY | WAITING | WAITING | False NoHolder       | kube-proxy is unhealthy on n1
          WAITING         | WAITING | WAITING | False NoHolder       | kubectl describe addresspool lan
                          | BACKUP  | NO_POD  | Unknown NotObserved  | n1 may have it
          """)
  void serviceIsToldWhatTheNodesReport(
      State first, State second, State third, String condition, String message) {
    // When
    report(first, second, third);
    sim.settleAndWait();

    // Then
    assertThat(held().getStatus() + " " + held().getReason()).isEqualTo(condition);
    assertThat(held().getMessage()).contains(message);
  }

  @ParameterizedTest
  @CsvSource({"5, AsExpected", "6, NoHolder"})
  void badNewsWaitsForSomeSeconds(int seconds, String reason) {
    // Given
    report(State.WAITING, State.BACKUP, State.BACKUP);

    // When
    sim.settle().time.pass(Duration.ofSeconds(seconds));
    sim.settle();

    // Then
    assertThat(held().getReason()).isEqualTo(reason);
    assertThat(sim.states.get("lan").atRest()).isEqualTo(reason.equals("NoHolder"));
  }

  @Test
  void moveThatLooksLikeTwoHoldersIsOnlyReportedAsMove() {
    // Given
    sim.events.clear();
    report(State.HOLDS, State.HOLDS, State.BACKUP);
    sim.settle();

    // When
    report(null, State.HOLDS, State.BACKUP);
    sim.round();

    // Then
    assertThat(sim.events).isEmpty();
    assertThat(sim.states.get("lan").moves().values())
        .containsExactly("192.0.2.200 has moved from node n1 to node n2.");
  }

  @ParameterizedTest
  @CsvSource({"HOLDS, NoBackup", "NO_POD, NoReadyPod"})
  void newLeaderTakesNoBadNewsBack(State first, String reason) {
    // Given
    report(first, State.NO_POD, State.NO_POD);
    sim.settleAndWait();

    // When
    sim.changeLeader();

    // Then
    assertThat(sim.round()).as("a round writes").isFalse();
    assertThat(held().getReason()).isEqualTo(reason);
  }

  @Test
  void holderOfAnEndpointsAddressComesFromItsStatus() {
    // Given
    sim.around.serveVirtualIp("192.0.2.100");

    // When
    sim.pool("api", "controlPlaneEndpoint: main").service("web", "pool=api").settle();

    // Then
    assertThat(held().getMessage()).isEqualTo("Node n1 has 192.0.2.100.");
  }

  @Test
  void impairedHolderIsReportedAlsoIfItsNodeIsNotReady() {
    // Given
    sim.around.node(1, true, false);
    sim.around.holderFault = "its rules are missing";

    // When
    sim.settleAndWait();

    // Then
    assertThat(held().getMessage())
        .startsWith("Node n1 has 192.0.2.200, but its rules are missing.");
    assertThat(sim.status("lan").conditions())
        .map(c -> c.type() + " " + c.status() + " " + c.reason())
        .contains("Ready False HolderImpaired", "Available False HolderImpaired");
  }

  @ParameterizedTest
  @CsvSource({"NO_POD, NoReadyPod", "PROXY_UNHEALTHY, NoHolder", "HOLDS, NoBackup"})
  void serviceNamesTheDeadNodeThatKeepsAnotherFromJoining(State survivor, String reason) {
    // Given a pool with two nodes
    sim.around.nodes.remove("n3");
    sim.settle().around.kill(1);
    sim.around.states.put("n2", survivor);
    sim.settleAndWait();
    String withoutNewNode = held().getMessage();

    // When
    sim.around.node(4, true, true);
    sim.settleAndWait();

    // Then
    assertThat(withoutNewNode).doesNotContain("delete");
    assertThat(sim.config("lan").speakers()).doesNotContain("n4");
    assertThat(held().getReason()).isEqualTo(reason);
    assertThat(held().getMessage())
        .contains(
            "n4 cannot join the pool without an answer from n1",
            "once the machine is off",
            "kubectl delete node n1");

    // When the user follows that advice
    sim.around.nodes.remove("n1");
    sim.settleAndWait();

    // Then
    assertThat(sim.config("lan").speakers()).contains("n4");
    assertThat(held().getMessage()).doesNotContain("delete");
  }

  /** Null: the node does not answer. */
  private void report(State... states) {
    for (int i = 0; i < states.length; i++) {
      if (states[i] == null) {
        sim.around.silent.add("n" + (i + 1));
      } else {
        sim.around.states.put("n" + (i + 1), states[i]);
      }
    }
  }

  private Condition held() {
    return sim.condition("web", ConditionType.ADDRESS_HELD).orElseThrow();
  }
}
