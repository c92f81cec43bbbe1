package dev.mainstay.operator.endpoint.plan;

import static dev.mainstay.operator.endpoint.DualStack.ADDRESSES;
import static dev.mainstay.operator.endpoint.DualStack.FOUR;
import static dev.mainstay.operator.endpoint.DualStack.SIX;
import static dev.mainstay.operator.endpoint.DualStack.node;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.Plans;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.vrrp.plan.Allocation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Ipv6PlanTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      useHeadersInDisplayName = true,
      delimiter = '|',
      textBlock =
          """
          CASE                    | INTERNAL_IP | BEFORE                   | NOW                     | SOURCE
          InternalIP comes first  | fd00::11    | fd00::a/64 fd00::11/64   | fd00::a/64 fd00::11/64  | fd00::11
          never a temporary one   | ''          | ~fd00::a/64 fd00::11/64  | ~fd00::b/64 fd00::11/64 | fd00::11
          a newer address appears | ''          | fd00::11/64              | fd00::a/64 fd00::11/64  | fd00::11
          the link drops all      | fd00::11    | fd00::11/64              | ''                      | fd00::11
          tentative after link up | ''          | fd00::11/64              | ~fd00::11/64            | fd00::11
          only SLAAC comes back   | fd00::11    | fd00::11/64              | fd00::a/64              | fd00::11
          the node is renumbered  | ''          | fd00::11/64              | fd00::a/64              | fd00::a
          DHCPv6 beside a subnet  | fd00::11    | fd00::11/128 ~fd00::a/64 | fd00::11/128            | fd00::11
          """)
  void sourceIsStable(String name, String internalIp, String before, String now, String source) {
    // Given
    var spec = Specs.of(ADDRESSES);
    Allocation given = Plans.first(spec, List.of(node(1, internalIp, before))).allocation();

    // When
    EndpointPlan plan =
        EndpointPlanner.plan(
            "main", spec, List.of(node(1, internalIp, now)), 6443, given, List.of(), List.of());

    // Then
    assertThat(plan.instances())
        .extracting(instance -> instance.candidates().getFirst().source().toString())
        .containsExactly("192.0.2.11", source);
    assertThat(plan.backends().getFirst().address()).hasToString("192.0.2.11");
  }

  @Test
  void nodeWithOnlyIpv6CountsOnlyWithAnIpv6VirtualIp() {
    // Given
    IpAddress own = IpAddress.of("fd00::11");
    var node = new Node("cp-1", Map.of(), List.of(own), List.of(), List.of(), false, true, false);

    // Then
    assertThat(node.serving(List.of(FOUR)).internalIp()).isEmpty();
    assertThat(node.serving(List.of(FOUR, SIX)).internalIp()).contains(own);
  }
}
