package dev.mainstay.operator.agent.node;

import static dev.mainstay.operator.testing.Addresses.ip;
import static dev.mainstay.operator.testing.Addresses.ips;

import dev.mainstay.operator.protocol.config.NodeConfig;
import dev.mainstay.operator.protocol.config.NodeConfig.Head;
import dev.mainstay.operator.protocol.config.NodeConfig.Keep;
import dev.mainstay.operator.protocol.config.NodeConfig.Ports;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/** Configurations as the operator writes them. In each network, cp-1 is .11 and its peer is .12. */
public final class ConfigBuilder {
  public static final IpAddress ADDRESS = ip("192.0.2.100");
  public static final Vip VIP = new Vip(ADDRESS, "eth0", OptionalInt.empty());

  private List<Vip> vips;
  private List<Vrrp> vrrp = List.of();
  private List<Vip> takes = List.of();
  private List<Keep> keeps = List.of();
  private String node = "cp-1";
  private int generation = 7;
  private int takeoverMillis = 600;
  private OptionalInt redirected = OptionalInt.empty();
  private Set<Family> closed = Set.of();
  private OptionalInt awaited = OptionalInt.empty();

  /** {@code address}: ends with three digits. */
  public static Vrrp vrrp(String address, String nic, int priority) {
    String network = address.substring(0, address.length() - 3);
    return vrrp(address, nic, priority, 100, network + "11", network + "12");
  }

  public static Vrrp vrrp(
      String address, String nic, int priority, int interval, String source, String... peers) {
    return new Vrrp(
        ip(address), nic, "", 51, priority, OptionalInt.empty(), interval, ip(source), ips(peers));
  }

  public static ConfigBuilder keepalived() {
    return keepalived(vrrp("192.0.2.100", "eth0", 254));
  }

  public static ConfigBuilder keepalived(Vrrp... instances) {
    var builder = new ConfigBuilder();
    builder.vrrp = List.of(instances);
    builder.vips =
        Stream.of(instances).map(v -> new Vip(v.address(), v.nic(), OptionalInt.empty())).toList();
    return builder;
  }

  public static ConfigBuilder singleNode() {
    return keepalived(vrrp("192.0.2.100", "eth0", 254, 100, "192.0.2.11"));
  }

  public static ConfigBuilder kubeVip(String address, String nic) {
    var builder = new ConfigBuilder();
    builder.vips = List.of(new Vip(ip(address), nic, OptionalInt.of(0)));
    return builder.takeover(23_800);
  }

  public ConfigBuilder of(String name, int number) {
    node = name;
    generation = number;
    return this;
  }

  public ConfigBuilder takeover(int millis) {
    takeoverMillis = millis;
    return this;
  }

  public ConfigBuilder redirecting() {
    redirected = OptionalInt.of(6443);
    return this;
  }

  public ConfigBuilder closing(Family... families) {
    closed = Set.of(families);
    return this;
  }

  public ConfigBuilder awaiting(int port) {
    awaited = OptionalInt.of(port);
    return this;
  }

  public ConfigBuilder taking() {
    takes = vips;
    return this;
  }

  public ConfigBuilder keeping() {
    keeps = List.of(new Keep(ADDRESS, "eth0", ip("192.0.2.11")));
    return this;
  }

  public String text() {
    var head =
        new Head(
            "main", node, generation, takeoverMillis, new Ports(6443, 6443, redirected, closed), 0);
    return new NodeConfig(
            head, awaited, vips, takes, List.of(), keeps, List.of(9441), vrrp, false, Map.of())
        .text();
  }

  public AgentConfig config() {
    return AgentConfig.parse(text());
  }

  /** Puts it in force. */
  public void activate(Path run) throws IOException {
    Files.writeString(run.resolve("keepalived.conf"), text());
  }
}
