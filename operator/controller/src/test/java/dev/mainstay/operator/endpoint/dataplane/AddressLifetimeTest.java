package dev.mainstay.operator.endpoint.dataplane;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.Plans;
import dev.mainstay.operator.endpoint.SnapshotBuilder;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.keepalived.KeepalivedProvider;
import dev.mainstay.operator.endpoint.kubevip.BgpProvider;
import dev.mainstay.operator.endpoint.kubevip.KubeVipProvider;
import dev.mainstay.operator.endpoint.rollout.Provider;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Candidate;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Instance;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An address has a lifetime only where another node can take over, and something renews it. */
class AddressLifetimeTest {
  private static final Map<String, String> PROVIDERS =
      Map.of(
          "keepalived", "provider: HAProxyKeepalived",
          "kube-vip", "provider: KubeVip",
          "BGP", "provider: KubeVip, kubeVip: {bgp: {asn: 65000, peers: []}}");

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          PROVIDER,   NODES, KUBELET NEEDS IT, LIFETIME
          keepalived, 3,     false,            seconds=12
          keepalived, 2,     false,            seconds=12
          keepalived, 1,     false,            ''
          keepalived, 3,     true,             forever
          kube-vip,   3,     false,            ''
          BGP,        3,     false,            seconds=60
          BGP,        1,     false,            ''
          BGP,        3,     true,             forever
          """)
  void lifetimeFollowsFromThePlan(String provider, int nodes, boolean needed, String lifetime) {
    // Given
    List<Candidate> candidates =
        IntStream.rangeClosed(1, nodes)
            .mapToObj(i -> new Candidate("cp-" + i, "eth0", ip("192.0.2.1" + i), 255 - i, false))
            .toList();
    var plan =
        Plans.of(
                Specs.with(PROVIDERS.get(provider)),
                new Instance(ip("192.0.2.100"), 51, candidates))
            .withKubeletNeedsAddress(needed);
    Provider renderer =
        switch (provider) {
          case "keepalived" -> new KeepalivedProvider();
          case "BGP" -> new BgpProvider("image", plan.spec().kubeVip().bgp());
          default -> new KubeVipProvider("image", plan.spec().kubeVip().lease());
        };

    // When
    String text = renderer.texts(new SnapshotBuilder(plan.spec()).build(), plan).get("cp-1");

    // Then
    assertThat(
            text.lines()
                .filter(line -> line.contains("lifetime"))
                .collect(Collectors.joining())
                .replace("# mainstay lifetime ", ""))
        .isEqualTo(lifetime);
  }
}
