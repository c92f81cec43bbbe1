package dev.mainstay.operator.endpoint.rollout;

import static dev.mainstay.operator.endpoint.rollout.RolloutTest.formed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.RemoveConfig;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Wait;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.WriteConfig;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which configurations are written while two nodes have the same virtual IP. */
class WritesWhileContestedTest {
  private static final String DOUBT = "Virtual IP 192.0.2.100 on a and b.";

  @Test
  void thirdNodeDoesNotStartVrrp() {
    // Given
    FakeCluster cluster = split("a", "b", "c");
    cluster.written.remove("c");
    cluster.running.remove("c");

    // When
    RolloutStep step = cluster.next();

    // Then
    assertThat(step)
        .isEqualTo(
            new Wait(
                EndpointReason.WAITING_FOR_HOLDER,
                "Node c starts VRRP when only one node has each virtual IP. " + DOUBT));
  }

  @Test
  void leavingHolderStopsWithoutHandOver() {
    // Given
    FakeCluster cluster = split("a", "b", "c");
    cluster.candidates.remove("b");
    cluster.unselected.add("b");

    // When
    RolloutStep step = cluster.next();

    // Then
    assertThat(step).isEqualTo(new RemoveConfig("b"));
  }

  /** keepalived ignores advertisements from nodes that are not in its list of peers. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          another priority,               priority 100,            priority 200,            false
          another interval,               advert_int 0.10,         advert_int 0.05,         false
          a member is not known yet,      ,                        192.0.2.12 min_ttl 255,  true
          a member is known no more,      192.0.2.12 min_ttl 255,  ,                        false
          a node that only joins later,   ,                        192.0.2.14 min_ttl 255,  false
          another router id,              virtual_router_id 51,    virtual_router_id 52,    true
          """)
  void onlyMissingPeersAndRouterIdsAreWritten(
      String what, String writtenLine, String wantedLine, boolean isWritten) {
    // Given
    FakeCluster cluster = split("a", "b", "c");
    String text = cluster.text("c").replace("}", "    %s\n}");
    String old = text.formatted(writtenLine == null ? "" : writtenLine);
    cluster.written.put("c", old);
    cluster.running.put("c", old);
    String wanted = text.formatted(wantedLine == null ? "" : wantedLine);
    cluster.texts.put("c", wanted);
    cluster.want("v2"); // the roll-out waits, because it would replace healthy pods

    // When
    List<RolloutStep> steps = cluster.run();

    // Then
    assertThat(steps.contains(new WriteConfig("c", wanted)))
        .as("%s: %s", what, steps)
        .isEqualTo(isWritten);
    assertThat(steps.getLast()).isEqualTo(new Wait(EndpointReason.WAITING_FOR_HOLDER, DOUBT));
  }

  private static FakeCluster split(String... nodes) {
    FakeCluster cluster = formed(nodes);
    cluster.rivals = Set.of("a", "b");
    cluster.doubt = DOUBT;
    return cluster;
  }
}
