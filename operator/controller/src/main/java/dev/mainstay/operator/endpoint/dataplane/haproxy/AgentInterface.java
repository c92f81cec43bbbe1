package dev.mainstay.operator.endpoint.dataplane.haproxy;

import static dev.mainstay.operator.protocol.config.ConfigWord.address;
import static dev.mainstay.operator.protocol.config.ConfigWord.millis;
import static dev.mainstay.operator.protocol.config.ConfigWord.path;
import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.protocol.config.ConfigWord;
import dev.mainstay.operator.protocol.config.ConfigWriter;

/**
 * The pages on the health port through which the node agent ends the connections to an API server.
 */
record AgentInterface(ConfigWriter file, EndpointPlan plan) {
  /** The agent takes a check that is given up sooner for no proof of a failure. */
  private static final int SHORTEST_HANDSHAKE_MILLIS = 2000;

  /** The last rules of the health port. */
  void routes() {
    file.line(word("http-request use-service lua.servers if { path /servers }"));
    // Every user of the node can connect, but only root has a port below 1024. HAProxy's runtime
    // socket would need a folder that both pods share, and could also change a server's address.
    file.line(word("acl is_agent src_port lt 1024"));
    file.line(word("acl is_local src 127.0.0.1"));
    file.line(word("acl is_admin path /admin"));
    file.line(word("acl is_check path_beg /check/"));
    file.line(word("http-request return status 404 unless is_check || is_admin is_agent is_local"));
    file.line(word("use_backend check if is_check"));
    file.line(word("default_backend admin"));
  }

  /**
   * Nothing connects to this server. The agent drains it to make kube-vip withdraw its routes,
   * because the statistics page can change only servers. It is there without the drain guard too,
   * so that turning the guard on replaces no load balancer.
   */
  void routeSwitch(ConfigWord address) {
    file.section(() -> file.line(word("server allowed"), address), word("backend routes"));
  }

  /** The limit includes TLS, and a server that is only slow must keep its connections. */
  private int handshakeMillis() {
    return Math.max(
        SHORTEST_HANDSHAKE_MILLIS,
        Math.max(
            plan.spec().healthCheck().timeoutMillis(),
            plan.spec().loadBalancer().timeouts().connectMillis()));
  }

  void backends() {
    file.section(
        () -> {
          file.line(word("mode http"));
          file.line(word("stats uri /admin"));
          file.line(word("stats admin if TRUE"));
        },
        word("backend admin"));
    // The agent has no TLS client. /check/NAME makes one health check, and returns the answer.
    file.section(
        () -> {
          file.line(word("mode http"));
          file.line(word("balance roundrobin"));
          file.line(word("retries 0"));
          file.line(word("timeout connect"), millis(handshakeMillis()));
          file.line(word("timeout server"), millis(plan.spec().healthCheck().timeoutMillis()));
          file.line(word("http-reuse never"));
          file.line(word("http-request set-log-level silent"));
          file.line(word("http-request set-var(txn.server) path,field(3,/)"));
          file.line(word("http-request set-method GET"));
          file.line(word("http-request set-uri"), path(plan.spec().healthCheck().path()));
          file.line(word("http-request set-header Host kubernetes.default.svc"));
          file.line(
              word("http-request set-header Authorization"),
              HealthChecks.AUTHORIZATION,
              word("if"),
              HealthChecks.SENDS_TOKEN);
          file.line(word("use-server %[var(txn.server)] if TRUE"));
        },
        word("backend check"));
  }
}
