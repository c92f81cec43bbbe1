package dev.mainstay.operator.endpoint.report;

import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.endpoint.observe.PortCheck;
import dev.mainstay.operator.endpoint.observe.PortCheck.Result;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.ConditionResult;
import dev.mainstay.operator.status.ConditionStatus;
import dev.mainstay.operator.status.EndpointReason;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The part of the condition Available that concerns the port which clients use. Pure. */
final class ClientPorts {
  private ClientPorts() {}

  /**
   * The condition for addresses that answer on Mainstay's own port.
   *
   * @param answering the first sentence of a True message
   * @param checks by virtual IP, by node of a replica, what that replica found
   * @param was whether the condition is True so far. It stays so while results are missing, as they
   *     are for a moment in each move
   */
  static ConditionResult of(
      String answering,
      Collection<IpAddress> addresses,
      Map<IpAddress, Map<String, PortCheck>> checks,
      boolean was) {
    List<String> open = new ArrayList<>();
    List<String> closed = new ArrayList<>();
    List<IpAddress> untried = new ArrayList<>();
    for (IpAddress address : addresses) {
      Map<String, PortCheck> witnesses = witnesses(checks.getOrDefault(address, Map.of()));
      if (witnesses.values().stream().anyMatch(check -> check.result() == Result.OPEN)) {
        open.add(open(address, witnesses));
      } else if (witnesses.values().stream().anyMatch(check -> check.result().failed())) {
        closed.add(closed(address, witnesses));
      } else {
        untried.add(address);
      }
    }
    if (!closed.isEmpty()) {
      closed.add(
          "Another possible cause is a Service that has the virtual IP in spec.externalIPs:"
              + " docs/troubleshooting.md.");
      return new ConditionResult(
          ConditionStatus.FALSE, EndpointReason.CLIENT_PORT_UNREACHABLE, String.join(" ", closed));
    }
    if (untried.isEmpty()) {
      return new ConditionResult(
          ConditionStatus.TRUE, EndpointReason.ANSWERING, answering + " " + String.join(" ", open));
    }
    String waiting =
        "The probe of the client port of %s has no result yet."
            .formatted(IpAddress.join(", ", untried));
    return was
        ? new ConditionResult(ConditionStatus.TRUE, EndpointReason.ANSWERING, waiting)
        : ConditionResult.unknown(waiting);
  }

  /** Whether a result is about to come. No event tells of that of another replica. */
  static boolean pending(EndpointFacts facts) {
    return facts.holders().ports().values().stream()
        .flatMap(checks -> checks.values().stream())
        .anyMatch(check -> check.result() == Result.PENDING);
  }

  /** Most firewalls let a node's own connections pass, so these count only without others. */
  private static Map<String, PortCheck> witnesses(Map<String, PortCheck> all) {
    Map<String, PortCheck> remote = new TreeMap<>(all);
    remote.values().removeIf(PortCheck::local);
    return remote.isEmpty() ? new TreeMap<>(all) : remote;
  }

  private static String open(IpAddress address, Map<String, PortCheck> witnesses) {
    PortCheck any = witnesses.values().iterator().next();
    List<String> failing = failing(witnesses);
    return "An API server answers on %s %s%s."
        .formatted(
            address.withPort(any.port()),
            any.local()
                ? "from a node that has the address; no other has tried"
                : "from another control-plane node",
            failing.isEmpty() ? "" : ", but not from " + String.join(", ", failing));
  }

  private static String closed(IpAddress address, Map<String, PortCheck> witnesses) {
    PortCheck first =
        witnesses.values().stream().filter(c -> c.result().failed()).findFirst().orElseThrow();
    String cause =
        switch (first.result()) {
          case DROPPED -> "get no answer. Most likely a firewall drops them";
          case REFUSED -> "are refused. Most likely a firewall rejects them, or HAProxy is down";
          default ->
              "are accepted, but reach no API server. A firewall may block HAProxy; see also"
                  + " BackendsHealthy";
        };
    return ("Connections from %1$s to port %2$d of virtual IP %3$s %4$s. Allow TCP port %2$d to this"
            + " address on every selected node: docs/ports.md.")
        .formatted(String.join(", ", failing(witnesses)), first.port(), address, cause);
  }

  private static List<String> failing(Map<String, PortCheck> witnesses) {
    return witnesses.entrySet().stream()
        .filter(w -> w.getValue().result().failed())
        .map(Map.Entry::getKey)
        .toList();
  }
}
