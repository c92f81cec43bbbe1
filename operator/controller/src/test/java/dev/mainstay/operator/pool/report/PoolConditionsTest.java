package dev.mainstay.operator.pool.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.mainstay.api.v1alpha1.AddressPoolStatus;
import dev.mainstay.api.v1alpha1.AddressPoolStatus.AddressStatus;
import dev.mainstay.operator.pool.SimulatedPools;
import dev.mainstay.operator.pool.plan.Pool;
import dev.mainstay.operator.pool.plan.Problem;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PoolConfig;
import dev.mainstay.operator.protocol.pool.PoolReport.State;
import dev.mainstay.operator.status.PoolReason;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class PoolConditionsTest {
  private static final Map<String, String> WELL =
      Map.of(
          "Ready", "True",
          "Reconciling", "False",
          "Stalled", "False",
          "Available", "True",
          "FaultTolerant", "True");

  private final SimulatedPools sim =
      new SimulatedPools().pool("lan", "addresses: [192.0.2.200/30]").service("web", "").settle();

  static Stream<Arguments> changes() {
    return Stream.of(
        change("", _ -> {}),
        change("", s -> s.around.kill(3)),
        change("Ready Stalled: InvalidRange", s -> s.pool("lan", "addresses: [x]")),
        change("Ready Stalled: AddressesInUse", s -> s.pool("lan", "addresses: [192.0.2.201]")),
        change("Ready Stalled: AddressesInUse", s -> s.deletePool("lan")),
        change("", s -> IntStream.rangeClosed(4, 9).forEach(n -> s.around.node(n, true, true))),
        change("Ready Reconciling: WaitingForAgents", s -> s.around.silent.add("n3")),
        change(
            "Ready Reconciling: Rolling",
            s -> {
              s.around.kill(3);
              s.around.node(4, true, true);
            }),
        change("FaultTolerant: NoBackup", s -> List.of(2, 3).forEach(s.around::kill)),
        change("Available FaultTolerant: NoReadyPod", s -> s.around.states.put("n1", State.NO_POD)),
        change("Available FaultTolerant: NoHolder", s -> s.around.states.put("n1", State.WAITING)),
        change(
            "Ready Available FaultTolerant: SeveralHolders",
            s -> s.around.states.put("n2", State.HOLDS)));
  }

  /** {@code expected}: the conditions that differ from those of a sound pool, and their reason. */
  @ParameterizedTest(name = "{index} {0}")
  @MethodSource("changes")
  void conditionsNameTheFault(String expected, Consumer<SimulatedPools> change) {
    // When
    change.accept(sim);
    AddressPoolStatus status = sim.settleAndWait().status("lan");

    // Then
    assertThat(status.conditions()).hasSameSizeAs(WELL.keySet());
    assertThat(faults(status)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void onlyADeletedPoolNamesTheWayBack(boolean deleted) {
    // When
    if (deleted) {
      sim.deletePool("lan");
    } else {
      sim.pool("lan", "addresses: [192.0.2.201]");
    }
    AddressPoolStatus status = sim.settleAndWait().status("lan");

    // Then
    assertThat(status.conditions())
        .filteredOn(condition -> condition.type().equals("Stalled"))
        .singleElement()
        .extracting(condition -> condition.message(), STRING)
        .contains("Delete the Services")
        .endsWith(
            deleted
                ? "kubectl patch addresspool lan --type merge -p '{\"metadata\":{\"finalizers\":[]}}'"
                : "another pool or address.");
  }

  @Test
  void peersNameANodeThatCannotReportInOneEvent() {
    Pool before = sim.pools.get("lan");
    sim.around.kill(3);
    sim.around.unreachable.addAll(List.of("n2", "n3"));

    AddressPoolStatus status = sim.settleAndWait().status("lan");

    assertThat(PoolStatusFactory.newPartialFailures(before, status))
        .singleElement()
        .asString()
        .contains("Node n3: ", "no TCP handshake from n1");
    assertThat(PoolStatusFactory.newPartialFailures(sim.pools.get("lan"), status)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"'', true", "'detectPartialFailures: false', false"})
  void agentsLearnWhetherToDetectPartialFailures(String field, boolean expected) {
    sim.pool("lan", "addresses: [192.0.2.200/30], failover: {" + field + "}").settle();

    assertThat(PoolConfig.read(sim.config("lan").text()).detectsPartialFailures())
        .isEqualTo(expected);
  }

  @Test
  void refusedNewPoolDoesNotBlameTheNodes() {
    // When
    AddressPoolStatus status = sim.pool("new", "addresses: [x]").settleAndWait().status("new");

    // Then
    assertThat(status.conditions())
        .filteredOn(condition -> condition.type().equals("FaultTolerant"))
        .singleElement()
        .satisfies(
            condition ->
                assertThat(condition.message()).contains("the problem in the condition Stalled"));
  }

  @Test
  void statusShowsAddressesAndNodes() {
    // When
    sim.around.foreign.add(IpAddress.of("192.0.2.203"));
    sim.around.kill(3);
    AddressPoolStatus status = sim.settle().status("lan");

    // Then
    assertThat(List.of(status.used(), status.free())).containsExactly(1, 2);
    assertThat(status.readyNodes()).isEqualTo("2/3");
    assertThat(status.addresses())
        .containsExactly(
            new AddressStatus("192.0.2.200", List.of("shop/web"), "n1", List.of("n2")));
    assertThat(status.nodes().getLast().problem()).startsWith("it is not Ready");
  }

  @Test
  void refusedWriteKeepsWhatTheStatusKnows() {
    // When
    var status = PoolStatusFactory.failed(sim.pools.get("lan"), "forbidden", 2, sim.time);

    // Then
    assertThat(faults(status))
        .isEqualTo("Ready Reconciling Available FaultTolerant: ReconcileFailed");
    assertThat(status.addresses()).isEqualTo(sim.status("lan").addresses());
  }

  @Test
  void stallIsAnEventOnlyOnce() {
    // Given
    Pool before = sim.pools.get("lan");

    // When
    AddressPoolStatus status = sim.pool("lan", "addresses: [x]").settle().status("lan");

    // Then
    assertThat(PoolStatusFactory.newlyStalled(before, status).map(Problem::reason))
        .contains(PoolReason.INVALID_RANGE);
    assertThat(PoolStatusFactory.newlyStalled(sim.pools.get("lan"), status)).isEmpty();
  }

  private static String faults(AddressPoolStatus status) {
    return status.conditions().stream()
        .filter(c -> !c.status().equals(WELL.get(c.type())))
        .sorted(
            Comparator.comparingInt(
                c -> "Ready Reconciling Stalled Available FaultTolerant".indexOf(c.type())))
        .collect(
            Collectors.groupingBy(
                c -> c.reason(), Collectors.mapping(c -> c.type(), Collectors.joining(" "))))
        .entrySet()
        .stream()
        .map(entry -> entry.getValue() + ": " + entry.getKey())
        .collect(Collectors.joining("; "));
  }

  private static Arguments change(String expected, Consumer<SimulatedPools> change) {
    return arguments(expected, change);
  }
}
