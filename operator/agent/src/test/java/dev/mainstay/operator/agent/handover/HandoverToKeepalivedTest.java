package dev.mainstay.operator.agent.handover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.action.ActionExecutor;
import dev.mainstay.operator.agent.addresses.HolderCheck;
import dev.mainstay.operator.agent.node.FakeNode;
import dev.mainstay.operator.agent.node.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** keepalived waits until another program has given the virtual IP up. */
class HandoverToKeepalivedTest {
  private static final String TEXT =
      """
      # mainstay endpoint=main node=cp-1 generation=1
      # mainstay await port=2112
      # mainstay instance address=192.0.2.100/32 interface=eth0
      vrrp_instance 192.0.2.100 {
          interface eth0
          virtual_router_id 51
          priority 254
          advert_int 0.10
          unicast_src_ip 192.0.2.11
          unicast_peer {
              192.0.2.12 min_ttl 255
          }
      }
      """;

  @TempDir private Path run;
  private final FakeNode node = new FakeNode();
  private HandoverToKeepalived wait;

  @BeforeEach
  void setUp() throws IOException {
    Machine machine = node.machine(run);
    wait =
        new HandoverToKeepalived(
            machine, new HolderCheck(machine, () -> {}), new ActionExecutor(machine));
    node.neighbours.put("192.0.2.12", List.of("02:00:00:00:00:12"));
    Files.writeString(run.resolve("keepalived.conf"), TEXT);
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
    node.neighbours.put("192.0.2.100", List.of("02:00:00:00:00:99"));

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
    String second =
        TEXT.substring(TEXT.indexOf("vrrp_instance"))
            .replace("192.0.2.", "198.51.100.")
            .replace("eth0", "eth1");
    Files.writeString(run.resolve("keepalived.conf"), TEXT + second);

    // Then
    assertThat(wait.observe()).isFalse();
    assertThat(run.resolve("free")).exists();
  }

  @Test
  void keepalivedStartsAsBackupWhenAnotherNodeSpeaksVrrp() {
    // Given
    node.neighbours.put("192.0.2.100", List.of("02:00:00:00:00:12"));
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
