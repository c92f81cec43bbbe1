package dev.mainstay.e2e.bench;

import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.bench.result.BenchFiles;
import dev.mainstay.e2e.bench.result.LeasesSection;
import dev.mainstay.e2e.bench.result.Machine;
import dev.mainstay.e2e.lab.EtcdLeader;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/** Measures how long a Deployment waits for a dead node's scheduler or controller manager. */
public final class LeasesBenchMain {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final int RUNS = 5;

  private static final String DEPLOYMENT =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: scaled}
      spec:
        replicas: 0
        selector: {matchLabels: {app: scaled}}
        template:
          metadata: {labels: {app: scaled}}
          spec:
            hostNetwork: true
            tolerations: [{operator: Exists}]
            containers: [{name: main, image: "lab.invalid/pause:lab", imagePullPolicy: Never}]
      """;

  /** Scales to $1 pods, and ends when each has a node. */
  private static final String SCALE =
      """
      kubectl scale deployment scaled --replicas="$1"
      until [ "$(kubectl get pods -l app=scaled --field-selector spec.nodeName!= -o name | wc -l)" -ge "$1" ]; do
        sleep 0.2
      done
      """;

  private final Mainstay mainstay = Mainstay.start("bench-leases");
  private final KubeadmCluster cluster = mainstay.cluster();
  private int replicas;

  private LeasesBenchMain() {}

  /** Exit code 1 if the lab fails. */
  public static void main(String[] args) {
    try {
      new LeasesBenchMain().run();
    } catch (LabException e) {
      System.err.println("\nThe bench FAILED: " + e.getMessage());
      System.exit(1);
    }
    System.exit(0);
  }

  private void run() {
    cluster.apply(DEPLOYMENT);
    mainstay.awaitSettled(3, 1, LIMIT);
    var section =
        new LeasesSection(
            Machine.now(),
            runs(() -> addPod(cluster.liveControlPlaneNode())),
            runs(() -> addPodWithout("kube-scheduler")),
            runs(() -> addPodWithout("kube-controller-manager")));
    var files = new BenchFiles(Checkout.root().resolve("e2e/target/bench"));
    System.out.println(files.report(List.of(section.table())));
  }

  private static List<Long> runs(LongSupplier run) {
    return LongStream.generate(run).limit(RUNS).boxed().toList();
  }

  private long addPodWithout(String component) {
    LabNode victim = leader(component);
    LabNode survivor = cluster.others(victim).getFirst();
    new EtcdLeader(cluster).moveTo(survivor);
    System.out.printf("%s leads on %s, which loses its power%n", component, victim.name());
    cluster.faults().killNode(victim);
    long millis = addPod(survivor);
    cluster.faults().startNode(victim);
    cluster.awaitReady(victim);
    Waiting.until(
        "the API server of " + victim.name() + " is ready",
        LIMIT,
        Duration.ofSeconds(1),
        () -> cluster.exec(victim, "kubectl", "get", "--raw", "/readyz").exitCode() == 0);
    mainstay.awaitSettled(3, 1, LIMIT);
    return millis;
  }

  /** Returns the milliseconds until the new pod has a node. */
  private long addPod(LabNode client) {
    replicas++;
    long start = System.nanoTime();
    cluster
        .exec(client, LIMIT, "bash", "-ec", SCALE, "scale", String.valueOf(replicas))
        .orThrow("scaling the Deployment");
    long millis = Duration.ofNanos(System.nanoTime() - start).toMillis();
    System.out.printf("pod %d has a node after %d ms%n", replicas, millis);
    return millis;
  }

  private LabNode leader(String component) {
    String identity =
        cluster
            .read("/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/" + component)
            .json("the Lease " + component)
            .at("/spec/holderIdentity")
            .asText();
    return cluster.node(identity.split("_", 2)[0]);
  }
}
