package dev.mainstay.operator.agent.addresses;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.node.FakeNode;
import dev.mainstay.operator.agent.rules.Vrrp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node starts VRRP for a new address only after it has heard the holder. */
class HolderCheckTest {
  private static final Vrrp BACKUP =
      new Vrrp("192.0.2.100", "eth0", "192.0.2.11", 51, 170, 100, List.of("192.0.2.12"));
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
    assertThat(check.unheard(BACKUP)).isEmpty();
    assertThat(node.millis()).isZero();
  }

  @Test
  void holderThatIsNotHeardIsNamed() {
    // Given
    node.answers.put("192.0.2.100:9443/whoami", "HTTP/1.1 200 OK\r\n\r\ncp-2 3\n");

    // Then
    assertThat(check.unheard(BACKUP))
        .contains("no VRRP (IP protocol 112) arrives from cp-2, which has 192.0.2.100");
    assertThat(node.millis()).isBetween(1200L, 1500L);
  }

  @Test
  void nodeWaitsForNodesWithHigherPriorityIfThereIsNoHolder() {
    assertThat(check.unheard(BACKUP)).isEmpty();
    assertThat(node.millis()).isBetween(2400L, 2700L);
  }

  /** The kernel would send the question to this node itself. */
  @Test
  void ownAnswerIsNotTheOneOfHolder() {
    // Given
    node.answers.put("192.0.2.100:9443/whoami", "HTTP/1.1 200 OK\r\n\r\ncp-1 3\n");
    node.add("192.0.2.100/32", "lo");

    // Then
    assertThat(check.unheard(BACKUP)).isEmpty();
  }

  /** The holder answers through a router of the first network. */
  @Test
  void addressOnMissingNetworkIsNotChecked() {
    // Given
    node.answers.put("198.51.100.100:9443/whoami", "HTTP/1.1 200 OK\r\n\r\ncp-2 3\n");
    var second =
        new Vrrp("198.51.100.100", "eth1", "198.51.100.11", 52, 170, 100, List.of("198.51.100.12"));

    // Then
    assertThat(check.unheard(second)).isEmpty();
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
    assertThat(check.unheard(new Vrrp("192.0.2.100", "eth0", "", 51, 85, 100, List.of())))
        .isEmpty();
    assertThat(node.millis()).isZero();
  }

  @Test
  void nodeStartsIfItsKernelCannotListen() {
    // Given
    node.answers.put("192.0.2.100:9443/whoami", "HTTP/1.1 200 OK\r\n\r\ncp-2 3\n");
    node.outputs.put("nft -f -", "Error: Operation not permitted");

    // Then
    assertThat(check.unheard(BACKUP)).isEmpty();
    assertThat(node.log).hasSize(1).first().asString().contains("cannot listen for VRRP");
  }

  @Test
  void foreignMachineWithTheAddressIsNamed() {
    // Given
    node.neighbours.put("192.0.2.12", List.of("02:00:00:00:00:12"));
    node.neighbours.put("192.0.2.100", List.of("02:00:00:00:00:99"));

    // Then
    assertThat(check.foreign(BACKUP).orElse("")).contains("02:00:00:00:00:99");
  }
}
