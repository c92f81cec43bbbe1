package dev.mainstay.operator.endpoint.keepalived;

import static dev.mainstay.operator.protocol.config.ConfigWord.address;
import static dev.mainstay.operator.protocol.config.ConfigWord.centis;
import static dev.mainstay.operator.protocol.config.ConfigWord.host;
import static dev.mainstay.operator.protocol.config.ConfigWord.joined;
import static dev.mainstay.operator.protocol.config.ConfigWord.label;
import static dev.mainstay.operator.protocol.config.ConfigWord.name;
import static dev.mainstay.operator.protocol.config.ConfigWord.networkInterface;
import static dev.mainstay.operator.protocol.config.ConfigWord.port;
import static dev.mainstay.operator.protocol.config.ConfigWord.whole;
import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.operator.endpoint.dataplane.ClientPort;
import dev.mainstay.operator.endpoint.dataplane.NodeHead;
import dev.mainstay.operator.endpoint.plan.EndpointPlan;
import dev.mainstay.operator.endpoint.plan.EndpointPlan.Candidate;
import dev.mainstay.operator.endpoint.plan.EndpointPlan.Instance;
import dev.mainstay.operator.endpoint.plan.Timing;
import dev.mainstay.operator.protocol.config.ConfigWord;
import dev.mainstay.operator.protocol.config.ConfigWriter;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import dev.mainstay.operator.protocol.net.PortSlot;
import java.util.List;

/**
 * Writes keepalived.conf of one node for keepalived 2.3.
 *
 * <p>The agent reads the comment lines at the top of the file. Each VRRP instance has the name of
 * its virtual IP.
 */
public final class KeepalivedRenderer {
  private final ConfigWriter file = new ConfigWriter();
  private final EndpointPlan plan;
  private final String node;
  private final long generation;
  private final Timing timing;
  private final PortSlot slot;
  private final ClientPort clientPort;
  private final List<Vrrp> instances;

  private KeepalivedRenderer(EndpointPlan plan, String node, long generation, Timing timing) {
    this.plan = plan;
    this.node = node;
    this.generation = generation;
    this.timing = timing;
    this.slot = new PortSlot(plan.slot());
    this.clientPort = ClientPort.of(plan);
    this.instances =
        plan.instances().stream()
            .flatMap(
                instance ->
                    instance.candidates().stream()
                        .filter(candidate -> candidate.node().equals(node))
                        .map(candidate -> Vrrp.of(instance, candidate)))
            .toList();
  }

  /**
   * One virtual IP on this node.
   *
   * @param source the node's own address, of the virtual IP's family
   * @param peers the other candidates' addresses; if there are none, the node never gives the
   *     address away
   */
  private record Vrrp(
      IpAddress address,
      String networkInterface,
      int routerId,
      int priority,
      boolean preempt,
      IpAddress source,
      List<IpAddress> peers) {
    private static Vrrp of(Instance instance, Candidate self) {
      return new Vrrp(
          instance.address(),
          self.iface(),
          instance.routerId(),
          self.priority(),
          self.preempts(),
          self.source(),
          instance.candidates().stream()
              .filter(other -> !other.node().equals(self.node()))
              .map(Candidate::source)
              .toList());
    }
  }

  /**
   * Returns the text for one node. Throws IllegalArgumentException if the values cannot form a
   * correct configuration.
   *
   * @param generation rises with each change; the agent reports the one that it runs
   * @param timing the same on all nodes
   */
  public static String render(EndpointPlan plan, String node, long generation, Timing timing) {
    var renderer = new KeepalivedRenderer(plan, node, generation, timing);
    renderer.refuseWrongValues();
    renderer.head();
    renderer.global();
    renderer.check();
    renderer.sources();
    renderer.instances.forEach(renderer::instance);
    return renderer.file.text();
  }

  private void refuseWrongValues() {
    require(!instances.isEmpty(), "no virtual IP for node " + node);
    for (Vrrp vrrp : instances) {
      Family family = vrrp.address().family();
      require(vrrp.routerId() >= 1 && vrrp.routerId() <= 255, "router id " + vrrp.routerId());
      require(vrrp.priority() >= 1 && vrrp.priority() <= 254, "priority " + vrrp.priority());
      require(vrrp.source().family() == family, "source of another address family");
      for (IpAddress peer : vrrp.peers()) {
        require(peer.family() == family, "peer of another address family");
        require(!peer.equals(vrrp.source()), "node " + node + " is its own peer");
      }
    }
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }

  private void head() {
    NodeHead.write(file, plan, node, generation, timing.takeoverMillis());
    for (Vrrp vrrp : instances) {
      file.line(
          word("# mainstay instance"),
          joined(word("address="), host(vrrp.address())),
          joined(word("interface="), networkInterface(vrrp.networkInterface())));
    }
  }

