package dev.mainstay.e2e.upstream;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;

/** What Kubernetes' tests expect of the pods' network, and the lab's other clusters do without. */
public final class PodNetwork {
  public static final String DNS_IMAGE = "mainstay/lab-coredns:dev";

  private static final String DNS = "e2e/src/main/resources/upstream/dns.yaml";

  /**
   * The bridge plugin masquerades whatever leaves a node's pod subnet. This exempts traffic between
   * pods, unless kube-proxy has marked it for masquerading.
   */
  private static final String KEEP_SOURCE =
      "iptables -w -t nat -I POSTROUTING -s 10.244.0.0/16 -d 10.244.0.0/16"
          + " -m mark ! --mark 0x4000/0x4000 -j RETURN";

  private PodNetwork() {}

  /** Lets a pod see the address of a pod on another node that connects to it. */
  static void keepSourceAddresses(KubeadmCluster cluster) {
    for (LabNode node : cluster.nodes()) {
      cluster.exec(node, "sh", "-c", KEEP_SOURCE).orThrow("the NAT rule on " + node.name());
    }
  }

  /** Starts the cluster's DNS and waits until it is ready. The nodes need {@link #DNS_IMAGE}. */
  public static void startDns(KubeadmCluster cluster) throws IOException {
    cluster.apply(Files.readString(Checkout.root().resolve(DNS)));
    cluster
        .exec(
            cluster.liveControlPlaneNode(),
            Duration.ofMinutes(3),
            "kubectl",
            "--namespace=kube-system",
            "rollout",
            "status",
            "deployment/coredns",
            "--timeout=2m")
        .orThrow("waiting for CoreDNS");
  }
}
