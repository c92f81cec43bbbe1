package dev.mainstay.e2e.bench.system;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.lab.Families;
import dev.mainstay.e2e.lab.Family;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.peers.KeepalivedFiles;
import dev.mainstay.e2e.peers.KubeVip;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Mainstay and its competitors, in the order in which they are installed and measured. */
public enum MeasuredSystem {
  MAINSTAY_BALANCED("mainstay-balanced", "HAProxyKeepalived", "Balanced"),
  MAINSTAY_FAST("mainstay-fast", "HAProxyKeepalived", "Fast"),
  MAINSTAY_PREFER_LOCAL("mainstay-prefer-local", "HAProxyKeepalived", "Balanced, PreferLocal"),
  MAINSTAY_KUBE_VIP("mainstay-kube-vip", "KubeVip", "tuned"),
  MAINSTAY_BGP("mainstay-bgp", "KubeVip", "BGP"),
  KUBE_VIP_DEFAULT("kube-vip-default", "kube-vip-manifest", "default"),
  KUBE_VIP_TUNED("kube-vip-tuned", "kube-vip-manifest", "tuned"),
  KUBEADM_DOCUMENT("kubeadm-document", "kubeadm-document", "as documented"),
  MAINSTAY_DUAL_STACK("mainstay-dual-stack", "HAProxyKeepalived", "Balanced, dual stack"),
  MAINSTAY_IPV6("mainstay-ipv6", "HAProxyKeepalived", "Balanced, IPv6 only");

  /** The systems that are measured with real clients. */
  public static final List<MeasuredSystem> WITH_CLIENTS =
      List.of(MAINSTAY_BALANCED, KUBE_VIP_DEFAULT, KUBEADM_DOCUMENT);

  private final String label;
  private final String provider;
  private final String profile;

  MeasuredSystem(String label, String provider, String profile) {
    this.label = label;
    this.provider = provider;
    this.profile = profile;
  }

  /** Name in options and in progress lines. */
  public String label() {
    return label;
  }

  /** For the JSON file: the provider of the resource, or the name of the competitor. */
  public String provider() {
    return provider;
  }

  /** For the JSON file: the profile or the settings of the provider. */
  public String profile() {
    return profile;
  }

  /** Images that every node needs for the system's pods. */
  public List<String> images() {
    return switch (this) {
      case MAINSTAY_BALANCED,
          MAINSTAY_FAST,
          MAINSTAY_DUAL_STACK,
          MAINSTAY_IPV6,
          MAINSTAY_PREFER_LOCAL ->
          Mainstay.IMAGES;
      case MAINSTAY_KUBE_VIP, MAINSTAY_BGP -> List.of(Mainstay.IMAGE, KubeVip.IMAGE);
      case KUBE_VIP_DEFAULT, KUBE_VIP_TUNED -> List.of(KubeVip.IMAGE);
      case KUBEADM_DOCUMENT -> List.of(KeepalivedFiles.IMAGE);
    };
  }

  /**
   * Prepares the system for this cluster. Each one has its own address, which no cache knows yet.
   */
  public Installation in(KubeadmCluster cluster) {
    return switch (this) {
      case MAINSTAY_BALANCED, MAINSTAY_FAST -> new MainstayInstallation(cluster, profile);
      case MAINSTAY_KUBE_VIP ->
          new MainstayInstallation(cluster, cluster.virtualIp(0), KubeVip.Lease.TUNED.spec());
      case MAINSTAY_DUAL_STACK, MAINSTAY_IPV6 -> new MainstayInstallation(cluster, "Balanced");
      case MAINSTAY_PREFER_LOCAL ->
          new MainstayInstallation(
              cluster, cluster.virtualIp(0), "loadBalancer: {algorithm: PreferLocal}");
      case MAINSTAY_BGP -> new BgpInstallation(cluster);
      case KUBE_VIP_DEFAULT ->
          new KubeVipInstallation(cluster, cluster.virtualIp(1), KubeVip.Lease.DEFAULT);
      case KUBE_VIP_TUNED ->
          new KubeVipInstallation(cluster, cluster.virtualIp(2), KubeVip.Lease.TUNED);
      case KUBEADM_DOCUMENT -> new KubeadmDocument(cluster, cluster.virtualIp(3));
    };
  }

