package dev.mainstay.e2e;

import dev.mainstay.e2e.lab.ClusterBuilder;
import dev.mainstay.e2e.lab.Families;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Parallel;
import java.time.Duration;
import java.util.List;

/** A cluster that is created step by step with the commands of {@code docs/new-cluster.md}. */
public final class NewCluster {
  private static final Duration JOIN_LIMIT = Duration.ofMinutes(4);
  private static final String INSTALL = "Install the chart";
  private static final String APPLY = "Apply the sample";

  private final KubeadmCluster cluster;
  private final Guide guide;

  private NewCluster(KubeadmCluster cluster) {
    this.cluster = cluster;
    this.guide = new Guide(cluster);
  }

  /** Starts the machines. None of them belongs to a cluster yet. */
  public static NewCluster of(ClusterBuilder machines) {
    return new NewCluster(machines.withoutKubernetes().start());
  }

  /** For machines that run already. */
  public static NewCluster on(KubeadmCluster machines) {
    return new NewCluster(machines);
  }

  public KubeadmCluster cluster() {
    return cluster;
  }

  /** Adds the virtual IP to the first node and creates a cluster with it as the endpoint. */
  public void create() {
    if (ipv6Only()) {
      var _ = guide.follow("Name the node's IPv6 address", "Create the cluster with IPv6");
    } else {
      var _ = guide.follow("Name the node's address", "Create the cluster");
    }
  }

  /** Lets all other machines join through the virtual IP. */
  public void join() {
    // Between the two commands, "kubeadm token create" may also print warnings.
    List<String> commands =
        guide
            .follow("Print the join commands")
            .lines()
            .filter(line -> line.startsWith("kubeadm join "))
            .toList();
    List<LabNode> workers = cluster.nodes().stream().filter(n -> !n.controlPlane()).toList();
    // etcd accepts only one new member at a time.
    Parallel.run(
        () -> cluster.controlPlaneNodes().stream().skip(1).forEach(n -> join(n, commands.get(0))),
        () -> Parallel.each(workers, n -> join(n, commands.get(1))));
    Parallel.each(cluster.nodes(), cluster::awaitReady);
  }

  private void join(LabNode node, String command) {
    String options =
        node.controlPlane() && ipv6Only() ? " --apiserver-advertise-address " + node.address() : "";
    cluster
        .exec(node, JOIN_LIMIT, "bash", "-c", command + options)
        .orThrow("kubeadm join on " + node.name());
  }

  /** Installs the chart with the values for production. The machines need Mainstay's image. */
  public void install() {
    guide.prepareInstallation();
    var _ = guide.follow(INSTALL);
  }

  /** Applies the resources, with which Mainstay takes over the address. */
  public void protect() {
    var _ = guide.follow(APPLY);
  }

  /** The commands of {@link #install} and {@link #protect}. */
  public String installation() {
    return guide.block(INSTALL) + guide.block(APPLY);
  }

  private boolean ipv6Only() {
    return cluster.families() == Families.IPV6;
  }
}
