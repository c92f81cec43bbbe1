package dev.mainstay.operator.agent.runtime;

import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.FakeNode;
import dev.mainstay.operator.agent.node.HeldAddresses;
import dev.mainstay.operator.agent.watchdog.SourceWatch;
import dev.mainstay.operator.testing.ReleasedMetrics;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ReleasedAgentMetricsTest {
  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "the agent reads /proc")
  void releasedMetricsAreKept(@TempDir Path run) throws IOException {
    // Given
    EndpointAgentContext machine = new FakeNode().machine(run);
    var connections =
        new BackgroundWatches(
            machine, new HeldAddresses(machine), new SourceWatch(machine, _ -> {}), 9430);

    // When
    String page = new Figures("dev").text() + connections.metrics();

    // Then
    ReleasedMetrics.assertKept("agent", page);
  }
}
