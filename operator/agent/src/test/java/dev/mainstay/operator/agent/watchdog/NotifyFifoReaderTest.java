package dev.mainstay.operator.agent.watchdog;

import static dev.mainstay.operator.agent.node.ConfigBuilder.ADDRESS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.FakeNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the agent takes from keepalived's notify FIFO. */
class NotifyFifoReaderTest {
  @TempDir private Path run;
  private final FakeNode node = new FakeNode();

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void readingEndsWhenKeepalivedIsKilled() throws Exception {
    // Given
    EndpointAgentContext machine = node.machine(run);
    String fifo = machine.files().fifo().toString();
    new ProcessBuilder("mkfifo", fifo).start().waitFor();
    String keepalived = "exec >$0; echo INSTANCE 192.0.2.100 MASTER 170; kill -KILL $$";
    new ProcessBuilder("sh", "-c", keepalived, fifo).start();

    // When
    new NotifyFifoReader(machine).readToEnd();

    // Then
    assertThat(node.log).containsExactly("192.0.2.100 is now MASTER (priority 170)");
  }

  @Test
  void keepsNewestStateAndTheTimeOfItsBeginning() throws IOException {
    // Given
    EndpointAgentContext machine = node.machine(run);
    var reader = new NotifyFifoReader(machine);

    // When
    reader.event("INSTANCE \"192.0.2.100\" BACKUP 170");
    node.sleep(5);
    reader.event("INSTANCE \"192.0.2.100\" MASTER 170");
    node.sleep(5);
    reader.event("INSTANCE \"192.0.2.100\" MASTER 170");
    reader.event("INSTANCE \"192.0.2.100\" MASTER_RX_LOWER_PRI 170");
    reader.event("GROUP \"192.0.2.100\" FAULT 170");
    reader.event("INSTANCE \"other\" FAULT 170");
    reader.event("rubbish");

    // Then
    assertThat(machine.files().states().get(ADDRESS).name()).isEqualTo("MASTER");
    assertThat(machine.files().states().get(ADDRESS).since()).isEqualTo("2026-01-01T00:00:00.005Z");
    assertThat(node.log)
        .containsExactly(
            "192.0.2.100 is now BACKUP (priority 170)", "192.0.2.100 is now MASTER (priority 170)");
  }
}
