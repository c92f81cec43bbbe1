package dev.mainstay.operator.agent.addresses;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.node.FakeArp;
import dev.mainstay.operator.agent.node.FakeNode;
import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.protocol.report.NodeReport;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The two rules that let a node start without waiting for another one. Each letter is a second. */
class VacancyWatchTest {
  private static final IpAddress VIP = IpAddress.of("192.0.2.100");
  private static final IpAddress OWN = IpAddress.of("192.0.2.11");
  private static final IpAddress PEER = IpAddress.of("192.0.2.12");
  private static final String PEERS_MAC = "02:00:00:00:00:12";

  private static final NodeConfig CONFIG =
      NodeConfig.read(
          """
          # mainstay instance address=192.0.2.100/32 interface=eth0
          # mainstay unaware address=192.0.2.100/32 others=192.0.2.12
          vrrp_instance 192.0.2.100 {
              interface eth0
              unicast_src_ip 192.0.2.11
          }
          """);

  private final FakeNode node = new FakeNode();
  private final FakeArp network = new FakeArp(node);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          CASE                 | STATE  | INTERFACE | ANSWERS         | VACANT
          joins, nobody        |        | eth0      | ............... | ..........xxxxx
          joins beside holder  |        | eth0      | xxxxxxxxxxxxxxx | ...............
          the holder dies      |        | eth0      | xx............. | ............xxx
          the holder returns   |        | eth0      | ...........xxxx | ..........xx...
          renamed interface    | FAULT  | enp1s0    | ............... | ..........xxxxx
          stands by            | BACKUP | eth0      | ............... | ---------------
          """)
  void addressIsVacantAfterTenSilentSeconds(
      String name, String state, String nic, String answers, String vacant) {
    // Given
    var watch = new VacancyWatch(() -> List.of(CONFIG), network, _ -> {});

    // When
    var seen = new StringBuilder();
    for (int second = 0; second < answers.length(); second++) {
      node.neighbours.put(VIP, answers.charAt(second) == 'x' ? List.of(PEERS_MAC) : List.of());
      Boolean found = watch.next(report(state), links(nic), second * 1000L).get(VIP);
      seen.append(found == null ? '-' : found ? 'x' : '.');
    }

    // Then
    assertThat(seen).hasToString(vacant);
  }

  @Test
  void nodeThatCannotAskClaimsNothing() {
    // Given
    network.permitted = false;
    var watch = new VacancyWatch(() -> List.of(CONFIG), network, _ -> {});

    // When, Then
    for (int second = 0; second < 20; second++) {
      assertThat(watch.next(report(null), links("eth0"), second * 1000L)).containsEntry(VIP, false);
    }
  }

  /**
   * p: the peer has the address; b: it is back without it; s: it is back, and a stranger has it.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          CASE               | NETWORK    | YIELDS
          the peer is away   | .......... | ..........
          it takes it        | ..pppppppp | ...xxxxxxx
          a reply gets lost  | pp.ppp..pp | .xxxxxxxxx
          it dies again      | ppp....... | .xxxxx....
          it stands by       | bbbbbbbbbb | ..........
          a stranger has it  | ssssssssss | ..........
          """)
  void nodeYieldsWhileAnUnawarePeerHasTheAddress(String name, String events, String yields) {
    // Given
    var watch = new UnawarePeerWatch(network, _ -> {});

    // When
    var seen = new StringBuilder();
    for (int second = 0; second < events.length(); second++) {
      char event = events.charAt(second);
      node.neighbours.put(PEER, event == '.' ? List.of() : List.of(PEERS_MAC));
      node.neighbours.put(
          VIP,
          Map.of('p', List.of(PEERS_MAC), 's', List.of("02:00:00:00:00:99"))
              .getOrDefault(event, List.of()));
      seen.append(watch.next(CONFIG, links("eth0"), second * 1000L).contains(OWN) ? 'x' : '.');
    }

    // Then
    assertThat(seen).hasToString(yields);
  }

  private static List<Link> links(String nic) {
    return List.of(new Link(nic, true, false, "02:00:00:00:00:11", List.of(new IpPrefix(OWN, 24))));
  }

  private static NodeReport report(String state) {
    List<NodeReport.Vrrp> vrrp =
        state == null ? List.of() : List.of(new NodeReport.Vrrp(VIP, "eth0", state, "", false));
    return new NodeReport("cp-1", vrrp, null, null, null, null, true, null);
  }
}