  private void global() {
    file.block(
        () -> {
          file.line(word("router_id"), name(node));
          file.line(word("enable_script_security"));
          // Another user would need the capability SETUID. Without it keepalived cannot execute the
          // check, and treats it as successful.
          file.line(word("script_user root"));
          file.line(word("max_auto_priority -1"));
          // This only makes keepalived log that it was delayed, which can explain an unexpected
          // move. Its real-time priority comes from the entrypoint.
          file.line(word("min_auto_priority_delay"), whole(timing.lateMillis() * 1000L));
          // Otherwise keepalived ends if the interface of any one address does not exist.
          file.line(word("dynamic_interfaces"));
          file.line(word("vrrp_version 3"));
          file.line(word("vrrp_garp_master_delay 1"));
          file.line(word("vrrp_garp_master_repeat 3"));
          // A switch that missed the first announcements learns the port within a minute.
          file.line(word("vrrp_garp_master_refresh 60"));
          file.line(word("vrrp_garp_master_refresh_repeat 1"));
          // After a network was split, two nodes hold the address. The one with the lower priority
          // gives it up and sends a last advertisement. The other one announces the address again
          // only when it receives that. Otherwise the switches may keep sending to the wrong node.
          file.line(word("vrrp_higher_prio_send_advert true"));
          file.line(word("vrrp_garp_lower_prio_repeat 1"));
          // Otherwise a holder delays its next advertisement whenever a packet with its router id
          // arrives, even one that it drops. Somebody who sends such packets fast enough could
          // silence it.
          file.line(word("vrrp_lower_prio_no_advert true"));
          file.line(word("vrrp_notify_fifo /run/mainstay/notify.fifo"));
        },
        word("global_defs"));
  }

  private void check() {
    file.block(
        () -> {
          file.line(
              joined(
                  word("script \"/usr/local/bin/mainstay-check "),
                  port(slot.healthPortA()),
                  word(" "),
                  port(slot.healthPortB()),
                  // The agent creates this file while the node's API server may answer without a
                  // load balancer.
                  clientPort.redirectedPort().isPresent()
                      ? word(" /run/mainstay/stand-in")
                      : word(""),
                  word("\"")));
          // One run lasts five seconds, and ends at once when something has changed. On a busy
          // node, a silent load balancer makes it last up to four seconds longer.
          file.line(word("interval 1"));
          file.line(word("timeout 11"));
          file.line(word("fall 1"));
          file.line(word("rise 1"));
          file.line(word("init_fail"));
        },
        word("vrrp_script check_load_balancer"));
  }

  /**
   * A backup that loses its own address receives no advertisements any more, and would take the
   * virtual IP. The agent then writes a 1 into this file at once, which puts keepalived into the
   * state FAULT.
   */
  private void sources() {
    instances.stream()
        .filter(KeepalivedRenderer::tracksSource)
        .map(Vrrp::source)
        .distinct()
        .forEach(
            source ->
                file.block(
                    () -> {
                      file.line(
                          joined(
                              word("file \"/run/mainstay/source-"), address(source), word("\"")));
                      file.line(word("weight 0"));
                    },
                    word("track_file"),
                    trackFile(source)));
  }

  /** A single node keeps its virtual IP in any case, because no other node could serve it. */
  private static boolean tracksSource(Vrrp vrrp) {
    return !vrrp.peers().isEmpty() && vrrp.source().family() == Family.IPV4;
  }

  private static ConfigWord trackFile(IpAddress source) {
    return joined(word("source_"), address(source));
  }

  private void instance(Vrrp vrrp) {
    file.block(
        () -> {
          file.line(word("state BACKUP"));
          if (vrrp.preempt()) {
            file.line(word("preempt_delay"), whole(Timing.PREEMPT_DELAY_SECONDS));
          } else {
            file.line(word("nopreempt"));
          }
          file.line(word("interface"), networkInterface(vrrp.networkInterface()));
          file.line(word("virtual_router_id"), whole(vrrp.routerId()));
          file.line(word("priority"), whole(vrrp.priority()));
          file.line(word("advert_int"), centis(timing.advertisementMillis()));
          file.line(word("unicast_src_ip"), address(vrrp.source()));
          file.line(word("check_unicast_src"));
          peers(vrrp);
          file.block(
              () ->
                  file.line(
                      host(vrrp.address()),
                      word("dev"),
                      networkInterface(vrrp.networkInterface()),
                      label(vrrp.address(), vrrp.networkInterface(), slot)),
              word("virtual_ipaddress"));
          file.block(() -> file.line(word("check_load_balancer")), word("track_script"));
          if (tracksSource(vrrp)) {
            file.block(() -> file.line(trackFile(vrrp.source())), word("track_file"));
          }
        },
        word("vrrp_instance"),
        address(vrrp.address()));
  }

  private void peers(Vrrp vrrp) {
    if (vrrp.peers().isEmpty()) {
      // Without a peer keepalived uses multicast. When a second node joined, it would create a new
      // instance and drop the address. The loopback address is a peer that never answers.
      file.block(() -> file.line(loopback(vrrp), word("min_ttl 255")), word("unicast_peer"));
      return;
    }
    file.line(word("unicast_fault_no_peer"));
    // Each peer needs a line of its own. keepalived silently ignores the others on a line, and then
    // two nodes hold the address.
    file.block(
        () -> vrrp.peers().forEach(peer -> file.line(address(peer), word("min_ttl 255"))),
        word("unicast_peer"));
  }

  private static ConfigWord loopback(Vrrp vrrp) {
    return vrrp.source().family() == Family.IPV4 ? word("127.0.0.1") : word("::1");
  }
}
