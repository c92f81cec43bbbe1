package dev.mainstay.e2e.bench.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class AgentFiguresTest {
  @Test
  void reportsLargestMemoryAndCpu() {
    // When
    AgentFigures figures =
        AgentFigures.of(
            List.of(30_720L, 40_960L, 20_480L), List.of(400L, 500L, 900L), List.of(0.54, 0.1, 0.2));

    // Then
    assertThat(figures).isEqualTo(new AgentFigures(40, 500, 0.5));
    assertThat(figures.text())
        .isEqualTo("agent: private memory 40 MiB, ready after 500 ms, 0.5 % of a core at rest");
  }

  @Test
  void readsKernelAndAgent() {
    assertThat(
            AgentFigures.privateKiB(
                "Rss:  60000 kB\nPrivate_Clean:      1000 kB\nPrivate_Dirty:     30000 kB\n"))
        .isEqualTo(31_000);
    assertThat(AgentFigures.readyMillis("# HELP\nmainstay_agent_ready_seconds 0.43\n"))
        .isEqualTo(430);
  }
}
