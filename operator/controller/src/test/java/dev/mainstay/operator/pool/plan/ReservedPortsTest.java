package dev.mainstay.operator.pool.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.pool.PoolSurroundings;
import dev.mainstay.operator.pool.SimulatedPools;
import dev.mainstay.operator.protocol.net.PortSlot;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReservedPortsTest {
  private final PoolSurroundings around = new SimulatedPools().around;
  private final ControlPlaneEndpoint endpoint = around.serveVirtualIp("192.0.2.100");

  @ParameterizedTest
  @ValueSource(ints = {22, 2379, 2380, 2381, 6443, 8443, 9345, 9430, 9438, 10250, 10257, 10259})
  void portsOfTheControlPlaneAreReserved(int port) {
    assertThat(ReservedPorts.of(endpoint, around.cluster()).has(port)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {21, 53, 80, 443, 2382, 8080, 9429, 10260})
  void otherPortsAreFree(int port) {
    assertThat(ReservedPorts.of(endpoint, around.cluster()).has(port)).isFalse();
  }

  @Test
  void serviceGuardOfTheChartHasTheSamePorts() {
    // Given
    List<List<Integer>> fixed =
        ReservedPorts.of(endpoint, around.cluster()).spans().stream()
            .filter(span -> span.first() != 8443) // the endpoint's own
            .map(span -> List.of(span.first(), span.last()))
            .toList();

    // Then
    assertThat(Path.of("../../helm/mainstay/templates/service-guard.yaml"))
        .content()
        .contains(fixed.toString());
  }

  @Test
  void bothPortsAreListedInOrderWhileAnEditIsHeldBack() {
    // Given
    endpoint.setSpec(Specs.with("port: 443"));

    // Then
    assertThat(ReservedPorts.of(endpoint, around.cluster()))
        .hasToString("22,443,2379-2381,6443,8443,9345,9430-%d,10248-10259", PortSlot.HIGHEST_PORT);
  }
}
