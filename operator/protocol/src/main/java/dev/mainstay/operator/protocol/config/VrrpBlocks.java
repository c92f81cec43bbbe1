package dev.mainstay.operator.protocol.config;

import static dev.mainstay.operator.protocol.config.ConfigWord.address;
import static dev.mainstay.operator.protocol.config.ConfigWord.centis;
import static dev.mainstay.operator.protocol.config.ConfigWord.host;
import static dev.mainstay.operator.protocol.config.ConfigWord.joined;
import static dev.mainstay.operator.protocol.config.ConfigWord.label;
import static dev.mainstay.operator.protocol.config.ConfigWord.name;
import static dev.mainstay.operator.protocol.config.ConfigWord.networkInterface;
import static dev.mainstay.operator.protocol.config.ConfigWord.whole;
import static dev.mainstay.operator.protocol.config.ConfigWord.word;

import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.util.List;
import java.util.stream.Stream;

/** The blocks of a keepalived.conf that endpoints and pools have in common. */
final class VrrpBlocks {
  private final ConfigWriter file;
  private final List<Vrrp> instances;

  /** Throws IllegalArgumentException if an instance has a wrong value. */
  VrrpBlocks(ConfigWriter file, List<Vrrp> instances) {
    instances.forEach(VrrpBlocks::refuseWrongValues);
    this.file = file;
    this.instances = instances;
  }

  private static void refuseWrongValues(Vrrp vrrp) {
    Family family = vrrp.address().family();
    require(vrrp.routerId() >= 1 && vrrp.routerId() <= 255, "router id " + vrrp.routerId());
    require(
        vrrp.priority() >= 1 && vrrp.priority() <= Vrrp.TOP_PRIORITY,
        "priority " + vrrp.priority());
    require(vrrp.source().family() == family, "source of another address family");
    require(
        vrrp.peers().stream().allMatch(p -> p.family() == family),
        "peer of another address family");
    require(!vrrp.peers().contains(vrrp.source()), vrrp.source() + " is its own peer");
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }

