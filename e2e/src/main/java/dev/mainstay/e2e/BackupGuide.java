package dev.mainstay.e2e;

import dev.mainstay.api.v1alpha1.BackupStatus;
import dev.mainstay.api.v1alpha1.BackupStatus.Backup;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Store;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Backups and restores in a lab cluster, with the commands of the manual. */
public final class BackupGuide {
  /** What a person types when the script asks for the cluster's name. */
  public static final String ANSWER = "exec <<<lab\n";

  private static final Duration LIMIT = Duration.ofMinutes(8);

  private final Mainstay mainstay;
  private final KubeadmCluster cluster;
  private final Guide guide;

  public BackupGuide(Mainstay mainstay) {
    this.mainstay = mainstay;
    this.cluster = mainstay.cluster();
    this.guide = new Guide(cluster);
  }

  /** Names the store, waits for the first copy there, and returns the private key. */
  public String addStore(Store store) {
    LabNode node = guide.nodeWithChart();
    store.installAge(node);
    var _ = guide.run(store.variables() + guide.block("Name the store"), node);
    awaitIdle();
    return guide.run("cat key.txt", node) + "\n";
  }

  /** Waits until every node has the script. A second backup follows the first one at once. */
  public void awaitIdle() {
    mainstay.replicas().awaitRolledOut();
    mainstay.awaitEtcd(
        "every node was looked after, and no backup is being taken",
        LIMIT,
        s ->
            s.at("/backup/nodes").size() == cluster.controlPlaneNodes().size()
                && s.at("/backup/last").isObject()
                && s.at("/backup/runningOn").isMissingNode());
  }

  /** Asks for a backup, and returns it when it is proven. */
  public Backup takeNow() {
    var _ = guide.run(guide.block("Take a backup now"), cluster.liveControlPlaneNode());
    return Objects.requireNonNull(status().last());
  }

  /** Each node gets a pod that takes no backup, as if it had had none for long. */
  public void forgetChecks() {
    mainstay.awaitEtcd("no backup is being taken", LIMIT, s -> !s.path("backup").has("runningOn"));
    String longAgo = "2020-01-01T00:00:00Z";
    String patch =
        IntStream.range(0, status().nodes().size())
            .mapToObj(
                i ->
                    "{op: replace, path: /status/backup/nodes/%d/checkedTime, value: '%s'}"
                        .formatted(i, longAgo))
            .collect(Collectors.joining(", ", "[", "]"));
    cluster
        .kubectl("patch", "etcdtopo", "main", "--subresource=status", "--type=json", "-p", patch)
        .orThrow("patch");
    mainstay.awaitEtcd(
        "each node was checked",
        LIMIT,
        s -> !s.at("/backup/nodes").findValuesAsText("checkedTime").contains(longAgo));
  }

  public BackupStatus status() {
    return Objects.requireNonNull(mainstay.topology().getStatus().backup());
  }

  /** Returns what the script prints about the backups on a node. */
  public String look(LabNode node) {
    return guide.run(guide.block("See what is here"), node);
  }

  /** Empties the data folder of every member. The kubelets start them again. */
  public void destroyAllData() {
    for (String step :
        List.of("pkill -STOP -x etcd; rm -rf /var/lib/etcd/*", "pkill -KILL -x etcd")) {
      cluster.controlPlaneNodes().forEach(node -> guide.run(step, node));
    }
  }

  /** The three commands. They return when the API server of this node is ready. */
  public String restoreOn(LabNode node) {
    return restoreOn(node, "");
  }

  /** The same with the backup of this name. Empty text means the newest one. */
  public String restoreOn(LabNode node, String backup) {
    others(node).forEach(other -> guide.run(guide.block("Stop for the restore"), other));
    String restore = guide.block("Restore").strip() + " " + backup;
    return guide.run(ANSWER + restore, node);
  }

  /** Makes the other nodes voters again. */
  public void rejoin(LabNode first) {
    String commands = guide.block("Rejoin").replace("cp-2", first.name());
    others(first).forEach(other -> guide.run(commands, other));
  }

  private List<LabNode> others(LabNode node) {
    return cluster.others(node).stream().filter(LabNode::controlPlane).toList();
  }
}
