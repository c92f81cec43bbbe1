package dev.mainstay.operator.agent.rules;

import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.protocol.report.NodeReport.Nic;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Builds the node's report for the operator. */
public final class Report {
  /** A node has one interface per pod. Those without an address are left out already. */
  private static final int MOST_INTERFACES = 64;

  private static final int MOST_ADDRESSES = 256;
  private static final Pattern UNUSUAL = Pattern.compile("[^\\x20-\\x7e]");

  private final String node;
  private @Nullable String stopped;

  public Report(String node) {
    this.node = node;
  }

  /**
   * What the agent adds to its look.
   *
   * @param fault why keepalived does not work; empty text if it does
   * @param refused why a newer configuration is not in force; empty text if there is none
   * @param redirect why the API servers' port does not lead to the load balancers
   * @param kubelet API server that the kubelet uses
   */
  public record Facts(
      String fault,
      String refused,
      String redirect,
      List<Integer> listening,
      boolean speaksVrrp,
      String kubelet) {
    public Facts {
      listening = List.copyOf(listening);
    }
  }

  /** {@code now}: the node's date and time. */
  public NodeReport next(Look look, Facts facts, String now) {
    if (!facts.fault().equals(Guard.NOT_RUNNING)) {
      stopped = null;
    } else if (stopped == null) {
      stopped = now;
    }
    KeepalivedText active = look.active();
    return new NodeReport(
        node,
        active.instances().stream().map(vip -> vrrp(look, vip, now)).toList(),
        new NodeReport.Config(
            active.generation(), active.hash(), facts.refused(), facts.redirect()),
        look.loadBalancers(),
        interfaces(look.links()),
        facts.listening(),
        facts.speaksVrrp(),
        new NodeReport.Kubelet(facts.kubelet()));
  }

  /** A keepalived that was killed has not reported that it stopped. */
  private NodeReport.Vrrp vrrp(Look look, Vip vip, String now) {
    VrrpState state = look.state(vip);
    if (stopped != null && !state.name().equals("STOP")) {
      state = new VrrpState("STOP", stopped);
    }
    return new NodeReport.Vrrp(
        vip.address(),
        vip.nic(),
        state.name(),
        state.since().isEmpty() ? now : state.since(),
        look.has(vip));
  }

  /**
   * Interfaces that are up. Their names may have unusual characters, but no configuration contains
   * such a name.
   */
  static List<Nic> interfaces(List<Link> links) {
    List<Nic> nics = new ArrayList<>();
    int room = MOST_ADDRESSES;
    for (Link link : links) {
      if (link.up() && !link.loopback() && !link.addresses().isEmpty() && room > 0) {
        List<String> addresses =
            link.addresses().subList(0, Math.min(room, link.addresses().size()));
        room -= addresses.size();
        nics.add(new Nic(UNUSUAL.matcher(link.name()).replaceAll("?"), link.mac(), addresses));
      }
    }
    return nics.subList(0, Math.min(MOST_INTERFACES, nics.size()));
  }
}