  void global(String node) {
    file.block(
        () -> {
          file.line(word("router_id"), name(node));
          file.line(word("enable_script_security"));
          // Another user would need the capability SETUID. Without it keepalived cannot execute the
          // check, and treats it as successful.
          file.line(word("script_user root"));
          file.line(word("max_auto_priority -1"));
          // This only makes keepalived log that it was delayed, which can explain an unexpected
          // move. Its real-time priority comes from the entrypoint. It accepts up to ten seconds.
          int lateMillis = Math.min(2 * instances.getFirst().intervalMillis(), 10_000);
          file.line(word("min_auto_priority_delay"), whole(lateMillis * 1000L));
          // Otherwise keepalived ends if the interface of any one address does not exist.
          file.line(word("dynamic_interfaces"));
          file.line(word("vrrp_version 3"));
          file.line(word("vrrp_garp_master_delay 1"));
          file.line(word("vrrp_garp_master_repeat 3"));
          // A switch that missed the first announcements learns the port within a minute.
          // With a shorter time, two holders would send the clients back and forth.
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

  /**
   * A backup that loses its own address receives no advertisements any more, and would take the
   * virtual IP. The agent then writes a 1 into this file at once, which puts keepalived into the
   * state FAULT. A keepalived that cannot read the file takes it for 0, so the API keeps its
   * address.
   */
  void sources() {
    instances.stream()
        .filter(VrrpBlocks::tracksSource)
        .map(Vrrp::source)
        .distinct()
        .forEach(
            source ->
                trackFile(
                    sourceFile(source),
                    joined(word("source-"), address(source)),
                    word("weight 0")));
  }

  /**
   * Writes the file that keeps an address in FAULT until keepalived reads a 1. Returns its name.
   */
  ConfigWord releaseFile(IpAddress address) {
    ConfigWord name = joined(word("released_"), address(address));
    trackFile(name, joined(word("released-"), address(address)), word("weight 0 reverse"));
    return name;
  }

  /**
   * Writes the file whose 1 lowers every priority to 1. Unlike in FAULT, the node can still hold
   * the addresses. Returns its name.
   */
  ConfigWord demotionFile(IpAddress source) {
    ConfigWord name = joined(word("demoted_"), address(source));
    trackFile(name, joined(word("demoted-"), address(source)), word("weight -253"));
    return name;
  }

  /** Writes the files whose 1 gives a holder a higher priority than every standby node has. */
  void raises() {
    for (Vrrp vrrp : instances) {
      if (vrrp.rises()) {
        // The weight 0 would mean FAULT. The target of a switchover has the top priority already.
        int weight = Math.max(1, Vrrp.RAISED_PRIORITY - vrrp.priority());
        trackFile(raiseFile(vrrp), raisePath(vrrp), joined(word("weight "), whole(weight)));
      }
    }
  }

  private static ConfigWord raiseFile(Vrrp vrrp) {
    return joined(word("raised_"), address(vrrp.address()));
  }

  private static ConfigWord raisePath(Vrrp vrrp) {
    return joined(word("raised-"), address(vrrp.address()));
  }

  /** {@code path}: in /run/mainstay. */
  private void trackFile(ConfigWord name, ConfigWord path, ConfigWord weight) {
    file.block(
        () -> {
          file.line(joined(word("file \"/run/mainstay/"), path, word("\"")));
          file.line(weight);
        },
        word("track_file"),
        name);
  }

  /** A single node keeps its virtual IP in any case, because no other node could serve it. */
  private static boolean tracksSource(Vrrp vrrp) {
    return !vrrp.peers().isEmpty();
  }

  private static ConfigWord sourceFile(IpAddress source) {
    return joined(word("source_"), address(source));
  }

  /** {@code script} and {@code trackFile}: names of what it tracks; an empty word for none. */
  void instance(Vrrp vrrp, ConfigWord script, ConfigWord trackFile) {
    file.block(
        () -> {
          file.line(word("state BACKUP"));
          vrrp.preemptDelaySeconds()
              .ifPresentOrElse(
                  delay -> file.line(word("preempt_delay"), whole(delay)),
                  () -> file.line(word("nopreempt")));
          file.line(word("interface"), networkInterface(vrrp.nic()));
          file.line(word("virtual_router_id"), whole(vrrp.routerId()));
          file.line(word("priority"), whole(vrrp.priority()));
          file.line(word("advert_int"), centis(vrrp.intervalMillis()));
          file.line(word("unicast_src_ip"), address(vrrp.source()));
          file.line(word("check_unicast_src"));
          if (isIpv6(vrrp)) {
            // keepalived sends with 255 by itself only over IPv4. The peers would drop every
            // advertisement, and each node would hold the address.
            file.line(word("unicast_ttl 255"));
          }
          peers(vrrp);
          file.block(
              () ->
                  file.line(
                      host(vrrp.address()),
                      word("dev"),
                      networkInterface(vrrp.nic()),
                      label(vrrp.label()),
                      // The kernel never chooses a deprecated address as a source.
                      isIpv6(vrrp) ? word("preferred_lft 0") : word("")),
              word("virtual_ipaddress"));
          track(word("track_script"), script);
          track(
              word("track_file"),
              tracksSource(vrrp) ? sourceFile(vrrp.source()) : word(""),
              trackFile,
              vrrp.rises() ? raiseFile(vrrp) : word(""));
          if (vrrp.rises()) {
            // So the raise ends without the agent. Every way back to MASTER leads through BACKUP.
            file.line(
                word("notify_backup \"/usr/bin/truncate -c -s 0"),
                joined(word("/run/mainstay/"), raisePath(vrrp), word("\"")));
          }
        },
        word("vrrp_instance"),
        address(vrrp.address()));
  }

  private void track(ConfigWord kind, ConfigWord... names) {
    List<ConfigWord> given = Stream.of(names).filter(name -> !name.text().isEmpty()).toList();
    if (!given.isEmpty()) {
      file.block(() -> given.forEach(file::line), kind);
    }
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

  /** Sending to ::1 from an interface fails. A group of ff01::/16 never leaves the node either. */
  private static ConfigWord loopback(Vrrp vrrp) {
    return isIpv6(vrrp) ? word("ff01::12") : word("127.0.0.1");
  }

  private static boolean isIpv6(Vrrp vrrp) {
    return vrrp.address().family() == Family.IPV6;
  }
}
