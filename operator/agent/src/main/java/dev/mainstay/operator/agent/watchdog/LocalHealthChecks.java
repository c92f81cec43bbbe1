package dev.mainstay.operator.agent.watchdog;

import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.HostSystem;
import dev.mainstay.operator.agent.node.HttpResponses;
import dev.mainstay.operator.protocol.report.NodeReport.LoadBalancer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Asks the load balancers and kube-vip of this node how they are. */
public record LocalHealthChecks(EndpointAgentContext machine) {
  private static final Duration PATIENCE = Duration.ofMillis(300);
  private static final String CHECKS = "/metrics?scope=server&metrics=haproxy_server_check_code";

  /**
   * A line in kube-vip's metrics for each router with an established session. Up to v1.2.3,
   * kube-vip shows such a session as OPENCONFIRM (kube-vip issue 1614).
   */
  private static final Pattern BGP_SESSION =
      Pattern.compile("state=\"SESSION_STATE_(ESTABLISHED|OPENCONFIRM)\"} 1\\b");

  /** By name. {@code statuses} gets the page {@code /status} of each one that answers. */
  public Map<String, LoadBalancer> loadBalancers(Consumer<String> statuses) {
    return Map.of(
        "a", loadBalancer(machine.slot().healthPortA(), statuses),
        "b", loadBalancer(machine.slot().healthPortB(), statuses));
  }

  private LoadBalancer loadBalancer(int port, Consumer<String> statuses) {
    Optional<String> status = machine.node().page(port, "/status", PATIENCE);
    status.ifPresent(statuses);
    // The metrics say what an API server has answered. They take much longer than the status.
    String checks =
        status.filter(HttpResponses::hasUnusualCheck).isPresent()
            ? machine.node().ask(HostSystem.LOOPBACK, port, CHECKS, PATIENCE)
            : "";
    return HttpResponses.loadBalancer(status, checks);
  }

  /** A connection proves nothing, because the kernel accepts it for a frozen process, too. */
  public boolean kubeVipAnswers(int network) {
    return !askKubeVip(network, "/").isEmpty();
  }

  public boolean hasBgpSession() {
    return BGP_SESSION.matcher(askKubeVip(0, "/metrics")).find();
  }

  private String askKubeVip(int network, String path) {
    return machine
        .node()
        .ask(HostSystem.LOOPBACK, machine.slot().kubeVipPort(network), path, PATIENCE);
  }
}
