package dev.mainstay.operator.agent.node;

import static dev.mainstay.operator.agent.node.ConfigBuilder.ADDRESS;
import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The folder that the agent shares with keepalived. Links to /dev/full make it seem full. */
class RunFolderTest {
  private static final Path FULL = Path.of("/dev/full");
  private static final VrrpState BACKUP = new VrrpState("BACKUP", "2026-01-01T00:00:00.000Z");
  private static final VrrpState STOP = new VrrpState("STOP", "2026-01-01T00:00:01.000Z");

  @TempDir private Path run;
  private final FakeNode node = new FakeNode();
  private RunFolder files;

  @BeforeEach
  void setUp() throws IOException {
    files = new RunFolder(run);
  }

  @Test
  void readsProcessesAndAnswerOfKeepalived() throws IOException {
    // Given
    Files.writeString(run.resolve("keepalived.pid"), "10\n");
    Files.writeString(run.resolve("vrrp.pid"), "rubbish");
    Files.writeString(run.resolve("json/keepalived.json"), "{}");
    node.processes.put(10L, 'S');

    // When
    Keepalived seen = files.keepalived(node);

    // Then
    assertThat(seen)
        .isEqualTo(new Keepalived(new Keepalived.Task(10, 'S'), Keepalived.Task.NONE, true, true));
    files.clearAnswer();
    assertThat(files.keepalived(node).answered()).isFalse();
  }

  @Test
  void fullFolderIsNoticed() throws IOException {
    // Given
    assumeTrue(Files.exists(FULL), "this system has no " + FULL);
    Files.createSymbolicLink(run.resolve("room"), FULL);

    // Then
    assertThat(files.keepalived(node).room()).isFalse();
    assertThat(files.keepalived(node).room()).as("nothing remains of the attempt").isTrue();
  }

  @Test
  void newStateIsRecordedWhileFolderIsFull() throws IOException {
    // Given
    assumeTrue(Files.exists(FULL), "this system has no " + FULL);
    files.remember(ADDRESS, BACKUP);
    Files.createSymbolicLink(run.resolve("vrrp.new"), FULL);

    // When
    files.remember(ADDRESS, STOP);

    // Then
    assertThat(files.states()).containsEntry(ADDRESS, STOP);
  }

  @Test
  void changesOfSourceAddressAreNewsOnlyOnce() throws IOException {
    assertThat(files.sourceLost(ip("192.0.2.11"), false)).isFalse();
    assertThat(run.resolve("source-192.0.2.11")).hasContent("0\n");
    assertThat(files.sourceLost(ip("192.0.2.11"), true)).isTrue();
    assertThat(files.sourceLost(ip("192.0.2.11"), true)).isFalse();
    assertThat(run.resolve("source-192.0.2.11")).hasContent("1\n");
    assertThat(files.sourceLost(ip("192.0.2.11"), false)).isTrue();
  }
}
