package dev.mainstay.operator.agent.addresses;

import static dev.mainstay.operator.agent.node.ConfigBuilder.vrrp;
import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.node.FakeNode;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node starts VRRP for a new address only after it has heard the holder. */
class HolderCheckTest {
  private static final Vrrp BACKUP = vrrp("192.0.2.100", "eth0", 170);
  private static final String LISTING = "nft list table ip mainstay_0_vrrp";
  private static final String HEARD = "counter heard {\n packets 3 bytes 120\n}";

  @TempDir private Path run;
  private final FakeNode node = new FakeNode();
  private HolderCheck check;

  @BeforeEach
  void setUp() throws IOException {
    check = new HolderCheck(node.machine(run), () -> {});
  }

  @Test
  void holderThatIsHeardIsFine() {
    // Given
    node.answers.put("192.0.2.100:9443/whoami", "HTTP/1.1 200 OK\r\n\r\ncp-2 3\n");
    node.outputs.put(LISTING, HEARD);

    // Then
    assertThat(check.unheard(BACKUP, 0)).isEmpty();
    assertThat(node.millis()).isZero();
  }

  @Test
  void holderThatIsNotHeardIsNamed() {
    // Given
    node.answers.put("192.0.2.100:9443/whoami", "HTTP/1.1 200 OK\r\n\r\ncp-2 3\n");

    // Then
    assertThat(check.unheard(BACKUP, 0))
        .contains("no VRRP (IP protocol 112) arrives from cp-2, which has 192.0.2.100");
    assertThat(node.millis()).isBetween(1200L, 1500L);
  }

  @Test
  void nodeWaitsForNodesWithHigherPriorityIfThereIsNoHolder() {
    assertThat(check.unheard(BACKUP, 0)).isEmpty();
    assertThat(node.millis()).isBetween(2400L, 2700L);
  }

  /** The kernel would send the question to this node itself. */
  @Test
  void ownAnswerIsNotTheOneOfHolder() {
    // Given
    node.answers.put("192.0.2.100:9443/whoami", "HTTP/1.1 200 OK\r\n\r\ncp-1 3\n");
    node.add("192.0.2.100/32", "lo");

    // Then
    assertThat(check.unheard(BACKUP, 0)).isEmpty();
  }

  /** The holder answers through a router of the first network. */
  @Test
  void addressOnMissingNetworkIsNotChecked() {
    // Given
    node.answers.put("198.51.100.100:9443/whoami", "HTTP/1.1 200 OK\r\n\r\ncp-2 3\n");
    var second = vrrp("198.51.100.100", "eth1", 170);

    // Then
    assertThat(check.unheard(second, 0)).isEmpty();
    assertThat(node.millis()).isZero();
  }

  @Test
  void addressesShareTheTimeOfWaiting() {
    // Given
    assertThat(check.unheard(BACKUP, 0)).isEmpty();
    long first = node.millis();

    // Then
    assertThat(check.unheard(BACKUP, 0)).isEmpty();
    assertThat(node.millis()).isEqualTo(first);
  }

  @Test
  void singleNodeDoesNotWait() {
    assertThat(check.unheard(vrrp("192.0.2.100", "eth0", 85, 100, "192.0.2.11"), 0)).isEmpty();
    assertThat(node.millis()).isZero();
  }

  @Test
  void nodeStartsIfItsKernelCannotListen() {
    // Given
    node.answers.put("192.0.2.100:9443/whoami", "HTTP/1.1 200 OK\r\n\r\ncp-2 3\n");
    node.outputs.put("nft -f -", "Error: Operation not permitted");

    // Then
    assertThat(check.unheard(BACKUP, 0)).isEmpty();
    assertThat(node.log).hasSize(1).first().asString().contains("cannot listen for VRRP");
  }

  @Test
  void foreignMachineWithTheAddressIsNamed() {
    // Given
    node.neighbours.put(ip("192.0.2.12"), List.of("02:00:00:00:00:12"));
    node.neighbours.put(ip("192.0.2.100"), List.of("02:00:00:00:00:99"));

    // Then
    assertThat(check.foreign(BACKUP).orElse("")).contains("02:00:00:00:00:99");
  }
}
