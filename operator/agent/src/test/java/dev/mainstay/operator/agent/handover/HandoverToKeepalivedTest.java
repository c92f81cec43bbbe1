package dev.mainstay.operator.agent.handover;

import static dev.mainstay.operator.agent.node.ConfigBuilder.keepalived;
import static dev.mainstay.operator.agent.node.ConfigBuilder.vrrp;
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

/** keepalived waits until another program has given the virtual IP up. */
class HandoverToKeepalivedTest {
  @TempDir private Path run;
  private final FakeNode node = new FakeNode();
  private HandoverToKeepalived wait;

  @BeforeEach
  void setUp() throws IOException {
    wait = new HandoverToKeepalived(node.machine(run));
    node.neighbours.put(ip("192.0.2.12"), List.of("02:00:00:00:00:12"));
    keepalived().awaiting(2112).activate(run);
    Files.writeString(run.resolve("awaits"), "");
  }

  @Test
  void keepalivedStartsWhenNobodyHasTheAddress() {
    assertThat(wait.observe()).isFalse();
    assertThat(run.resolve("free")).exists();
    assertThat(node.asked).as("questions by ARP").isEqualTo(2);
    assertThat(node.addresses()).containsExactly("192.0.2.100/32 lo");
    assertThat(wait.observe()).isFalse();
  }

  @Test
  void lowerPriorityAsksOnceMoreAfterTheHighestHasHadAHeadStart() throws IOException {
    // Given
    keepalived(vrrp("192.0.2.100", "eth0", 85)).awaiting(2112).activate(run);
    long before = node.millis();

    // When
    assertThat(wait.observe()).isFalse();

    // Then
    assertThat(node.millis() - before).isEqualTo(400);
    assertThat(node.asked).as("questions by ARP").isEqualTo(3);
    assertThat(run.resolve("free")).exists();
  }

  @Test
  void addressStaysWhileOtherProgramRunsOnAnyNode() {
    // Given
    node.listening.add("192.0.2.12:2112");

    // Then
    assertStaysWaiting();
  }

  @Test
  void addressStaysWhileThisNodeHasIt() {
    // Given
    node.add("192.0.2.100/32", "eth0");

    // Then
    assertStaysWaiting();
  }

  @Test
  void addressStaysWhileAnotherMachineAnswersForIt() {
    // Given
    node.neighbours.put(ip("192.0.2.100"), List.of("02:00:00:00:00:99"));

    // Then
    assertStaysWaiting();
  }

  /** Without its network, a node hears nobody. That says nothing about the address. */
  @Test
  void addressStaysWhileNobodyAnswersAtAll() {
    // Given
    node.neighbours.clear();

    // Then
    assertStaysWaiting();
  }

  @Test
  void secondNetworkOnWhichNobodyAnswersDoesNotKeepKeepalivedWaiting() throws IOException {
    // Given
    keepalived(vrrp("192.0.2.100", "eth0", 254), vrrp("198.51.100.100", "eth1", 254))
        .awaiting(2112)
        .activate(run);

    // Then
    assertThat(wait.observe()).isFalse();
    assertThat(run.resolve("free")).exists();
  }

  @Test
  void keepalivedStartsAsBackupWhenAnotherNodeSpeaksVrrp() {
    // Given
    node.neighbours.put(ip("192.0.2.100"), List.of("02:00:00:00:00:12"));
    node.outputs.put("nft list table", "packets 5 bytes 200");

    // Then
    assertThat(wait.observe()).isFalse();
    assertThat(run.resolve("free")).exists();
    assertThat(node.addresses()).isEmpty();
  }

  private void assertStaysWaiting() {
    for (int i = 0; i < 50; i++) {
      assertThat(wait.observe()).isTrue();
      node.sleep(100);
    }
    assertThat(run.resolve("free")).doesNotExist();
  }
}
