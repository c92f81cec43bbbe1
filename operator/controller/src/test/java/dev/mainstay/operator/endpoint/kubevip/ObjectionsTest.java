package dev.mainstay.operator.endpoint.kubevip;

import static dev.mainstay.operator.endpoint.DualStack.ADDRESSES;
import static dev.mainstay.operator.endpoint.DualStack.node;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.status.Verdict;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObjectionsTest {
  @ParameterizedTest
  @CsvSource({
    "'{}', duplicate address detection",
    "'{bgp: {asn: 1, peers: [{address: 192.0.2.1, asn: 2}]}}', only IPv4 routes"
  })
  void ipv6IsRefusedWithTheReason(String kubeVip, String reason) {
    // Given
    EndpointFacts seen =
        new SnapshotBuilder(Specs.of(ADDRESSES + ", provider: KubeVip, kubeVip: " + kubeVip))
            .nodes(List.of(node(1)))
            .build();

    // When
    Verdict verdict = Objections.of(seen, "kube-vip:v1.2.1");

    // Then
    assertThat(verdict)
        .isInstanceOfSatisfying(
            Verdict.Reject.class,
            r -> assertThat(r.message()).contains("spec.virtualIPs[1].address fd00::100", reason));
  }
}
