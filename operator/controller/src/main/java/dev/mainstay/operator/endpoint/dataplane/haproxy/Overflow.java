package dev.mainstay.operator.endpoint.dataplane.haproxy;

import static dev.mainstay.operator.protocol.config.ConfigWord.joined;
import static dev.mainstay.operator.protocol.config.ConfigWord.port;
import static dev.mainstay.operator.protocol.config.ConfigWord.whole;
import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.operator.endpoint.dataplane.ClientPort;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.protocol.config.ConfigWord;
import dev.mainstay.operator.protocol.config.ConfigWriter;
import dev.mainstay.operator.protocol.net.PortSlot;

/**
 * The lines of haproxy.cfg for lb-overflow.lua, which leaves new connections to the other load
 * balancer while this one is full.
 *
 * <p>If the other one crashes meanwhile, connections are refused for up to 0.3 s.
 */
record Overflow(ConfigWriter file, EndpointPlan plan, boolean ipv6) {
  /**
   * lb-entrypoint.sh lowers it if the container may open too few files. Valid inside double quotes.
   */
  ConfigWord limit() {
    return joined(
        word("${MAINSTAY_MAX_CONNECTIONS-"),
        whole(plan.spec().loadBalancer().maxConnections()),
        word("}"));
  }

  ConfigWord quotedLimit() {
    return joined(word("\""), limit(), word("\""));
  }

  void global() {
    var slot = new PortSlot(plan.slot());
    file.line(
        word("lua-load /usr/local/share/lb-overflow.lua"),
        quotedLimit(),
        port(slot.healthPortA()),
        port(slot.healthPortB()),
        roomPath());
  }

  void clientPort() {
    file.line(word("tcp-request content lua.full if { fe_conn ge"), quotedLimit(), word("}"));
  }

  void healthPort() {
    file.line(
        word("http-request return status 200 if { path"),
        roomPath(),
        word("} { lua.has_room -m str yes }"));
  }

  /** During a rollout, the other load balancer may listen on another port, or lack IPv6. */
  private ConfigWord roomPath() {
    return joined(
        word("/room/"),
        port(ClientPort.of(plan).listeningPort(new PortSlot(plan.slot()))),
        ipv6 ? word("/dual-stack") : word("/ipv4"));
  }
}
