package dev.mainstay.operator.endpoint.dataplane.haproxy;

import static dev.mainstay.operator.protocol.config.ConfigWord.addressAndPort;
import static dev.mainstay.operator.protocol.config.ConfigWord.joined;
import static dev.mainstay.operator.protocol.config.ConfigWord.name;
import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.api.v1alpha1.LoadBalancer.Algorithm;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.plan.EndpointPlan.Backend;
import dev.mainstay.operator.protocol.config.ConfigWord;
import dev.mainstay.operator.protocol.config.ConfigWriter;

/** The sections of haproxy.cfg that lead clients to the API servers. */
record ApiBackends(ConfigWriter file, EndpointPlan plan, HealthChecks checks) {
  /**
   * Linux applies a user timeout also to a living peer that reads nothing, so it would cut a pipe
   * through {@code kubectl exec}. This is the default, but {@code RunningConfig} finds a port only
   * if an option follows it, also in the earlier release that runs after a rollback.
   */
  static final ConfigWord NO_USER_TIMEOUT = word("tcp-ut 0");

  void write() {
    boolean prefersLocal = plan.spec().loadBalancer().algorithm() == Algorithm.PreferLocal;
    file.section(
        () -> {
          file.line(word("balance"), algorithm());
          if (prefersLocal) {
            // Holds for the first attempt only. With "backup" on the others, nbsrv would be 1.
            file.line(word("use-server %[env(NODE_NAME)] if { nbsrv(local) gt 0 }"));
          }
          file.line(word("retries 3"));
          file.line(word("option redispatch 1"));
          keepalive();
          checks.apiServers();
          plan.backends().forEach(backend -> server(backend, NO_USER_TIMEOUT));
        },
        word("backend apiservers"));
    file.section(
        () -> {
          file.line(word("balance roundrobin"));
          file.line(word("retries 3"));
          file.line(word("option redispatch 1"));
          keepalive();
          plan.backends().forEach(backend -> server(backend, NO_USER_TIMEOUT));
        },
        word("backend last-resort"));
    if (prefersLocal) {
      file.section(this::localServer, word("backend local"));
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
    file.line(word("srvtcpka-cnt 4"));
  }

  /**
   * Mirrors the state of this node's API server, and gets no connections. {@code use-server} and
   * {@code srv_is_up} take a drained server for a usable one, and {@code nbsrv} does not.
   */
  private void localServer() {
    for (Backend backend : plan.backends()) {
      ConfigWord node = name(backend.name());
      file.line(joined(word(".if streq(\"${NODE_NAME}\","), node, word(")")));
      server(backend, joined(word("track apiservers/"), node));
      file.line(word(".endif"));
    }
  }

  private ConfigWord algorithm() {
    return switch (plan.spec().loadBalancer().algorithm()) {
      case LeastConnections, PreferLocal -> word("leastconn");
      case RoundRobin -> word("roundrobin");
    };
  }

  private void server(Backend backend, ConfigWord option) {
    file.line(
        word("server"),
        name(backend.name()),
        addressAndPort(backend.address(), backend.port()),
        option);
  }
}
