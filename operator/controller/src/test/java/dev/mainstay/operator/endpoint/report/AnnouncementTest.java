package dev.mainstay.operator.endpoint.report;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.EndpointSamples;
import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.facts.Withdrawals;
import dev.mainstay.operator.endpoint.observe.Transition;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.report.NodeReport.Vrrp;
import dev.mainstay.operator.status.ConditionResult;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the resource says about addresses that all nodes announce by BGP. */
class AnnouncementTest {
  private static final IpAddress ADDRESS = ip("203.0.113.5");

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "MASTER MASTER                 | True Answering  | True AnnouncedEverywhere",
        "MASTER WITHDRAWN              | True Answering  | True AnnouncedEverywhere",
        "MASTER NO_BGP_SESSION         | True Answering  | False NotAnnouncedEverywhere",
        "MASTER FAULT                  | True Answering  | False NotAnnouncedEverywhere",
        "NO_BGP_SESSION NO_BGP_SESSION | False NoHolder  | False NotAnnouncedEverywhere",
        "''                            | Unknown NotObserved | Unknown NotObserved"
      })
  void oneNodeIsEnoughForClients(String states, String available, String everywhere) {
    // When
    EndpointFacts seen = snapshot(states);

    // Then
    assertThat(text(Announcement.available(seen))).isEqualTo(available);
    assertThat(text(Announcement.everywhere(seen))).isEqualTo(everywhere);
  }

  @Test
  void missingSessionIsReportedWithRemedy() {
    assertThat(Announcement.everywhere(snapshot("MASTER NO_BGP_SESSION")).message())
        .startsWith(
            "Not every node announces the virtual IPs: cp-2 has no BGP session with any router."
                + " Compare spec.kubeVip.bgp with the configuration of the routers");
  }

  /** No replica can measure the outage, so the observer is the node that goes on. */
  @Test
  void nodeThatStopsAnnouncingCountsAsMove() {
    // Given
    var withdrawals = new Withdrawals();
    assertThat(withdrawals.next(snapshot("MASTER MASTER MASTER"))).isEmpty();

    // When
    List<Transition> moves = withdrawals.next(snapshot("MASTER FAULT MASTER"));

    // Then
    assertThat(moves)
        .containsExactly(
            new Transition(ADDRESS, "cp-2", "cp-1", SnapshotBuilder.NOW, null, 0, "cp-1"));
    assertThat(withdrawals.next(snapshot("MASTER FAULT MASTER"))).isEqualTo(moves);
  }

  @Test
  void clientsMoveWhenTheFirstNodeAnnouncesAgain() {
    // Given
    var withdrawals = new Withdrawals();
    assertThat(withdrawals.next(snapshot("MASTER FAULT"))).isEmpty();
    assertThat(withdrawals.next(snapshot("FAULT FAULT"))).isEmpty();

    // When
    List<Transition> moves = withdrawals.next(snapshot("FAULT MASTER"));

    // Then
    assertThat(moves).extracting(Transition::from).containsExactly("cp-1");
  }

  private static String text(ConditionResult line) {
    return line.status().text() + " " + line.reason().text();
  }

  /** {@code states}: of the address on cp-1, cp-2 and so on. */
  static EndpointFacts snapshot(String states) {
    var builder =
        new SnapshotBuilder(
            Specs.of(
                "virtualIPs: [{address: 203.0.113.5}], provider: KubeVip, kubeVip: {bgp: {asn: 64512,"
                    + " peers: [{address: 192.0.2.1, asn: 64513}]}}"));
    int i = 0;
    for (String state : states.isEmpty() ? new String[0] : states.split(" ")) {
      i++;
      String node = "cp-" + i;
      var vrrp = new Vrrp(ADDRESS, "lo", state, null, true);
      builder
          .node(node, ip("192.0.2.1" + i), false)
          .report(node, EndpointSamples.report(node, vrrp));
    }
    return builder.build();
  }
}
