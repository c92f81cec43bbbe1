package dev.mainstay.operator.endpoint.dataplane;

import static dev.mainstay.operator.testing.Addresses.ip;

import dev.mainstay.operator.endpoint.Specs;
import dev.mainstay.operator.endpoint.dataplane.haproxy.HaproxyRenderer;
import dev.mainstay.operator.endpoint.keepalived.NodeTexts;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.plan.EndpointPlan.Backend;
import dev.mainstay.operator.vrrp.plan.Allocation;
import dev.mainstay.operator.vrrp.plan.Timing;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Candidate;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Real agents, keepalived and HAProxy in front of fake API servers: see {@code partial.sh}. */
abstract class WholeDataPlaneTestBase extends ImageTestBase {
  static final String IPV4 = "192.0.2.";
  static final String IPV6 = "2001:db8::";
  static final String SECOND_NETWORK = "198.51.100.";

  int nodes = 3;
  int addresses = 1;
  int port = 6443;

  /** Slower than the default, so that a busy machine moves nothing. */
  Timing timing = new Timing(300);

  /** The client uses the first address of the first subnet. */
  List<String> run(String script, String... subnets) throws IOException {
    List<Instance> instances = new ArrayList<>();
    for (String subnet : subnets) {
      String nic = subnet.equals(SECOND_NETWORK) ? "eth1" : "eth0";
      for (int n = 0; n < addresses; n++) {
        instances.add(
            new Instance(
                ip(subnet + (100 + n)),
                51 + instances.size(),
                each(
                    i ->
                        new Candidate(
                            "cp-" + i, nic, ip(subnet + (10 + i)), 314 - 60 * i, false))));
      }
    }
    List<Backend> backends = each(i -> new Backend("cp-" + i, ip(IPV4 + (10 + i)), 6443));
    for (boolean on : List.of(true, false)) {
      var spec =
          Specs.with("port: " + port + (on ? "" : ", failover: {detectPartialFailures: false}"));
      var plan =
          new EndpointPlan("main", spec, 0, backends, instances, new Allocation(0, Map.of()));
      for (String node : plan.candidates()) {
        Files.writeString(
            directory.resolve(node + (on ? ".on" : ".off")),
            NodeTexts.config(plan, node, on ? 1 : 2, timing).text());
      }
      Files.writeString(directory.resolve("haproxy.cfg"), HaproxyRenderer.render(plan));
      Files.writeString(directory.resolve("servers"), new ServerList(backends).text());
    }
    DataPlaneImage.onHost(directory, "sh", "-ec", FakeServersTestBase.CERTIFICATES);
    String start =
        "REAL_CHECK=1 VIP=%s100 PORT=%d NODES='%s'\n. /check/nodes.sh\n. /check/partial.sh\n"
            .formatted(subnets[0], port, String.join(" ", each(Integer::toString)));
    return DataPlaneImage.nodes(
        directory,
        "three-nodes",
        start + script,
        DataPlaneImage.CPU_PRIORITY,
        "--cap-add=NET_BIND_SERVICE");
  }

  private <T> List<T> each(IntFunction<T> node) {
    return IntStream.rangeClosed(1, nodes).mapToObj(node).toList();
  }
}
