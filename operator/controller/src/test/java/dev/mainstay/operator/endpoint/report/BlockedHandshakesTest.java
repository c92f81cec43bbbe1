package dev.mainstay.operator.endpoint.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class BlockedHandshakesTest {
  private final ObservedCluster cluster = new ObservedCluster(3).holder("cp-1");

  @Test
  void statusNamesTheRuleAndNoConditionChanges() {
    var before = ObservedCluster.truths(cluster.status());

    var status =
        cluster.listens("cp-2", 6443).listens("cp-3", 6443).blocked("cp-1", "cp-2").status();

    assertThat(ObservedCluster.truths(status)).isEqualTo(before);
    assertThat(message())
        .endsWith("Allow TCP port 6443 from the control-plane nodes to 192.0.2.12: docs/ports.md.");
    assertThat(status.warnings())
        .singleElement()
        .matches(
            one -> one.reason().equals("HandshakesBlocked") && one.subject().equals("192.0.2.12"));
    assertThat(status.conditions()).noneMatch(one -> one.message().contains("Allow TCP"));
  }

  @Test
  void portOnWhichNothingListensNeedsNoRule() {
    cluster.blocked("cp-1", "cp-2");

    assertThat(message()).doesNotContain("Allow");
    assertThat(cluster.status().warnings()).isEmpty();
  }

  @Test
  void partialFailureThatWasFoundHasItsOwnMessage() {
    cluster.listens("cp-2", 6443).blocked("cp-1", "cp-2").says("cp-2", "cp-2", "hears no peer");

    assertThat(ObservedCluster.condition(cluster.status(), "FaultTolerant").message())
        .contains("hears no peer");
    assertThat(message()).isEmpty();
  }

  private String message() {
    return cluster.status().warnings().stream()
        .map(one -> one.message())
        .collect(Collectors.joining(" "));
  }
}
