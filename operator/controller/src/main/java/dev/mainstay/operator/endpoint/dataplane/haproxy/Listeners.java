package dev.mainstay.operator.endpoint.dataplane.haproxy;

import static dev.mainstay.operator.protocol.config.ConfigWord.joined;
import static dev.mainstay.operator.protocol.config.ConfigWord.port;
import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.protocol.config.ConfigWord;
import dev.mainstay.operator.protocol.config.ConfigWriter;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.util.stream.Stream;

/**
 * The lines of haproxy.cfg that open a port on all addresses of the node. IPv6 has a socket of its
 * own, so that old and new processes share the one for IPv4 while IPv6 is added or removed.
 */
record Listeners(ConfigWriter file, boolean ipv6) {
  /** The backends count too, because agents probe the answer port on their addresses. */
  static Listeners of(ConfigWriter file, EndpointPlan plan) {
    return new Listeners(
        file,
        Stream.concat(
                plan.instances().stream().map(instance -> instance.address()),
                plan.backends().stream().map(EndpointPlan.Backend::address))
            .anyMatch(address -> address.family() == Family.IPV6));
  }

  void bind(int port, ConfigWord options) {
    file.line(joined(word("bind *:"), port(port)), options);
    if (ipv6) {
      // lb-entrypoint.sh sets this if the kernel has no IPv6. HAProxy would not start there.
      file.line(word(".if !defined(MAINSTAY_WITHOUT_IPV6)"));
      file.line(joined(word("bind :::"), port(port)), word("v6only"), options);
      file.line(word(".endif"));
    }
  }
}
