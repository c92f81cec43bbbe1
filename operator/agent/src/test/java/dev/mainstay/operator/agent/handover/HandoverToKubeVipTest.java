package dev.mainstay.operator.agent.handover;

import static dev.mainstay.operator.agent.node.ConfigBuilder.kubeVip;
import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.node.FakeNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The last holder answers for a virtual IP between the end of keepalived and kube-vip. */
class HandoverToKubeVipTest {
  @TempDir private Path run;
  private final FakeNode node = new FakeNode();
  private HandoverToKubeVip keep;

  @BeforeEach
  void setUp() throws IOException {
    keep = new HandoverToKubeVip(node.machine(run));
    kubeVip("192.0.2.100", "eth0").keeping().activate(run);
  }

  @Test
  void nodeAnswersBeforeKeepalivedEndsAndAfterwards() throws IOException {
    // Given
    Files.writeString(run.resolve("keepalived.pid"), "10");
    node.processes.put(10L, 'S');
    node.add("192.0.2.100/32", "eth0");

    // Then
    assertThat(keep.observe()).isTrue();
    assertThat(node.addresses()).containsExactly("192.0.2.100/32 eth0", "192.0.2.100/32 lo");
    node.signal(10, "TERM");
    node.remove("192.0.2.100/32", "eth0");
    assertAnswers();
  }

  @Test
  void itStopsWhenKubeVipOfAnotherNodeHasTheAddress() {
    // Given
    assertAnswers();

    // When
    node.neighbours.put(ip("192.0.2.100"), List.of("02:00:00:00:00:12"));

    // Then
    assertStopped();
  }

  @Test
  void itStopsWhenKubeVipOfThisNodeHasTheAddress() {
    // Given
    assertAnswers();

    // When
    node.add("192.0.2.100/32", "eth0");

    // Then
    assertThat(keep.observe()).isFalse();
    assertThat(node.addresses()).containsExactly("192.0.2.100/32 eth0");
  }

  @Test
  void itStopsWhenTheOperatorSaysSo() throws IOException {
    // Given
    assertAnswers();

    // When
    kubeVip("192.0.2.100", "eth0").activate(run);

    // Then
    assertStopped();
  }

  @Test
  void itGoesOnAfterTheAgentWasRestarted() throws IOException {
    // Given
    assertAnswers();

    // When
    keep = new HandoverToKubeVip(node.machine(run));

    // Then
    assertAnswers();
  }

  @Test
  void itStopsIfTheOperatorSaidSoWhileTheAgentWasDead() throws IOException {
    // Given
    assertAnswers();
    kubeVip("192.0.2.100", "eth0").activate(run);

    // When
    keep = new HandoverToKubeVip(node.machine(run));

    // Then
    assertStopped();
  }

  private void assertAnswers() {
    assertThat(keep.observe()).isTrue();
    assertThat(node.addresses())
        .containsExactlyInAnyOrder("192.0.2.100/32 lo", "192.0.2.100/31 eth0");
    assertThat(node.done).noneMatch(command -> command.contains("lasting"));
  }

  /** It must not begin again when nobody answers for a moment. */
  private void assertStopped() {
    assertThat(keep.observe()).isFalse();
    node.neighbours.clear();
    node.sleep(5000);
    assertThat(keep.observe()).isFalse();
    assertThat(node.addresses()).isEmpty();
  }
}
