package dev.mainstay.operator.endpoint.gate;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.Messages;
import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.Words;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.vrrp.plan.NodeFacts;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodePolicyTest {
  @ParameterizedTest(name = "{0} listed, incomplete {1}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a b c | ''  |
          a b   | c   | the node list lacks c, but the API server did not confirm
          a b c | c   | Node c no longer has an IPv4 address of type InternalIP
          a b   | b c | Node b no longer has an IPv4 address of type InternalIP
          """)
  void unconfirmedDepartureOfNodeHoldsChanges(
      String listed, String incomplete, @Nullable String message) {
    // Given
    List<NodeFacts> nodes =
        Words.of(listed).stream()
            .map(n -> new NodeFacts(n, List.of(ip("192.0.2.11")), false, Optional.empty()))
            .toList();

    // When
    Verdict verdict = NodePolicy.nodesAreComplete(input(nodes, Words.of(incomplete)));

    // Then
    if (message == null) {
      assertThat(verdict).isInstanceOf(Verdict.Allow.class);
    } else {
      assertThat(Messages.ofHold(verdict, EndpointReason.NODE_LIST_SHRANK))
          .contains("ControlPlaneEndpoint main", message);
    }
  }

  private static EndpointFacts input(List<NodeFacts> nodes, List<String> incomplete) {
    return new SnapshotBuilder(Specs.with("")).nodes(nodes).missing(incomplete).build();
  }
}
