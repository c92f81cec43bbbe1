package dev.mainstay.operator.endpoint.dataplane;

import static dev.mainstay.operator.testing.Addresses.ip;

import dev.mainstay.operator.endpoint.Plans;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.dataplane.haproxy.HaproxyRenderer;
import dev.mainstay.operator.endpoint.keepalived.NodeTexts;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.plan.EndpointPlan.Backend;
import dev.mainstay.operator.testing.Golden;
import dev.mainstay.operator.vrrp.plan.Allocation;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Instance;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cases: {@code operator/golden/{haproxy,keepalived}/{case}}. */
class RenderGoldenTest {

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # CASE                 | ENDPOINT    | SLOT | NODES | NETWORK    | SPEC
          three-nodes            | main        | 0    | 3     | 192.0.2.   | port: 8443
          one-node               | main        | 0    | 1     | 192.0.2.   | port: 8443
          five-nodes-ipv6-slot-3 | edge.site-2 | 3    | 5     | 2001:db8:: | port: 7443, loadBalancer: {maxConnections: 40000}
          health-check           | main        | 0    | 3     | 192.0.2.   | port: 8443, healthCheck: {path: /livez/ping, intervalMillis: 5000, fall: 3, rise: 4, timeoutMillis: 10000}
          health-check-fastest   | main        | 0    | 3     | 192.0.2.   | port: 8443, healthCheck: {intervalMillis: 250}
          prefer-local           | main        | 0    | 3     | 192.0.2.   | port: 8443, loadBalancer: {algorithm: PreferLocal}
          routed                 | main        | 0    | 3     | 192.0.2.   | provider: KubeVip, kubeVip: {bgp: {asn: 64512, peers: [{address: 192.0.2.1, asn: 64513}]}}
          load-balancer          | main        | 0    | 3     | 192.0.2.   | port: 8443, loadBalancer: {algorithm: RoundRobin, logConnections: true, maxConnections: 100, timeouts: {connectMillis: 2000, idleSeconds: 600, closeSeconds: 30}}
          """)
  void rendersOneFileForAllLoadBalancers(
      String name, String endpoint, int slot, int nodes, String network, String fields)
      throws IOException {
    // Given
    Golden golden = Golden.of("haproxy", name);
    EndpointPlan plan = plan(endpoint, slot, backends(network, nodes), fields, List.of());

    // When
    String text = HaproxyRenderer.render(plan);

    // Then
    golden.expect("haproxy.cfg", text);
    golden.expect("servers", new ServerList(plan.backends()).text());
    golden.expectNoOtherFiles();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # CASE                  | ENDPOINT | SLOT | NODES | VIRTUAL IPS                        | SPEC
          three-nodes             | main     | 0    | 3     | 192.0.2.100                        | port: 8443
          one-node                | main     | 0    | 1     | 192.0.2.100                        | port: 8443
          relaxed-two-nodes       | main     | 0    | 2     | 192.0.2.100                        | port: 8443, failover: {profile: Relaxed}
          preempt                 | main     | 0    | 2     | 192.0.2.100                        | port: 8443, failover: {preempt: true}
          port-of-the-api-servers | main     | 0    | 3     | 192.0.2.100                        | ''
          two-addresses-slot-1    | second   | 1    | 3     | 192.0.2.100 2001:db8:0:0:1:0:0:100 | port: 8443, failover: {profile: Fast}
          ipv6-port-of-the-api-servers | main | 0  | 3     | 2001:db8::100                      | ''
          """)
  void rendersOneFilePerCandidate(
      String name, String endpoint, int slot, int nodes, String addresses, String fields)
      throws IOException {
    // Given
    Golden golden = Golden.of("keepalived", name);
    boolean preempt = Specs.with(fields).failover().preempt();
    List<Instance> instances = new ArrayList<>();
    for (String address : addresses.split(" ", -1)) {
      instances.add(Plans.instance(ip(address), 51 + instances.size(), nodes, preempt));
    }
    EndpointPlan plan = plan(endpoint, slot, backends("192.0.2.", nodes), fields, instances);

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

  private static EndpointPlan plan(
      String endpoint, int slot, List<Backend> backends, String fields, List<Instance> instances) {
    return new EndpointPlan(
        endpoint, Specs.with(fields), slot, backends, instances, new Allocation(slot, Map.of()));
  }
}
