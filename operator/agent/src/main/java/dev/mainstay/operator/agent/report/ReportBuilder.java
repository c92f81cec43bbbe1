package dev.mainstay.operator.agent.report;

import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.agent.node.VrrpState;
import dev.mainstay.operator.agent.watchdog.KeepalivedWatchdog;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import dev.mainstay.operator.protocol.report.NodeReport;
import dev.mainstay.operator.protocol.report.NodeReport.Nic;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Builds the node's report for the operator. */
public final class ReportBuilder {
  /** A node has one interface per pod. Those without an address are left out already. */
  private static final int MOST_INTERFACES = 64;

  private static final int MOST_ADDRESSES = 256;
  private static final Pattern UNUSUAL = Pattern.compile("[^\\x20-\\x7e]");

  private final String node;
  private @Nullable String stopped;

  public ReportBuilder(String node) {
    this.node = node;
  }

  /**
   * What the agent adds to its look.
   *
   * @param fault why keepalived does not work; empty text if it does
   * @param refused why a newer configuration is not in force; empty text if there is none
   * @param redirect why the API servers' port does not lead to the load balancers
   * @param trackFiles why keepalived cannot follow them; empty text if it can
   * @param kubelet API server that the kubelet uses
   */
  public record Facts(
      String fault,
      String refused,
      String redirect,
      String trackFiles,
      List<Integer> listening,
      boolean speaksVrrp,
      String kubelet) {
    public Facts {
      listening = List.copyOf(listening);
    }
  }

  /** {@code now}: the node's date and time. */
  public NodeReport next(NodeSnapshot snapshot, Facts facts, String now) {
    // A keepalived that hangs can take nothing over, so it must not count as a standby.
    boolean hangs = !facts.fault().isEmpty() && snapshot.active().hasPeers();
    if (!hangs && !facts.fault().equals(KeepalivedWatchdog.NOT_RUNNING)) {
      stopped = null;
    } else if (stopped == null) {
      stopped = now;
    }
    AgentConfig active = snapshot.active();
    return new NodeReport(
        node,
        active.vips().stream().map(vip -> vrrp(snapshot, vip, now)).toList(),
        new NodeReport.Config(
            active.generation(),
            active.hash(),
            facts.refused(),
            facts.redirect(),
            facts.trackFiles().isEmpty() ? null : facts.trackFiles()),
        snapshot.loadBalancers(),
        interfaces(snapshot.links()),
        facts.listening(),
        facts.speaksVrrp(),
        new NodeReport.Kubelet(facts.kubelet()));
  }

  /** A keepalived that was killed has not reported that it stopped. */
  private NodeReport.Vrrp vrrp(NodeSnapshot snapshot, Vip vip, String now) {
    VrrpState state = snapshot.state(vip);
    if (stopped != null && !state.name().equals("STOP")) {
      state = new VrrpState("STOP", stopped);
    }
    return new NodeReport.Vrrp(
        vip.address(),
        vip.nic(),
        state.name(),
        state.since().isEmpty() ? now : state.since(),
        snapshot.has(vip));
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
        List<IpPrefix> addresses =
            link.addresses().subList(0, Math.min(room, link.addresses().size()));
        room -= addresses.size();
        List<IpAddress> unstable =
            addresses.stream().map(IpPrefix::address).filter(link.unstable()::contains).toList();
        nics.add(
            new Nic(UNUSUAL.matcher(link.name()).replaceAll("?"), link.mac(), addresses, unstable));
      }
    }
    return nics.subList(0, Math.min(MOST_INTERFACES, nics.size()));
  }
}
