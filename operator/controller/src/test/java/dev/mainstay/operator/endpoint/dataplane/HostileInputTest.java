package dev.mainstay.operator.endpoint.dataplane;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointSpec;
import dev.mainstay.api.v1alpha1.HealthCheck;
import dev.mainstay.operator.endpoint.HostileTexts;
import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.dataplane.haproxy.HaproxyRenderer;
import dev.mainstay.operator.endpoint.keepalived.NodeTexts;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.plan.EndpointPlan.Backend;
import dev.mainstay.operator.vrrp.plan.Allocation;
import dev.mainstay.operator.vrrp.plan.Timing;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Candidate;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Instance;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Promise 7: no field value can add a line to a configuration. */
class HostileInputTest {
  /** Every parameter through which a string reaches a renderer, by name. */
  private static Map<String, UnaryOperator<String>> fields() {
    Map<String, UnaryOperator<String>> fields = new TreeMap<>();
    fields.put("lb endpoint", s -> HaproxyRenderer.render(lb(s, "cp-1")));
    fields.put("lb backend name", s -> new ServerList(lb("main", s).backends()).text());
    fields.put("lb health check", s -> HaproxyRenderer.render(lb("main", "cp-1", s)));
    fields.put("vrrp endpoint", s -> vrrp(s, "cp-1", "eth0"));
    fields.put("vrrp node", s -> vrrp("main", s, "eth0"));
    fields.put("vrrp interface", s -> vrrp("main", "cp-1", s));
    return fields;
  }

  static Stream<String> hostileTexts() {
    return HostileTexts.all();
  }

  @ParameterizedTest
  @MethodSource("hostileTexts")
  void refusesTextOutsideTheGrammarInEveryField(String hostile) {
    fields()
        .forEach(
            (field, render) ->
                assertThatThrownBy(() -> render.apply(hostile), field)
                    .isInstanceOf(IllegalArgumentException.class));
  }

  private static EndpointPlan lb(String endpoint, String backend) {
    return lb(endpoint, backend, "/readyz");
  }

  private static EndpointPlan lb(String endpoint, String backend, String path) {
    ControlPlaneEndpointSpec spec = Specs.with("port: 8443");
    var hostile =
        new ControlPlaneEndpointSpec(
            spec.virtualIPs(),
            spec.port(),
            spec.provider(),
            spec.nodeSelector(),
            spec.failover(),
            new HealthCheck(path, 1000, 2, 2, 3000),
            spec.loadBalancer(),
            spec.haproxyKeepalived(),
            spec.kubeVip(),
            spec.deletionPolicy(),
            spec.paused(),
            null);
    return plan(
        endpoint, hostile, List.of(new Backend(backend, ip("192.0.2.11"), 6443)), List.of());
  }

  private static String vrrp(String endpoint, String node, String nic) {
    var self = new Candidate(node, nic, ip("192.0.2.11"), 254, false);
    var peer = new Candidate("cp-2", "eth0", ip("192.0.2.12"), 170, false);
    var instance = new Instance(ip("192.0.2.100"), 51, List.of(self, peer));
    EndpointPlan plan = plan(endpoint, Specs.with("port: 8443"), List.of(), List.of(instance));
    return NodeTexts.config(plan, node, 1, new Timing(100)).text();
  }

  private static EndpointPlan plan(
      String endpoint,
      ControlPlaneEndpointSpec spec,
      List<Backend> backends,
      List<Instance> instances) {
    return new EndpointPlan(endpoint, spec, 0, backends, instances, new Allocation(0, Map.of()));
  }
}
