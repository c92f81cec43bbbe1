package dev.mainstay.operator.agent.pool;

import static dev.mainstay.operator.agent.pool.PoolNetwork.NAMES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that does not get the VRRP of the holder. */
class SecondHolderTest {
  private PoolNetwork net;

  @BeforeEach
  void createNodes(@TempDir Path root) throws IOException {
    net = new PoolNetwork(root);
  }

  @Test
  void itStartsNoVrrpUntilAdvertisementsArrive() throws IOException {
    // Given
    startWithoutC();

    // When
    net.off.clear();
    net.run(11_000);

    // Then
    assertThat(net.history).containsExactly("a");
    assertThat(net.holders).containsExactly("a");
    assertThat(net.reports.get("c").problem())
        .startsWith("no VRRP (IP protocol 112) arrives from a");

    // When
    net.deaf.clear();
    net.run(6000);

    // Then
    assertThat(net.node("c").isReleased()).isTrue();
    assertThat(net.reports.get("c").problem()).isEmpty();
  }

  @Test
  void itTakesTheAddressAsTheLastLivingNode() throws IOException {
    // Given
    startWithoutC();
    net.off.clear();
    net.run(3000);

    // When
    net.off.addAll(List.of("a", "b"));
    net.run(3000);

    // Then
    assertThat(net.history).containsExactly("a", "c");
    assertThat(net.holders).containsExactly("c");
  }

  @Test
  void standbysThatStopHearingGiveTheAddressUpAgain() throws IOException {
    // Given
    net.start();

    // When
    net.deaf.addAll(NAMES);
    net.run(5000);

    // Then
    assertThat(net.holders).containsExactly("a");

    // When
    net.run(15_000);

    // Then
    assertThat(net.history).containsExactly("a", "b", "c");
  }

  @Test
  void itGivesUpANewAddressThatItTookTogetherWithAnotherNode() throws IOException {
    // Given
    net.deaf.add("c");

    // When
    net.start();

    // Then
    assertThat(net.holders).containsExactly("a");
  }

  private void startWithoutC() throws IOException {
    net.deaf.add("c");
    net.off.add("c");
    net.node("c").node.neighbours.put(PoolNode.ADDRESS, List.of("a"));
    net.start();
  }
}
