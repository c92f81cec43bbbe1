package dev.mainstay.operator.endpoint.dataplane;

import static dev.mainstay.operator.testing.Addresses.ip;

import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.dataplane.haproxy.HaproxyRenderer;
import dev.mainstay.operator.endpoint.keepalived.NodeTexts;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.plan.EndpointPlan.Backend;
import dev.mainstay.operator.testing.Golden;
import dev.mainstay.operator.vrrp.plan.Allocation;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Candidate;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Instance;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Cases: {@code operator/golden/{haproxy,keepalived}/{case}}. */
class RenderGoldenTest {
  static Stream<Arguments> loadBalancers() {
    return Stream.of(
        Arguments.of("three-nodes", lb("main", 0, backends("192.0.2.", 3), "port: 8443")),
        Arguments.of("one-node", lb("main", 0, backends("192.0.2.", 1), "port: 8443")),
        Arguments.of(
            "five-nodes-ipv6-slot-3",
            lb(
                "edge.site-2",
                3,
                backends("2001:db8::", 5),
                "port: 7443, loadBalancer: {maxConnections: 40000}")),
        Arguments.of(
            "health-check",
            lb(
                "main",
                0,
                backends("192.0.2.", 3),
                "port: 8443, healthCheck: {path: /livez/ping, intervalMillis: 5000, fall: 3, rise:"
                    + " 4, timeoutMillis: 10000}")),
        Arguments.of(
            "health-check-fastest",
            lb(
                "main",
                0,
                backends("192.0.2.", 3),
                "port: 8443, healthCheck: {intervalMillis: 250}")),
        Arguments.of(
            "routed",
            lb(
                "main",
                0,
                backends("192.0.2.", 3),
                "provider: KubeVip, kubeVip: {bgp: {asn: 64512, peers: [{address: 192.0.2.1, asn:"
                    + " 64513}]}}")),
        Arguments.of(
            "load-balancer",
            lb(
                "main",
                0,
                backends("192.0.2.", 3),
                "port: 8443, loadBalancer: {algorithm: RoundRobin, maxConnections: 100, timeouts:"
                    + " {connectMillis: 2000, idleSeconds: 600, closeSeconds: 30}}")));
  }

  private static EndpointPlan lb(String endpoint, int slot, List<Backend> backends, String fields) {
    return plan(endpoint, slot, backends, fields, List.of());
  }

  private static EndpointPlan plan(
      String endpoint, int slot, List<Backend> backends, String fields, List<Instance> instances) {
    return new EndpointPlan(
        endpoint, Specs.with(fields), slot, backends, instances, new Allocation(slot, Map.of()));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("loadBalancers")
  void rendersOneFileForAllLoadBalancers(String name, EndpointPlan plan) throws IOException {
    // Given
    Golden golden = Golden.of("haproxy", name);

    // When
    String text = HaproxyRenderer.render(plan);

    // Then
    golden.expect("haproxy.cfg", text);
    golden.expectNoOtherFiles();
  }

  static Stream<Arguments> nodes() {
    return Stream.of(
        Arguments.of("three-nodes", vrrp("main", 0, "port: 8443", 3, "192.0.2.100")),
        Arguments.of("one-node", vrrp("main", 0, "port: 8443", 1, "192.0.2.100")),
        Arguments.of(
            "relaxed-two-nodes",
            vrrp("main", 0, "port: 8443, failover: {profile: Relaxed}", 2, "192.0.2.100")),
        Arguments.of(
            "preempt", vrrp("main", 0, "port: 8443, failover: {preempt: true}", 2, "192.0.2.100")),
        Arguments.of("port-of-the-api-servers", vrrp("main", 0, "", 3, "192.0.2.100")),
        Arguments.of(
            "two-addresses-slot-1",
            vrrp(
                "second",
                1,
                "port: 8443, failover: {profile: Fast}",
                3,
                "192.0.2.100",
                "2001:db8:0:0:1:0:0:100")));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("nodes")
  void rendersOneFilePerCandidate(String name, EndpointPlan plan) throws IOException {
    // Given
    Golden golden = Golden.of("keepalived", name);

    for (String node : plan.candidates()) {
      // When
      String text = NodeTexts.config(plan, node, 7, plan.timing()).text();

      // Then
      golden.expect(node + ".conf", text);
    }
    golden.expectNoOtherFiles();
  }

  private static List<Backend> backends(String prefix, int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> new Backend("cp-" + i, ip(prefix + (10 + i)), 6443))
        .toList();
  }

  private static EndpointPlan vrrp(
      String endpoint, int slot, String fields, int count, String... addresses) {
    boolean preempt = Specs.with(fields).failover().preempt();
    List<Instance> instances = new ArrayList<>();
    for (String address : addresses) {
      String prefix = address.contains(":") ? "2001:db8::" : "192.0.2.";
      instances.add(
          new Instance(
              ip(address),
              51 + instances.size(),
              IntStream.rangeClosed(1, count)
                  .mapToObj(
                      i ->
                          new Candidate(
                              "cp-" + i,
                              "eth0",
                              ip(prefix + (10 + i)),
                              List.of(254, 170, 85).get(i - 1),
                              preempt))
                  .toList()));
    }
    return plan(endpoint, slot, backends("192.0.2.", count), fields, instances);
  }
}
