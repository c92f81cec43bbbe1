package dev.mainstay.operator.agent.rules;

import dev.mainstay.operator.protocol.config.ConfigHash;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What the agent reads from its configuration. That is a keepalived.conf, or a few lines if
 * kube-vip moves the virtual IPs. The operator writes it.
 *
 * @param node that the first line names; empty text if the first line is not ours
 * @param hash short hash of the text; empty text if there is no configuration
 * @param graceMillis time until another node has certainly taken the address of a dead one
 * @param redirectPort port of the virtual IPs that leads to the load balancers; empty if they have
 *     the clients' port themselves
 * @param awaitedPort empty unless another program has the virtual IPs. keepalived then starts only
 *     when nobody has them, and nobody listens on this port on any node; 0 for no port
 * @param instances the virtual IPs
 * @param takes virtual IPs that this node takes over in a planned switchover
 * @param keeps virtual IPs for which this node answers until a kube-vip has them
 * @param networks by virtual IP, the network whose kube-vip moves it; empty with keepalived
 */
public record KeepalivedText(
    String node,
    long generation,
    String hash,
    int graceMillis,
    OptionalInt redirectPort,
    OptionalInt awaitedPort,
    List<Vip> instances,
    List<Vip> takes,
    List<Vrrp> vrrp,
    List<Vrrp> keeps,
    Map<String, Integer> networks,
    WakeUpConfig wakeUp) {
  /** The node has no configuration. */
  public static final KeepalivedText NONE =
      new KeepalivedText(
          "",
          0,
          "",
          1000,
          OptionalInt.empty(),
          OptionalInt.empty(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          Map.of(),
          WakeUpConfig.NONE);

  public KeepalivedText {
    instances = List.copyOf(instances);
    takes = List.copyOf(takes);
    vrrp = List.copyOf(vrrp);
    keeps = List.copyOf(keeps);
    networks = Map.copyOf(networks);
  }

  /** Accepts every text. What is missing or no number is 0 or empty. */
  public static KeepalivedText parse(String text) {
    var reader = new KeepalivedReader();
    text.lines().forEach(reader::line);
    return reader.result(ConfigHash.of(text));
  }

  public boolean exists() {
    return !hash.isEmpty();
  }

  /** Whether keepalived moves the virtual IPs. */
  public boolean isKeepalived() {
    return networks.isEmpty();
  }

  public boolean awaits() {
    return awaitedPort.isPresent();
  }

  /** Whether another node could take the addresses. */
  public boolean hasPeers() {
    return vrrp.stream().anyMatch(v -> !v.peers().isEmpty());
  }

  /** IPv4 addresses of the other nodes, each once. */
  public List<String> peers() {
    return vrrp.stream()
        .filter(Vrrp::ipv4)
        .flatMap(v -> v.peers().stream())
        .distinct()
        .sorted()
        .toList();
  }

  /** This node's own IPv4 addresses, one for each network. */
  public List<String> ownAddresses() {
    return vrrp.stream().filter(Vrrp::ipv4).map(Vrrp::source).distinct().toList();
  }

  public Optional<Vrrp> vrrpOf(Vip vip) {
    return vrrp.stream().filter(v -> v.address().equals(vip.address())).findFirst();
  }
}
