package dev.mainstay.operator.endpoint.dataplane.haproxy;

import static dev.mainstay.operator.protocol.config.ConfigWord.joined;
import static dev.mainstay.operator.protocol.config.ConfigWord.millis;
import static dev.mainstay.operator.protocol.config.ConfigWord.name;
import static dev.mainstay.operator.protocol.config.ConfigWord.seconds;
import static dev.mainstay.operator.protocol.config.ConfigWord.whole;
import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.api.v1alpha1.LoadBalancer;
import dev.mainstay.operator.endpoint.dataplane.ClientPort;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.protocol.config.ConfigWord;
import dev.mainstay.operator.protocol.config.ConfigWriter;
import dev.mainstay.operator.protocol.http.PortLimits;
import dev.mainstay.operator.protocol.net.PortSlot;

/**
 * Writes haproxy.cfg of the load balancers for HAProxy 3.0, the same text for both load balancers
 * of every node. The differences come from environment variables: {@code NODE_NAME}, {@code
 * MAINSTAY_TWIN}, {@code MAINSTAY_HEALTH_PORT}, {@code MAINSTAY_CONFIG_HASH}. The text stays the
 * same while nodes join and leave.
 */
public final class HaproxyRenderer {
  /** Says on the answer port whether the node may announce the virtual IPs by BGP. */
  public static final String ANNOUNCE = "/announce";

  /**
   * Connections that are reserved for the answer port and for health checks. If clients could use
   * all connections, keepalived's check would get no answer, and the address would move to the next
   * node together with all clients.
   */
  private static final int RESERVED_CONNECTIONS = 100 + PortLimits.CONNECTIONS;

  /**
   * Abstract socket that reaches exactly this process. Both load balancers share the network
   * namespace of the node, so the socket's name contains the health port, which is different for
   * each of them.
   */
  private static final ConfigWord OWN_SOCKET = word("\"abns@mainstay-lb-${MAINSTAY_HEALTH_PORT}\"");

  /**
   * Otherwise each new connection wakes all threads, and a connection without a request wakes one
   * as well. The operator's replicas open many of those.
   */
  private static final ConfigWord FEW_WAKE_UPS = word("thread 1 defer-accept");

  /**
   * Linux applies a user timeout also to a living peer that reads nothing, so it would cut a pipe
   * through {@code kubectl exec}. This is the default, but {@code RunningConfig} finds a port only
   * if an option follows it.
   */
  private static final ConfigWord NO_USER_TIMEOUT = word("tcp-ut 0");

  /** The usual net.core.rmem_max, so that all hosts get the same. The kernel doubles it. */
  private static final int SERVER_BUFFER_BYTES = 212_992;

  private final ConfigWriter file = new ConfigWriter();
  private final EndpointPlan plan;
  private final PortSlot slot;
  private final AgentInterface agent;
  private final HealthChecks checks;
  private final Listeners listeners;
  private final Overflow overflow;
  private final LoadBalancer balancing;
  private final FairShare share;

  private HaproxyRenderer(EndpointPlan plan) {
    this.plan = plan;
    this.agent = new AgentInterface(file, plan);
    this.slot = new PortSlot(plan.slot());
    this.checks = new HealthChecks(file, plan.spec().healthCheck());
    this.listeners = Listeners.of(file, plan);
    this.overflow = new Overflow(file, plan, listeners.ipv6());
    this.balancing = plan.spec().loadBalancer();
    this.share = new FairShare(file, balancing.maxConnections());
  }

  /** Throws IllegalArgumentException if the values cannot form a correct configuration. */
  public static String render(EndpointPlan plan) {
    if (plan.backends().isEmpty()) {
      throw new IllegalArgumentException("no API server for endpoint " + plan.endpoint());
    }
    var renderer = new HaproxyRenderer(plan);
    renderer.global();
    renderer.defaults();
    renderer.api();
    new ApiBackends(renderer.file, plan, renderer.checks).write();
    renderer.checks.itself(OWN_SOCKET);
    renderer.answer();
    renderer.health();
    renderer.agent.backends();
    if (plan.spec().routed()) {
      renderer.agent.routeSwitch(OWN_SOCKET);
    }
    return renderer.file.text();
  }

