package dev.mainstay.operator.agent.wakeup;

import static dev.mainstay.operator.agent.node.ConfigBuilder.ADDRESS;
import static dev.mainstay.operator.agent.wakeup.SimulatedNode.VIP;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.mainstay.operator.agent.wakeup.FakeTcp.Sent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes in simulated time. cp-1 has the address, and one client behind the redirect. */
class WakeUpTest {
  private static final String CLIENT = "192.0.2.50:40000";

  private final List<SimulatedNode> cluster = new ArrayList<>();
  private SimulatedNode first;
  private SimulatedNode second;
  private SimulatedNode third;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    for (int number = 1; number <= 3; number++) {
      cluster.add(new SimulatedNode(folder, number, SimulatedNode.KEEPALIVED, cluster));
    }
    first = cluster.get(0);
    second = cluster.get(1);
    third = cluster.get(2);
    first.take("eth0");
    first.tcp.connect(VIP + ":9440", CLIENT);
  }

  @Test
  void newHolderWakesClientFourTimesFromThePortThatItKnows() {
    // Given
    run(2000);

    // When
    failOver(first, second, 20_000);

    // Then
    assertThat(second.tcp.sent)
        .map(Sent::toString)
        .containsExactly(
            "2100 SYN_ACK 192.0.2.100:6443 > " + CLIENT,
            "2700 SYN_ACK 192.0.2.100:6443 > " + CLIENT,
            "3300 SYN_ACK 192.0.2.100:6443 > " + CLIENT,
            "5100 ACK 192.0.2.100:6443 > " + CLIENT);
    assertThat(second.wakeUp.woken()).containsExactly(entry(ADDRESS, 1));
    assertThat(third.tcp.sent).isEmpty();
  }

  @Test
  void secondFailoverWakesTheClientsThatHaveJustReconnected() {
    // Given
    run(10_000);
    failOver(first, second, 500);
    second.tcp.connect(VIP + ":9440", "192.0.2.50:40001");
    run(2000);

    // When
    failOver(second, third, 200);

    // Then
    assertThat(third.tcp.sent).map(Sent::to).contains("192.0.2.50:40001");
  }

  @Test
  void switchoverWakesWithTheLentAddressAndReachesThePodsOfTheFormerHolder() {
    // Given
    run(2000);
    second.take("lo");
    run(400);

    // When
    first.release("eth0");
    run(1000);

    // Then
    assertThat(second.tcp.sent.getFirst().millis()).isEqualTo(2100);
    assertThat(second.tcp.sent).map(Sent::from).contains(VIP + ":6443", VIP + ":9440");
    assertThat(second.wakeUp.woken()).containsExactly(entry(ADDRESS, 1));
  }

  @Test
  void holderWakesTheClientsOfAnotherOnlyWhenThatHasYielded() {
    // Given
    run(20_000);
    second.take("eth0");
    second.tcp.connect(VIP + ":6443", "192.0.2.51:40000");
    run(20_000);
    List<Sent> duringSplit = List.copyOf(first.tcp.sent);

    // When
    second.release("eth0");
    run(30_000);

    // Then
    assertThat(duringSplit).isEmpty();
    assertThat(first.tcp.sent).map(Sent::to).hasSize(4).containsOnly("192.0.2.51:40000");
    assertThat(first.wakeUp.woken()).containsExactly(entry(ADDRESS, 0));
  }

  @Test
  void backupWakesNobodyWithAnAddressThatWasAddedByHand() {
    // Given
    run(2000);

    // When
    second.add("eth0");
    run(5000);

    // Then
    assertThat(second.tcp.sent).isEmpty();
  }

  @Test
  void nodeStopsSendingWhenItLosesTheAddress() {
    // Given
    run(2000);
    failOver(first, second, 200);

    // When
    second.release("eth0");
    run(10_000);

    // Then
    assertThat(second.tcp.sent).hasSize(1);
  }

  @Test
  void formerHolderClosesLocalClientsAtOnceAndTheOthersWhenAnotherNodeHasTheAddress() {
    // Given
    first.node.outputs.put("sh -c ss -K", "2\n");
    run(1000);
    first.release("eth0");
    run(5000);
    List<String> withoutHolder = List.copyOf(first.node.log);

    // When
    second.take("eth0");
    run(5000);

    // Then
    assertThat(withoutHolder).singleElement().asString().endsWith("local clients: 2");
    assertThat(first.node.log).hasSize(2).last().asString().endsWith("other clients: 2");
  }

  @Test
  void formerHolderListsItsClientsForAWhileAfterItHasClosedTheirSockets() {
    // Given
    run(1000);
    second.take("eth0");
    first.release("eth0");
    run(1500);

    // When
    first.tcp.connections.clear();
    run(5000);
    int soon = listedBy(first);
    run(15_000);

    // Then
    assertThat(soon).isEqualTo(1);
    assertThat(listedBy(first)).isZero();
  }

  @Test
  void oldListIsIgnored() {
    // Given
    run(2000);
    first.alive = false;
    run(PeerLists.MAX_AGE_MILLIS);

    // When
    failOver(first, second, 5000);

    // Then
    assertThat(second.tcp.sent).isEmpty();
    assertThat(second.wakeUp.woken()).containsExactly(entry(ADDRESS, 0));
  }

  @ParameterizedTest
  @ValueSource(strings = {"cut off", "other address", "other page"})
  void badListDoesNotReplaceTheLastGoodOne(String damage) {
    // Given
    run(2000);
    first.tcp.connect(VIP + ":9440", "192.0.2.66:40000");
    first.wire =
        page ->
            switch (damage) {
              case "cut off" -> page.substring(0, page.length() - 4);
              case "other address" -> page.replace(VIP, "192.0.2.12");
              default -> "<html>";
            };
    run(3000);

    // When
    failOver(first, second, 200);

    // Then
    assertThat(second.tcp.sent).map(Sent::to).containsExactly(CLIENT);
  }

  @Test
  void fiveThousandClientsGetTheirFirstSegmentBeforeAnyRepetitionAtALimitedRate() {
    // Given
    for (int port = 1; port < 5000; port++) {
      first.tcp.connect(VIP + ":9440", "198.51.100.7:" + port);
    }
    run(2000);

    // When
    failOver(first, second, 20_000);

    // Then
    List<Sent> firstRound = second.tcp.sent.subList(0, 5000);
    assertThat(firstRound.stream().map(Sent::to).distinct().count()).isEqualTo(5000);
    assertThat(firstRound.getLast().millis()).isLessThan(2000 + 3000);
    assertThat(second.tcp.sent.stream().collect(groupingBy(s -> s.millis() / 1000, counting())))
        .allSatisfy((at, count) -> assertThat(count).isLessThanOrEqualTo(2000));
    assertThat(second.wakeUp.woken()).containsExactly(entry(ADDRESS, 5000));
  }

  @Test
  void refusedSegmentsAreLoggedOnceAndWakeNobody() {
    // Given
    run(2000);
    second.tcp.broken = true;
    third.alive = false;

    // When
    failOver(first, second, 5000);

    // Then
    assertThat(second.wakeUp.woken()).containsExactly(entry(ADDRESS, 0));
    assertThat(second.wakeUp.errors()).isEqualTo(4);
    assertThat(second.node.log).singleElement().asString().contains("not permitted", "INVALID");
  }

  @Test
  void idleClusterAsksOnlyTheHolderEverySecond() {
    // Given
    run(8000);
    cluster.forEach(node -> node.asked.clear());
    int reads = third.tcp.reads;

    // When
    run(20_000);

    // Then
    assertThat(second.asked.stream().collect(groupingBy(peer -> peer, counting())))
        .containsOnly(entry("192.0.2.11", 20L), entry("192.0.2.13", 5L));
    assertThat(first.asked).hasSize(10);
    assertThat(third.tcp.reads).isEqualTo(reads);
  }

  private static int listedBy(SimulatedNode node) {
    return node.page("192.0.2.12")
        .flatMap(ClientList::parse)
        .orElseThrow()
        .getFirst()
        .clients()
        .size();
  }

  private void failOver(SimulatedNode from, SimulatedNode to, int millis) {
    from.alive = false;
    to.take("eth0");
    run(millis);
  }

  private void run(int millis) {
    SimulatedNode.run(cluster, millis);
  }
}
