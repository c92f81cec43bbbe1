package dev.mainstay.operator.vrrp.dataplane;

import dev.mainstay.operator.protocol.config.ConfigWord;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.PortSlot;
import dev.mainstay.operator.vrrp.plan.NodeConfigs;
import dev.mainstay.operator.vrrp.plan.Timing;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Candidate;
import dev.mainstay.operator.vrrp.plan.VrrpPlan.Instance;
import java.util.List;
import java.util.OptionalInt;

/** Turns a plan into keepalived's instances on one node. */
public final class KeepalivedInstances {
  /** Renewed every five seconds. The kernel may remove an address two seconds late. */
  public static final int LIFETIME_SECONDS = 12;

  private static final int LONGEST_LABEL = 15;

  private KeepalivedInstances() {}

  /**
   * The timing that all nodes get next, on the way to the wanted one.
   *
   * @param stored the nodes' configurations
   * @param confirmed whether every node that is up runs what is stored for it
   */
  public static Timing timing(Timing wanted, NodeConfigs stored, boolean confirmed) {
    List<Timing> running =
        stored.stream()
            .flatMap(config -> config.vrrp().stream())
            .map(Vrrp::intervalMillis)
            // A file that somebody edited by hand differs from ours, so it is written again.
            .filter(ConfigWord::isInterval)
            .map(Timing::new)
            .toList();
    return wanted.next(running, confirmed);
  }

  /** The instances in which the node is a candidate. */
  public static List<Vrrp> of(List<Instance> instances, String node, PortSlot slot, Timing timing) {
    return instances.stream()
        .flatMap(
            instance ->
                instance.candidate(node).map(self -> vrrp(instance, self, slot, timing)).stream())
        .toList();
  }

  private static Vrrp vrrp(Instance instance, Candidate self, PortSlot slot, Timing timing) {
    // IPv6 has no labels, and the name of the interface may be too long for one.
    String label = self.iface() + ":ms" + slot.number();
    boolean labelled =
        instance.address().family() == Family.IPV4 && label.length() <= LONGEST_LABEL;
    return new Vrrp(
        instance.address(),
        self.iface(),
        labelled ? label : "",
        instance.routerId(),
        self.priority(),
        self.preempts() ? OptionalInt.of(Timing.PREEMPT_DELAY_SECONDS) : OptionalInt.empty(),
        timing.advertisementMillis(),
        self.source(),
        instance.peers(self));
  }
}
