package dev.mainstay.operator.agent.handover;

import static dev.mainstay.operator.agent.node.ConfigBuilder.kubeVip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.action.Action;
import dev.mainstay.operator.agent.action.Action.Remove;
import dev.mainstay.operator.agent.action.Action.Signal;
import dev.mainstay.operator.agent.node.SnapshotBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** keepalived ends when the node changes to kube-vip. */
class KeepalivedShutdownTest {
  private final KeepalivedShutdown shutdown = new KeepalivedShutdown();

  @Test
  void keepalivedGoesOnWhileItsConfigurationIsInForce() {
    assertThat(shutdown.next(SnapshotBuilder.at(0).observe(), ":ms0")).isEmpty();
  }

  @Test
  void keepalivedIsToldToStopOnce() {
    assertThat(signals(0, "SS")).containsExactly(new Signal(10, "TERM"));
    assertThat(signals(1000, "SS")).isEmpty();
    assertThat(signals(2000, "--")).isEmpty();
  }

  @Test
  void keepalivedThatHangsIsKilledAndItsAddressesRemoved() {
    // Given
    assertThat(signals(0, "TT")).isNotEmpty();

    // When
    List<Action> actions = next(3000, "TT");

    // Then
    assertThat(actions)
        .filteredOn(Signal.class::isInstance)
        .containsExactly(new Signal(11, "KILL"), new Signal(10, "KILL"));
    assertThat(actions).last().isInstanceOf(Remove.class);
  }

  private List<Action> signals(long millis, String processes) {
    return next(millis, processes).stream().filter(Signal.class::isInstance).toList();
  }

  private List<Action> next(long millis, String processes) {
    return shutdown.next(
        SnapshotBuilder.at(millis)
            .with(kubeVip("192.0.2.100", "eth0"))
            .processes(processes)
            .observe(),
        ":ms0");
  }
}