  /** Describes the configuration. Runs of different configurations are never combined. */
  public String configuration() {
    return switch (this) {
      case MAINSTAY_BALANCED, MAINSTAY_FAST, MAINSTAY_DUAL_STACK, MAINSTAY_IPV6 ->
          "spec.failover.profile " + profile + ", everything else by default";
      case MAINSTAY_PREFER_LOCAL ->
          "spec.loadBalancer.algorithm PreferLocal, everything else by default";
      case MAINSTAY_KUBE_VIP -> "spec.provider KubeVip, lease 5/3/1 s";
      case MAINSTAY_BGP -> BgpInstallation.CONFIGURATION;
      case KUBE_VIP_DEFAULT -> KubeVipInstallation.configuration(KubeVip.Lease.DEFAULT);
      case KUBE_VIP_TUNED -> KubeVipInstallation.configuration(KubeVip.Lease.TUNED);
      case KUBEADM_DOCUMENT -> KubeadmDocument.configuration();
    };
  }

  /** Describes the configuration after {@link Installation#installForPods}. */
  public String configurationForPods() {
    return competitor() || withIpv6()
        ? configuration()
        : "spec.kubernetesService VirtualIP with `--endpoint-reconciler-type=none`, "
            + configuration();
  }

  /** Describes the configuration after {@link Installation#installForDrains}. */
  public String configurationForDrains() {
    return competitor() ? configuration() : "spec.disruption.guard true, " + configuration();
  }

  /** Whether the scenario applies. For example, kube-vip has no HAProxy that could be killed. */
  public boolean supports(Scenario scenario) {
    if (withIpv6()) {
      return scenario == Scenario.NODE_KILL || scenario == Scenario.SWITCHOVER;
    }
    if (this == MAINSTAY_PREFER_LOCAL) {
      return scenario == Scenario.NODE_KILL || scenario == Scenario.OTHER_NODE_KILL;
    }
    return switch (scenario) {
      case NODE_KILL, API_SERVER_KILL, OTHER_NODE_KILL, ETCD_STOP -> true;
      case HAPROXY_KILL -> mainstay() || this == MAINSTAY_KUBE_VIP || this == KUBEADM_DOCUMENT;
      case SWITCHOVER -> mainstay() || this == MAINSTAY_KUBE_VIP;
      case KEEPALIVED_KILL -> mainstay() || this == KUBEADM_DOCUMENT;
      case ROLLOUT, UPGRADE -> mainstay();
      case REBOOT, DRAINED_RESTART, THREE_DRAINS, UNSAFE_DRAIN -> WITH_CLIENTS.contains(this);
      case NODE_CHANGES -> this == MAINSTAY_BALANCED || this == KUBE_VIP_DEFAULT;
      case DEAF_HOLDER, DEAF_STANDBY, FIREWALL, LOST_PEERS, SMALL_MTU, HEAVY_LOSS, SLOW_LEADER ->
          this == MAINSTAY_BALANCED || this == KUBE_VIP_DEFAULT;
    };
  }

  /** Whether clients of the virtual IP reach all API servers, and not only the holder's. */
  public boolean balancesLoad() {
    return this != KUBE_VIP_DEFAULT && this != KUBE_VIP_TUNED && this != MAINSTAY_PREFER_LOCAL;
  }

  /** The families of its cluster. It has a virtual IP in each of them. */
  public Families families() {
    return switch (this) {
      case MAINSTAY_DUAL_STACK -> Families.DUAL_STACK;
      case MAINSTAY_IPV6 -> Families.IPV6;
      default -> Families.IPV4;
    };
  }

  /** Whether it is measured only to compare IPv6 with IPv4. */
  public boolean withIpv6() {
    return families().has(Family.IPV6);
  }

  /** Whether it is left out of the table of new connections. */
  public boolean onlyWithClients() {
    return withIpv6() || this == MAINSTAY_PREFER_LOCAL;
  }

  /** Whether it works without Mainstay. */
  public boolean competitor() {
    return this == KUBE_VIP_DEFAULT || this == KUBE_VIP_TUNED || this == KUBEADM_DOCUMENT;
  }

  /** Whether it is Mainstay with its default provider. */
  public boolean mainstay() {
    return this == MAINSTAY_BALANCED || this == MAINSTAY_FAST;
  }

  /** Whether its resource shows the outage of a failover. With BGP, no address moves. */
  public boolean reportsOutages() {
    return mainstay() || this == MAINSTAY_KUBE_VIP;
  }

  public static String labels() {
    return Arrays.stream(values()).map(MeasuredSystem::label).collect(Collectors.joining(", "));
  }
}
