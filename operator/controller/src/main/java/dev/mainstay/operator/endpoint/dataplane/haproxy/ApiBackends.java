package dev.mainstay.operator.endpoint.dataplane.haproxy;

import static dev.mainstay.operator.protocol.config.ConfigWord.joined;
import static dev.mainstay.operator.protocol.config.ConfigWord.port;
import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.api.v1alpha1.LoadBalancer.Algorithm;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.protocol.config.ConfigWord;
import dev.mainstay.operator.protocol.config.ConfigWriter;

/** The sections of haproxy.cfg that lead clients to the API servers of the {@code ServerList}. */
record ApiBackends(ConfigWriter file, EndpointPlan plan, HealthChecks checks) {
  void write() {
    boolean prefersLocal = plan.spec().loadBalancer().algorithm() == Algorithm.PreferLocal;
    file.section(
        () -> {
          file.line(word("balance"), algorithm());
          if (prefersLocal) {
            // Holds for the first attempt only. With "backup" on the others, nbsrv would be 1.
            file.line(word("use-server %[env(NODE_NAME)] if { lua.local_server -m str usable }"));
          }
          file.line(word("retries 3"));
          file.line(word("option redispatch 1"));
          keepalive();
          checks.apiServers();
          apiPort();
        },
        word("backend apiservers"));
    file.section(
        () -> {
          file.line(word("balance roundrobin"));
          file.line(word("retries 3"));
          file.line(word("option redispatch 1"));
          keepalive();
        },
        word("backend last-resort"));
    if (prefersLocal) {
      // Gets no connections. For the metrics, servers.lua mirrors this node's API server here.
      file.section(() -> file.line(word("balance roundrobin")), word("backend local"));
    }
  }

  /**
   * Ends a quiet connection to a dead node after 20 seconds, also without the agent. Linux sends no
   * probes while data is pending. Earlier probes would cost a large cluster thousands of packets a
   * second.
   */
  private void keepalive() {
    file.line(word("option srvtcpka"));
    file.line(word("srvtcpka-idle 16s"));
    file.line(word("srvtcpka-intvl 1s"));
    // With 3 % packet loss each way, this ends one working connection in 22 000 each minute.
    file.line(word("srvtcpka-cnt 4"));
  }

  /** HAProxy skips these lines. {@code RunningConfig} reads the redirected port from them. */
  private void apiPort() {
    file.line(word(".if 0"));
    file.line(
        joined(word("server api-port *:"), port(plan.backends().getFirst().port())),
        word("disabled"));
    file.line(word(".endif"));
  }

  private ConfigWord algorithm() {
    return switch (plan.spec().loadBalancer().algorithm()) {
      case LeastConnections, PreferLocal -> word("leastconn");
      case RoundRobin -> word("roundrobin");
    };
  }
}
