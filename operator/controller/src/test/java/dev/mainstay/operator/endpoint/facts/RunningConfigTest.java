package dev.mainstay.operator.endpoint.facts;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.dataplane.haproxy.HaproxyRenderer;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunningConfigTest {
  /** The API servers have port 6443, so HAProxy listens on another one there. */
  @ParameterizedTest
  @ValueSource(ints = {6443, 8443, 65535})
  void portOfClientsIsReadFromWhatTheRendererWrote(int port) {
    // Given
    var builder =
        new SnapshotBuilder(Specs.with("port: " + port)).node("cp-1", ip("192.0.2.11"), false);
    EndpointFacts seen =
        builder.running("lb", HaproxyRenderer.render(builder.build().plan())).build();

    // When
    var running = RunningConfig.of(List.of(), seen.pods(), seen.configMaps().values());

    // Then
    assertThat(running.ports()).containsExactly(port);
  }
}
