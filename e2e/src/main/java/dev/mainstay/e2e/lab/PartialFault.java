package dev.mainstay.e2e.lab;

import java.util.List;
import java.util.stream.Stream;

/** A fault on one node's interface with which the node still sends VRRP and answers ARP. */
public enum PartialFault {
  DEAF_HOLDER("the holder receives no IP packet"),
  DEAF_STANDBY("a standby node receives no IP packet"),
  FIREWALL("a default firewall starts on the holder"),
  LOST_PEERS("the holder loses TCP 6443, 2379 and 2380 to its peers"),
  SMALL_MTU("the holder loses packets above 1 400 bytes"),
  HEAVY_LOSS("the holder loses 40 % of what it receives");

  /** The priority is after connection tracking, and before NAT. */
  private static final String TABLE =
      """
      add table inet lab_partial
      add chain inet lab_partial in { type filter hook prerouting priority -150; }
      add chain inet lab_partial out { type filter hook postrouting priority -150; }
      """;

  private static final String IN = "add rule inet lab_partial in iifname eth0 ";
  private static final String OUT = "add rule inet lab_partial out oifname eth0 ";

  private final String text;

  PartialFault(String text) {
    this.text = text;
  }

  public String text() {
    return text;
  }

  /**
   * Moves etcd's leader away from this node. A leader that half works can stall all API servers,
   * and no holder could serve then.
   */
  public static void prepare(KubeadmCluster cluster, LabNode node) {
    var leader = new EtcdLeader(cluster);
    if (leader.node().equals(node)) {
      leader.moveTo(peers(cluster, node).getLast());
    }
  }

  /** Causes the fault. Until {@link #repair}, the lab's own requests avoid this node. */
  public void begin(KubeadmCluster cluster, LabNode node) {
    cluster.avoid(node);
    String rules = String.join("\n", rules(peers(cluster, node)));
    cluster.exec(node, "nft", TABLE + rules).orThrow("nft on " + node.name());
  }

  /** Ends the node's fault, if it has one. */
  public static void repair(KubeadmCluster cluster, LabNode node) {
    cluster
        .exec(node, "nft", TABLE + "delete table inet lab_partial")
        .orThrow("nft on " + node.name());
    cluster.avoid(null);
  }

  static List<LabNode> peers(KubeadmCluster cluster, LabNode node) {
    return cluster.others(node).stream().filter(LabNode::controlPlane).toList();
  }

  private List<String> rules(List<LabNode> peers) {
    return switch (this) {
      case DEAF_HOLDER, DEAF_STANDBY -> List.of(IN + "drop");
      case FIREWALL -> List.of(IN + "ct state established,related accept", IN + "drop");
      case LOST_PEERS ->
          peers.stream().map(LabNode::address).flatMap(PartialFault::lostPorts).toList();
      // A smaller MTU on the interface would lose nothing: TCP would choose smaller segments.
      case SMALL_MTU -> List.of(IN + "meta length > 1400 drop", OUT + "meta length > 1400 drop");
      case HEAVY_LOSS -> List.of(IN + "numgen random mod 100 < 40 drop");
    };
  }

  private static Stream<String> lostPorts(String peer) {
    String from = IN + Family.of(peer).nftName() + " saddr " + peer;
    return Stream.of("sport", "dport")
        .map(port -> from + " tcp " + port + " { 6443, 2379, 2380 } drop");
  }
}
