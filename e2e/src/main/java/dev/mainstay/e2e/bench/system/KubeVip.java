package dev.mainstay.e2e.bench.system;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.NextImage;
import dev.mainstay.e2e.bench.fault.EtcdStop;
import dev.mainstay.e2e.bench.fault.Fault;
import dev.mainstay.e2e.bench.fault.NodeKill;
import dev.mainstay.e2e.bench.fault.ProcessKill;
import dev.mainstay.e2e.bench.fault.Scenario;
import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.Images;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** kube-vip as a static pod with ARP and a Lease. Its own generator writes the manifest. */
public final class KubeVip extends Competitor {
  public static final String IMAGE = "mainstay/lab-kube-vip:dev";

  /** The image that the chart names. The lab builds it from the Go module of the same version. */
  private static final String CHART_IMAGE = "ghcr.io/kube-vip/kube-vip:v1.2.1";

  private static final Pattern MODULE =
      Pattern.compile("(?m)^require github\\.com/kube-vip/kube-vip (v\\S+)$");

  private final Lease lease;
  private @Nullable String manifest;

  KubeVip(KubeadmCluster cluster, String address, Lease lease) {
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
  record Lease(int duration, int renew, int retry) {
    /** The defaults of kube-vip 1.2.3. */
    static final Lease DEFAULT = new Lease(15, 10, 2);

    /** Values for a fast failover, as kube-vip's users and its end-to-end tests set them. */
    static final Lease TUNED = new Lease(5, 3, 1);

    /** The same for the provider KubeVip of Mainstay. */
    String spec() {
      return "provider: KubeVip\n  kubeVip: {lease: {durationSeconds: %d, renewDeadlineSeconds: %d,"
              .formatted(duration, renew)
          + " retryPeriodSeconds: %d}}".formatted(retry);
    }
  }

  static String configuration(Lease lease) {
    return "kube-vip %s, static pod of its own generator, ARP, lease %d/%d/%d s"
        .formatted(version(), lease.duration(), lease.renew(), lease.retry());
  }

  private static String version() {
    Path module = Checkout.root().resolve("e2e/lab/kube-vip/go.mod");
    try {
      Matcher matcher = MODULE.matcher(Files.readString(module));
      if (!matcher.find()) {
        throw new LabException(module + " requires no kube-vip");
      }
      return matcher.group(1);
    } catch (IOException e) {
      throw new LabException("cannot read " + module, e);
    }
  }

  @Override
  Map<String, String> files(LabNode node) {
    String text = manifest;
    if (text == null) {
      text = generated();
      manifest = text;
    }
    return Map.of("/etc/kubernetes/manifests/kube-vip.yaml", text);
  }

  private String generated() {
    ExecResult generator =
        Images.run(
            IMAGE,
            Duration.ofSeconds(30),
            List.of(),
            "manifest",
            "pod",
            "--interface",
            "eth0",
            "--address",
            address(),
            "--controlplane",
            "--arp",
            "--leaderElection",
            "--leaseDuration",
            String.valueOf(lease.duration()),
            "--leaseRenewDuration",
            String.valueOf(lease.renew()),
            "--leaseRetry",
            String.valueOf(lease.retry()));
    String text = generator.stdout();
    // kube-vip's image is not available everywhere. Our image contains the same program.
    String ours = text.replaceAll("image: ghcr\\.io/kube-vip/kube-vip:\\S+", "image: " + IMAGE);
    if (!ours.contains("image: " + IMAGE)) {
      throw new LabException("kube-vip's generator wrote no manifest:\n" + text);
    }
    return ours;
  }

  @Override
  List<String> processes() {
    return List.of("^/kube-vip");
  }

  /** A node that returns does not take the Lease back. */
  @Override
  int steadyLooks() {
    return 2;
  }

  @Override
  public int port() {
    return 6443;
  }

  @Override
  public void remove() {
    super.remove();
    cluster()
        .kubectl("delete", "lease", "plndr-cp-lock", "-n", "kube-system", "--ignore-not-found");
  }

  @Override
  public List<Fault> faults(Scenario scenario) {
    return switch (scenario) {
      case NODE_KILL, OTHER_NODE_KILL -> List.of(new NodeKill(cluster()));
      case ETCD_STOP -> List.of(new EtcdStop(cluster()));
      case API_SERVER_KILL -> List.of(ProcessKill.apiServer(cluster()));
      case HAPROXY_KILL, KEEPALIVED_KILL, SWITCHOVER, ROLLOUT, UPGRADE -> List.of();
    };
  }
}
