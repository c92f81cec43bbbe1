package dev.mainstay.operator.agent.report;

import static dev.mainstay.operator.agent.node.ConfigBuilder.ADDRESS;
import static dev.mainstay.operator.testing.Addresses.prefixes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.node.FakeArp;
import dev.mainstay.operator.agent.node.FakeNode;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArpWatchTest {
  private static final String OWN_SECOND = "02:00:00:00:01:11";
  private static final String OTHER = "02:00:00:00:00:12";

  private final FakeNode node = new FakeNode();
  private final FakeArp network = new FakeArp(node);
  private final List<String> log = new ArrayList<>();
  private final ArpWatch watch = new ArpWatch(network, log::add);

  @BeforeEach
  void plugIn() {
    node.mac = "02:00:00:00:00:11";
    network.otherInterfaces = Set.of(OWN_SECOND);
  }

  /** One letter for each second. x: another machine; s: a second interface of this node. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          case                      | replies  | reported
          nobody else               | ........ | ........
          overlap of a move         | xx...... | ........
          a machine stays           | xxxxxxxx | ...xxxxx
          it loses the address      | xxxx.... | ...xxx..
          one reply gets lost       | xxxx.xxx | ...xxxxx
          two moves                 | x...x... | ........
          own interface in same LAN | ssssssss | ........
          """)
  void reportsMachinesThatKeepAnswering(String name, String replies, String reported) {
    // When
    var seen = new StringBuilder();
    for (int second = 0; second < replies.length(); second++) {
      node.neighbours.put(
          ADDRESS,
          Map.of('x', List.of(OTHER), 's', List.of(OWN_SECOND))
              .getOrDefault(replies.charAt(second), List.of()));
      List<String> machines = watch.next(report("eth0", true), second * 1000L).get(ADDRESS);
      seen.append(machines.equals(List.of(OTHER)) ? "x" : machines.isEmpty() ? "." : "?");
    }

    // Then
    assertThat(seen).hasToString(reported);
  }

  @ParameterizedTest
  @CsvSource({"eth0, false", "lo, true"})
  void onlyAHolderOnEthernetAsks(String nic, boolean present) {
    // When
    Map<IpAddress, List<String>> found = watch.next(report(nic, present), 0);

    // Then
    assertThat(found).isEmpty();
    assertThat(network.probes).isZero();
  }

  @Test
  void manyRoundsSendTwoProbesASecondAtMost() {
    // When
    for (int millis = 0; millis < 1000; millis += 10) {
      var _ = watch.next(report("eth0", true), millis);
    }

    // Then
    assertThat(network.probes).isEqualTo(2);
  }

  @Test
  void nodeThatCannotAskClaimsNothingAndSaysSoOnce() {
    // Given
    network.permitted = false;
    var _ = watch.next(report("eth0", true), 0);

    // When
    Map<IpAddress, List<String>> found = watch.next(report("eth0", true), 1000);

    // Then
    assertThat(found).isEmpty();
    assertThat(log).singleElement().asString().endsWith("not permitted");
  }

  private NodeReport report(String nic, boolean present) {
    return new NodeReport(
        "cp-1",
        List.of(new NodeReport.Vrrp(ADDRESS, nic, present ? "MASTER" : "BACKUP", null, present)),
        null,
        Map.of(),
        List.of(new NodeReport.Nic("eth0", node.mac, prefixes("192.0.2.11/24"))),
        List.of(),
        true,
        null);
  }
}
