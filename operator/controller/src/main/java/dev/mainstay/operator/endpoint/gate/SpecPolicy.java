package dev.mainstay.operator.endpoint.gate;

import dev.mainstay.api.v1alpha1.VirtualIP;
import dev.mainstay.operator.endpoint.facts.Snapshot;
import dev.mainstay.operator.endpoint.plan.Ipv4;
import dev.mainstay.operator.endpoint.plan.NodeFacts;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.status.Verdict.Allow;
import dev.mainstay.operator.status.Verdict.Reject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Refuses values that cannot become a correct configuration. The schema refuses malformed texts
 * first. They are checked again here, because an object may be older than its schema.
 */
final class SpecPolicy {
  /** The status can list this many nodes. */
  private static final int MAX_NODES = 64;

  private static final Pattern NODE = Pattern.compile("[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?");
  private static final Pattern PATH =
      Pattern.compile("/(readyz|livez|healthz)(/[a-z0-9][a-z0-9-]*)*");
  private static final Pattern LABEL_KEY =
      Pattern.compile(
          "([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?");
  private static final Pattern LABEL_VALUE =
      Pattern.compile("([A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?)?");

  private SpecPolicy() {}

  static List<Verdict> verdicts(Snapshot seen) {
    List<Verdict> verdicts = new ArrayList<>();
    verdicts.addAll(textsAreInTheirGrammar(seen));
    verdicts.add(nodesAreFewEnough(seen));
    verdicts.add(nodesDiffer(seen));
    for (VirtualIP vip : seen.spec().virtualIPs()) {
      verdicts.add(addressIsAHosts(seen, vip));
    }
    return verdicts;
  }

  private static List<Verdict> textsAreInTheirGrammar(Snapshot seen) {
    List<Verdict> verdicts = new ArrayList<>();
    for (VirtualIP vip : seen.spec().virtualIPs()) {
      if (vip.address() == null || Ipv4.parse(vip.address()).isEmpty()) {
        verdicts.add(
            malformed(
                seen,
                EndpointPolicy.field(seen, vip, "address"),
                vip.address(),
                "an IPv4 address"));
      }
      verdicts.add(
          matches(
              seen, EndpointPolicy.field(seen, vip, "interface"), vip.iface(), NodeFacts.Nic.NAME));
      verdicts.add(
          matches(
              seen, EndpointPolicy.field(seen, vip, "preferredNode"), vip.preferredNode(), NODE));
    }
    verdicts.add(matches(seen, "spec.healthCheck.path", seen.spec().healthCheck().path(), PATH));
    seen.spec()
        .nodeLabels()
        .forEach(
            (key, value) -> {
              verdicts.add(matches(seen, "spec.nodeSelector.matchLabels", key, LABEL_KEY));
              verdicts.add(matches(seen, "spec.nodeSelector.matchLabels", value, LABEL_VALUE));
            });
    return verdicts;
  }

  private static Verdict matches(
      Snapshot seen, String field, @Nullable String text, Pattern grammar) {
    return text == null || grammar.matcher(text).matches()
        ? new Allow()
        : malformed(seen, field, text, "of the form " + grammar.pattern());
  }

  private static Verdict malformed(
      Snapshot seen, String field, @Nullable String text, String wanted) {
    return new Reject(
        EndpointReason.MALFORMED_FIELD,
        "ControlPlaneEndpoint %s: %s %s is not %s. Correct it."
            .formatted(seen.name(), field, quoted(text), wanted));
  }

  private static Verdict nodesAreFewEnough(Snapshot seen) {
    return seen.nodeFacts().size() <= MAX_NODES
        ? new Allow()
        : new Reject(
            EndpointReason.TOO_MANY_NODES,
            "ControlPlaneEndpoint %s: spec.nodeSelector %s matches %d nodes, at most %d can share an"
                    .formatted(
                        seen.name(),
                        Node.selectorText(seen.spec().nodeLabels()),
                        seen.nodeFacts().size(),
                        MAX_NODES)
                + " address. Correct the labels of the nodes: only control-plane nodes may match.");
  }

  /**
   * Rejects two nodes with the same address: keepalived could not tell them apart, and HAProxy
   * would count one API server twice.
   */
  private static Verdict nodesDiffer(Snapshot seen) {
    Map<String, String> nodeByAddress = new TreeMap<>();
    for (NodeFacts node : seen.nodeFacts()) {
      String address = node.address();
      String other = address == null ? null : nodeByAddress.put(address, node.name());
      if (other != null) {
        return new Reject(
            EndpointReason.NODES_SHARE_ADDRESS,
            "ControlPlaneEndpoint %s: nodes %s and %s both have the InternalIP %s. Correct the"
                    .formatted(seen.name(), other, node.name(), address)
                + " kubelet's --node-ip on one of them, or delete the Node object that is left over.");
      }
    }
    return new Allow();
  }

  private static Verdict addressIsAHosts(Snapshot seen, VirtualIP vip) {
    return seen.nodeFacts().stream()
        .flatMap(node -> node.agent().stream())
        .flatMap(agent -> agent.interfaces().stream())
        .flatMap(nic -> nic.addresses().stream())
        .filter(cidr -> isEdge(cidr, vip.address()))
        .findFirst()
        .<Verdict>map(
            cidr ->
                new Reject(
                    EndpointReason.ADDRESS_NOT_A_HOSTS,
                    "ControlPlaneEndpoint %s: %s is the network or broadcast address of the"
                            .formatted(seen.name(), EndpointPolicy.address(seen, vip))
                        + " nodes' subnet (a node has %s). Choose a free address inside of it."
                            .formatted(cidr)))
        .orElse(new Allow());
  }

  /** The first or last address of a subnet; /31 and /32 have neither. */
  private static boolean isEdge(String cidr, String address) {
    OptionalLong ip = Ipv4.parse(address);
    Optional<Integer> prefix = prefix(cidr);
    if (ip.isEmpty() || prefix.isEmpty() || prefix.get() > 30 || !Ipv4.contains(cidr, address)) {
      return false;
    }
    long hostBits = (1L << (32 - prefix.get())) - 1;
    long host = ip.getAsLong() & hostBits;
    return host == 0 || host == hostBits;
  }

  private static Optional<Integer> prefix(String cidr) {
    String digits = cidr.substring(cidr.indexOf('/') + 1);
    return digits.matches("[0-9]{1,2}") ? Optional.of(Integer.valueOf(digits)) : Optional.empty();
  }

  /** Printable and short, because the text goes into conditions, Events and logs. */
  static String quoted(@Nullable String text) {
    String plain = String.valueOf(text).replaceAll("[^\\x20-\\x7e]", "?");
    return "'" + (plain.length() > 80 ? plain.substring(0, 80) + "..." : plain) + "'";
  }
}
