package dev.mainstay.e2e.peers;

import dev.mainstay.e2e.NextImage;
import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.Images;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** kube-vip as a static pod with ARP and a Lease. Its own generator writes the manifest. */
public class KubeVip extends StaticPodPeer {
  public static final String IMAGE = "mainstay/lab-kube-vip:dev";

  /** The image that the chart names. The lab builds it from the Go module of the same version. */
  private static final String CHART_IMAGE = "ghcr.io/kube-vip/kube-vip:v1.2.1";

  private final Lease lease;
  private @Nullable String manifest;

  protected KubeVip(KubeadmCluster cluster, String address, Lease lease) {
    super(cluster, address);
    this.lease = lease;
  }

  /** Gives the image that the cluster has the name that Mainstay's chart uses. */
  public static void nameForChart(KubeadmCluster cluster) {
    NextImage.tag(cluster, IMAGE, CHART_IMAGE);
  }

  /** Starts kube-vip with its default timing on all control-plane nodes. */
  public static void install(KubeadmCluster cluster, String address) {
    new KubeVip(cluster, address, Lease.DEFAULT).install();
  }

  /**
   * Timing of the Lease in seconds.
   *
   * @param duration how long the Lease is valid
   * @param renew how long the holder tries to renew it
   * @param retry time between two attempts
   */
  public record Lease(int duration, int renew, int retry) {
    /** The defaults of kube-vip 1.2.3. */
    public static final Lease DEFAULT = new Lease(15, 10, 2);

    /** Values for a fast failover, as kube-vip's users and its end-to-end tests set them. */
    public static final Lease TUNED = new Lease(5, 3, 1);

    /** The same for the provider KubeVip of Mainstay. */
    public String spec() {
      return "provider: KubeVip\n  kubeVip: {lease: {durationSeconds: %d, renewDeadlineSeconds: %d,"
              .formatted(duration, renew)
          + " retryPeriodSeconds: %d}}".formatted(retry);
    }
  }

  @Override
  protected Map<String, String> files(LabNode node) {
    String text = manifest;
    if (text == null) {
      text = generated("pod");
      manifest = text;
    }
    return Map.of("/etc/kubernetes/manifests/kube-vip.yaml", text);
  }

  /** Returns the manifest of the static pod, with the default timing. */
  public static String staticPod(KubeadmCluster cluster, String address) {
    return new KubeVip(cluster, address, Lease.DEFAULT).generated("pod");
  }

  /** The same for a DaemonSet on the control-plane nodes. It needs the ServiceAccount kube-vip. */
  public static String daemonSet(KubeadmCluster cluster, String address) {
    return new KubeVip(cluster, address, Lease.DEFAULT).generated("daemonset --inCluster --taint");
  }

  private String generated(String kind) {
    String arguments =
        ("manifest %s --interface eth0 --address %s --controlplane --arp --leaderElection"
                + " --leaseDuration %d --leaseRenewDuration %d --leaseRetry %d")
            .formatted(kind, address(), lease.duration(), lease.renew(), lease.retry());
    ExecResult generator =
        Images.run(IMAGE, Duration.ofSeconds(30), List.of(), arguments.split(" ", -1));
    String text = generator.stdout();
    // kube-vip's image is not available everywhere. Our image contains the same program.
    String ours = text.replaceAll("image: ghcr\\.io/kube-vip/kube-vip:\\S+", "image: " + IMAGE);
    if (!ours.contains("image: " + IMAGE)) {
      throw new LabException("kube-vip's generator wrote no manifest:\n" + text);
    }
    return ours;
  }

  @Override
  protected List<String> processes() {
    return List.of("^/kube-vip");
  }

  /** A node that returns does not take the Lease back. */
  @Override
  protected int steadyLooks() {
    return 2;
  }

  @Override
  public void remove() {
    super.remove();
    cluster()
        .kubectl("delete", "lease", "plndr-cp-lock", "-n", "kube-system", "--ignore-not-found");
  }
}