  private void global() {
    file.line(word("# mainstay"), joined(word("endpoint="), name(plan.endpoint())));
    // lb-entrypoint.sh reads this line and lowers both limits to the number of files that the
    // container may open.
    file.line(
        word("# mainstay"),
        joined(word("connections="), whole(balancing.maxConnections())),
        joined(word("reserve="), whole(RESERVED_CONNECTIONS)));
    share.head();
    file.section(
        () -> {
          file.line(word("log stdout format raw local0 notice"));
          file.line(word("maxconn"), whole(balancing.maxConnections() + RESERVED_CONNECTIONS));
          // Passing TLS through needs little CPU. By default each of the two load balancers would
          // start one thread for every core of the host.
          file.line(word("nbthread 2"));
          file.line(word("hard-stop-after 50s"));
          file.line(word("spread-checks 5"));
          // The first checks begin after this time, and servers count as up until they end.
          file.line(word("max-spread-checks 500ms"));
          // Only health checks use TLS here, and their token has no rights. OpenSSL's first choice,
          // a post-quantum key exchange, would only cost CPU time.
          file.line(word("ssl-default-server-curves X25519:P-256:P-384"));
          // Linux would let this grow to several MiB for each client that stops reading. The buffer
          // towards the client is left alone: most kernels cap a fixed one at 416 KiB, which is too
          // little for a distant client.
          file.line(word("tune.rcvbuf.server"), whole(SERVER_BUFFER_BYTES));
          checks.global();
          overflow.global();
          ServerScript.global(file, checks);
        },
        word("global"));
  }

  private void defaults() {
    file.section(
        () -> {
          file.line(word("mode tcp"));
          file.line(word("log global"));
          file.line(word("option dontlog-normal"));
          file.line(word("option dontlognull"));
          // A new connection waits this long for a dead API server before the next one is tried.
          // The timeout also limits the TLS handshake of the checks: with 200 ms, busy API servers
          // were marked down, and one server got all the load.
          file.line(word("timeout connect"), millis(balancing.timeouts().connectMillis()));
          file.line(word("timeout queue 5s"));
          file.line(word("timeout check"), millis(plan.spec().healthCheck().timeoutMillis()));
          // These two apply until the connection to the server is established, then "tunnel" does.
          file.line(word("timeout client 1m"));
          file.line(word("timeout server 1m"));
          file.line(word("timeout tunnel"), seconds(balancing.timeouts().idleSeconds()));
          // No "server-fin": it ends with a reset, so a paused reader would lose the end of an
          // upload. An API server closes by itself when it has read everything.
          file.line(word("timeout client-fin"), seconds(balancing.timeouts().closeSeconds()));
          file.line(word("timeout http-request 2s"));
        },
        word("defaults"));
  }

  private void api() {
    file.section(
        () -> {
          listeners.bind(ClientPort.of(plan).listeningPort(slot), NO_USER_TIMEOUT);
          file.line(word("maxconn"), overflow.quotedLimit());
          share.clientPort();
          overflow.clientPort();
          logConnections();
          // Ends a quiet connection to a dead client after 40 s. With 3 % packet loss each way,
          // eight probes end less than one working connection in a million each minute.
          file.line(word("option clitcpka"));
          file.line(word("clitcpka-idle 24s"));
          file.line(word("clitcpka-intvl 2s"));
          file.line(word("clitcpka-cnt 8"));
          ServerScript.awaitInTcp(file);
          if (balancing.closesRedirectPort() && ClientPort.of(plan).redirectedPort().isPresent()) {
            ServerScript.rejectAtNodeAddresses(file);
          }
          useApiServers();
        },
        word("frontend api"));
    // Apart from the clients' port, so that a full load balancer does not look broken.
    file.section(
        () -> {
          file.line(word("bind"), OWN_SOCKET);
          file.line(word("maxconn 10"));
          ServerScript.awaitInTcp(file);
          useApiServers();
        },
        word("frontend own"));
  }

