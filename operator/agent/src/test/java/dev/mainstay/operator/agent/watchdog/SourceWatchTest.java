package dev.mainstay.operator.agent.watchdog;

import static dev.mainstay.operator.agent.node.ConfigBuilder.keepalived;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.node.FakeNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What keepalived learns about the address from which it speaks VRRP. */
class SourceWatchTest {
  @TempDir private Path run;
  private final FakeNode node = new FakeNode();
  private SourceWatch watch;

  @BeforeEach
  void setUp() throws IOException {
    watch = new SourceWatch(node.machine(run), _ -> {});
    keepalived().activate(run);
    watch.observe(node.links());
  }

  @Test
  void lossIsToldAndLogged() {
    // When
    node.remove("192.0.2.11/24", "eth0");
    watch.observe(node.links());
    watch.observe(node.links());

    // Then
    assertThat(run.resolve("source-192.0.2.11")).hasContent("1\n");
    assertThat(node.log).containsExactly("VRRP source address 192.0.2.11 is gone");
  }

  @Test
  void excludedNodeMayNotHoldUntilTheExclusionEnds() {
    // When
    watch.exclude(true);
    watch.observe(node.links());

    // Then
    assertThat(run.resolve("source-192.0.2.11")).hasContent("1\n");
    watch.exclude(false);
    assertThat(run.resolve("source-192.0.2.11")).hasContent("0\n");
  }

  /** Even the loopback interface is missing then. */
  @Test
  void lookThatFailsSaysNothing() {
    // When
    node.remove("192.0.2.11/24", "eth0");
    node.remove("127.0.0.1/8", "lo");
    watch.observe(node.links());

    // Then
    assertThat(run.resolve("source-192.0.2.11")).hasContent("0\n");
  }
}
