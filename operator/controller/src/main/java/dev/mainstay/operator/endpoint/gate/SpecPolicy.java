package dev.mainstay.operator.endpoint.gate;

import dev.mainstay.api.v1alpha1.VirtualIP;
import dev.mainstay.operator.endpoint.facts.EndpointFacts;
import dev.mainstay.operator.kube.Node;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.Verdict;
import dev.mainstay.operator.status.Verdict.Allow;
import dev.mainstay.operator.status.Verdict.Reject;
import dev.mainstay.operator.vrrp.plan.NodeFacts;
import dev.mainstay.operator.vrrp.plan.VirtualAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

  static List<Verdict> verdicts(EndpointFacts facts) {
    List<Verdict> verdicts = new ArrayList<>();
    verdicts.addAll(textsAreInTheirGrammar(facts));
    verdicts.add(nodesAreFewEnough(facts));
    verdicts.add(nodesDiffer(facts));
    for (VirtualAddress vip : facts.virtualIps()) {
      verdicts.add(addressIsAHosts(facts, vip));
    }
    return verdicts;
  }

  private static List<Verdict> textsAreInTheirGrammar(EndpointFacts facts) {
    List<Verdict> verdicts = new ArrayList<>();
    List<VirtualIP> entries = facts.spec().virtualIPs();
    for (VirtualIP vip : entries) {
      String field = "spec.virtualIPs[%d].".formatted(entries.indexOf(vip));
      if (IpAddress.parse(String.valueOf(vip.address()))
          .filter(
              address ->
                  address.family() == Family.IPV4 || address.toString().equals(vip.address()))
          .isEmpty()) {
        verdicts.add(
            malformed(
                facts,
                field + "address",
                vip.address(),
                "an IPv4 address, or an IPv6 address in the form of RFC 5952"));
      }
      verdicts.add(matches(facts, field + "interface", vip.iface(), NodeFacts.Nic.NAME));
      verdicts.add(matches(facts, field + "preferredNode", vip.preferredNode(), NODE));
    }
    verdicts.add(matches(facts, "spec.healthCheck.path", facts.spec().healthCheck().path(), PATH));
    facts
        .spec()
        .nodeLabels()
        .forEach(
            (key, value) -> {
              verdicts.add(matches(facts, "spec.nodeSelector.matchLabels", key, LABEL_KEY));
              verdicts.add(matches(facts, "spec.nodeSelector.matchLabels", value, LABEL_VALUE));
            });
    return verdicts;
  }

  private static Verdict matches(
      EndpointFacts facts, String field, @Nullable String text, Pattern grammar) {
    return text == null || grammar.matcher(text).matches()
        ? new Allow()
        : malformed(facts, field, text, "of the form " + grammar.pattern());
  }

  private static Verdict malformed(
      EndpointFacts facts, String field, @Nullable String text, String wanted) {
    return new Reject(
        EndpointReason.MALFORMED_FIELD,
        "ControlPlaneEndpoint %s: %s %s is not %s. Correct it."
            .formatted(facts.name(), field, quoted(text), wanted));
  }

  private static Verdict nodesAreFewEnough(EndpointFacts facts) {
    return facts.nodeFacts().size() <= MAX_NODES
        ? new Allow()
        : new Reject(
            EndpointReason.TOO_MANY_NODES,
            "ControlPlaneEndpoint %s: spec.nodeSelector %s matches %d nodes, at most %d can share an"
                    .formatted(
                        facts.name(),
                        Node.selectorText(facts.spec().nodeLabels()),
                        facts.nodeFacts().size(),
                        MAX_NODES)
                + " address. Correct the labels of the nodes: only control-plane nodes may match.");
  }

  /**
   * Rejects two nodes with the same address: keepalived could not tell them apart, and HAProxy
   * would count one API server twice.
   */
  private static Verdict nodesDiffer(EndpointFacts facts) {
    Map<IpAddress, String> nodeByAddress = new TreeMap<>();
    for (NodeFacts node : facts.nodeFacts()) {
      IpAddress address = node.address();
      String other = address == null ? null : nodeByAddress.put(address, node.name());
      if (other != null) {
        return new Reject(
            EndpointReason.NODES_SHARE_ADDRESS,
            "ControlPlaneEndpoint %s: nodes %s and %s both have the InternalIP %s. Correct the"
                    .formatted(facts.name(), other, node.name(), address)
                + " kubelet's --node-ip on one of them, or delete the Node object that is left over.");
      }
    }
    return new Allow();
  }

  private static Verdict addressIsAHosts(EndpointFacts facts, VirtualAddress vip) {
    return facts.nodeFacts().stream()
        .flatMap(NodeFacts::interfaces)
        .flatMap(nic -> nic.addresses().stream())
        .filter(cidr -> cidr.reserves(vip.address()))
        .findFirst()
        .<Verdict>map(
            cidr ->
                new Reject(
                    EndpointReason.ADDRESS_NOT_USABLE,
                    "ControlPlaneEndpoint %s: %s is the %s of the"
                            .formatted(
                                facts.name(),
                                EndpointPolicy.address(facts, vip),
                                vip.address().family() == Family.IPV4
                                    ? "network or broadcast address"
                                    : "first address, on which routers answer,")
                        + " nodes' subnet (a node has %s). Choose a free address inside of it."
                            .formatted(cidr)))
        .orElse(new Allow());
  }

  /** Printable and short, because the text goes into conditions, Events and logs. */
  static String quoted(@Nullable String text) {
    String plain = String.valueOf(text).replaceAll("[^\\x20-\\x7e]", "?");
    return "'" + (plain.length() > 80 ? plain.substring(0, 80) + "..." : plain) + "'";
  }
}