  /** The line is written when the connection begins, so that a crash does not lose it. */
  private void logConnections() {
    if (balancing.logsConnections()) {
      file.line(word("no log"));
      file.line(word("log stdout format raw local0 info"));
      file.line(word("no option dontlog-normal"));
      file.line(word("option logasap"));
      file.line(
          word("log-format \"connection time=%[date(0,ms),ms_utime(%Y-%m-%dT%H:%M:%S.%3NZ)]"),
          word("client=%ci port=%cp server=%s via=%bi\""));
    }
  }

  /** If no API server is ready, clients get the errors of the API servers themselves. */
  private void useApiServers() {
    file.line(word("use_backend last-resort if { nbsrv(apiservers) eq 0 }"));
    file.line(word("default_backend apiservers"));
  }

  private void answer() {
    file.section(
        () -> {
          listeners.bind(slot.answerPort(), FEW_WAKE_UPS);
          file.line(word("mode http"));
          PortLimits.limit(file, listeners.ipv6());
          ServerScript.awaitInHttp(file);
          if (plan.spec().routed()) {
            // kube-vip asks this before it announces the addresses. It keeps every body in memory.
            // Servers that only forbid the check's path still serve clients, through last-resort.
            file.line(
                word("http-request return status 503"),
                word("if { path " + ANNOUNCE + " } { nbsrv(apiservers) eq 0 }"),
                HealthChecks.NO_RECENT_403);
            file.line(
                word("http-request return status 503"),
                word("if { path " + ANNOUNCE + " } { nbsrv(routes) eq 0 }"));
            file.line(word("http-request return status 200 if { path " + ANNOUNCE + " }"));
          }
          file.line(
              word("http-request return status 503 content-type text/plain"),
              word("string \"no ready API server\\n\" if { nbsrv(apiservers) eq 0 }"));
          file.line(
              word("http-request return status 200 content-type text/plain"),
              word("lf-string \"%[env(NODE_NAME)] %[nbsrv(apiservers)]\\n\" if { path /whoami }"));
          file.line(word("http-request return status 404"));
        },
        word("frontend answer"));
  }

  private void health() {
    file.section(
        () -> {
          file.line(word("bind \"127.0.0.1:${MAINSTAY_HEALTH_PORT}\""), FEW_WAKE_UPS);
          file.line(word("mode http"));
          file.line(
              word("http-request return status 200 content-type text/plain"),
              word("string \"ok\\n\" if { path /healthz }"));
          file.line(
              word("http-request return status 503 content-type text/plain"),
              word("string \"no ready API server\\n\""),
              word("if { path /backends } { nbsrv(apiservers) eq 0 }"));
          file.line(
              word("http-request return status 200 content-type text/plain"),
              word("lf-string \"%[nbsrv(apiservers)]\\n\" if { path /backends }"));
          file.line(
              word("http-request set-var(txn.unauthorized) bool(1) if"), HealthChecks.RECENT_401);
          file.line(
              word("http-request return status 200 content-type application/json"),
              word("lf-string"),
              status(),
              word("if { path /status }"));
          file.line(word("http-request use-service prometheus-exporter if { path /metrics }"));
          overflow.healthPort();
          agent.routes();
        },
        word("frontend health"));
  }

  /** Agents of all versions read the servers again when {@code configHash} changes. */
  private ConfigWord status() {
    return joined(
        word("\"{\\\"twin\\\":\\\"%[env(MAINSTAY_TWIN)]\\\",\\\"backendsUp\\\":"),
        word("%[nbsrv(apiservers)],\\\"backends\\\":%[lua.servers_json]"),
        word(",\\\"passes\\\":%[srv_is_up(itself/api),iif(true,false)]"),
        word(",\\\"unauthorized\\\":%[var(txn.unauthorized,0),iif(true,false)]"),
        word(",\\\"connections\\\":%[fe_conn(api)],\\\"limit\\\":"),
        overflow.limit(),
        FairShare.status(),
        word(",\\\"configHash\\\":\\\"%[env(MAINSTAY_CONFIG_HASH)]%[lua.servers_id]\\\"}\\n\""));
  }
}
