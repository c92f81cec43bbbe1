package dev.mainstay.e2e.demo;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Failover;
import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Failovers;
import dev.mainstay.e2e.Guide;
import dev.mainstay.e2e.Leases;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.NewCluster;
import dev.mainstay.e2e.clients.Ending;
import dev.mainstay.e2e.clients.RealClients;
import dev.mainstay.e2e.clients.Route;
import dev.mainstay.e2e.clients.Watch;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.Parallel;
import dev.mainstay.e2e.services.Pools;
import dev.mainstay.e2e.services.ServiceProbe;
import dev.mainstay.e2e.services.Services;
import dev.mainstay.e2e.services.WebPods;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Creates a cluster, installs Mainstay, kills the node that holds the virtual IP, and prints the
 * time that a real watch was deaf, and the outage of new connections as measured by a probe and by
 * Mainstay. The same node holds the address of a Service, whose outage is measured too.
 */
public final class DemoMain {
  private static final String NAME = "demo";
  private static final String POOLS = "addressPools.enabled=true";
  private static final Duration CALM_LIMIT = Duration.ofSeconds(10);
  private static final Duration LONG = Duration.ofMinutes(4);

  private final long start = System.nanoTime();

  private DemoMain() {}

  /** Exit code 0 if every step succeeded, else 1. */
  public static void main(String[] args) {
    try {
      new DemoMain().run();
    } catch (LabException e) {
      System.err.println("\nThe demo FAILED: " + e.getMessage());
      System.err.println(
          "The cluster is left as it is. Remove it: bash e2e/lab/lab.sh --name demo down");
      System.exit(1);
    }
    System.exit(0);
  }

  private void run() {
    step("Starting four machines as containers");
    NewCluster made = NewCluster.of(KubeadmCluster.named(NAME).workers(1).keepRunning());
    KubeadmCluster cluster = made.cluster();

    step("Making a cluster behind %s, as docs/new-cluster.md says".formatted(cluster.virtualIp(0)));
    Parallel.run(
        () -> cluster.loadImages(Mainstay.IMAGES),
        () -> {
          made.create();
          made.join();
        });
    print(cluster.kubectl("get", "nodes").orThrow("get nodes"));

    step("Installing Mainstay with backups and guards; the nodes have the image already");
    print(made.installation());
    made.install();
    made.protect();
    Guide.awaitProduction(cluster);
    Mainstay mainstay = Mainstay.installed(cluster);

    step("Giving a Service an address, with the chart's " + POOLS + " (docs/services.md)");
    mainstay.set(POOLS);
    mainstay.awaitSettled(3, 1, LONG);
    LabNode holder = mainstay.holder();
    LabNode worker = cluster.node("worker-1");
    serve(cluster, holder, worker);
    System.out.println();
    print(
        Conditions.find(mainstay.etcd().path("status"), "BackupRestorable")
            .path("message")
            .asText());
    mainstay.awaitSafe(LONG);
    step("Any node may fail now: kubectl get cpep,etcdtopo");
    print(mainstay.tables());

    var service = new ServiceProbe(new Services(cluster).address("web"), 80);

    OutageReport seen;
    OutageReport served;
    Failover reported;
    Instant killed;
    LabNode survivor = cluster.others(holder).getFirst();
    boolean leaderDies = mainstay.etcdLeader().equals(holder);
    String deaf;
    try (var clients =
            RealClients.on(cluster, worker, mainstay.virtualIp(), Mainstay.PORT, survivor);
        OutageProbe probe =
            OutageProbe.to(mainstay.virtualIp(), Mainstay.PORT).calmLimit(CALM_LIMIT).start();
        OutageProbe web = service.outages().calmLimit(CALM_LIMIT).start()) {
      Watch watch = clients.busyWatch(clients.connect(Route.HOST));
      long known = Failovers.total(mainstay.endpoint());
      step(
          "Killing %s, which holds %s and %s, while worker-1 has a watch open and probes connect 50 times a second"
              .formatted(holder.name(), mainstay.virtualIp(), service.address()));
      clients.awaitSteady();
      killed = cluster.faults().killNode(holder, clients::faultBegan);
      // We call kubectl only after the failover, because until then the nodes need the CPU.
      probe.awaitQuiet(Duration.ofSeconds(3), Duration.ofMinutes(1));
      seen = probe.stop();
      if (!web.awaitQuiet(Duration.ofSeconds(1), Duration.ofMinutes(1))) {
        throw new LabException("Service web does not answer any more");
      }
      served = web.stop();
      if (!clients.awaitWorking(LONG)) {
        throw new LabException("the watch on worker-1 gets no events any more");
      }
      deaf =
          "%s (%s%s)"
              .formatted(
                  clients.gap(watch).text(),
                  ending(watch.ending()),
                  leaderDies
                      ? "; etcd's leader died too, and no write succeeded for "
                          + clients.etcdGap().text()
                      : "");
      reported = mainstay.awaitFailover(known, LONG);
    }
    mainstay.awaitTolerance(0, LONG);
    mainstay.awaitEtcdState("AtRisk", LONG);
    Instant renewed = Leases.awaitRenewal(cluster, worker, killed);
    step("After the loss: kubectl get cpep,etcdtopo");
    print(mainstay.tables());
    print(
        """
        new holder              %s (was %s, cause %s)
        a real watch was deaf   %s
        new connections failed  %d ms (%s)
        outage, on the resource %s (seen by %s)
        Service web failed      %d ms (%s), now answered by %s
        etcd fault tolerance    0 members (was 1)
        worker-1 and kubectl    keep the same kubeconfig; worker-1 renewed its Lease at %s
        """
            .formatted(
                reported.to(),
                reported.from(),
                reported.cause(),
                deaf,
                seen.longestOutageMillis(),
                seen.summary(),
                reported.outageMillis() == null
                    ? reported.outage()
                    : reported.outageMillis() + " ms",
                String.join(", ", reported.observers() == null ? List.of() : reported.observers()),
                served.longestOutageMillis(),
                served.summary(),
                service.awaitAnswer(),
                renewed));

    step("Switching " + holder.name() + " on again");
    cluster.faults().startNode(holder);
    cluster.awaitReady(holder);
    mainstay.awaitSettled(3, 1, LONG);
    mainstay.awaitSafe(LONG);
    print(mainstay.tables());

    step("Done: both addresses survived the loss of their node");
    Path kubeconfig = cluster.kubeconfigFile();
    print(
        """
        The cluster keeps running. Look around:
          export KUBECONFIG=%s PATH=%s:$PATH
          kubectl describe cpep main
          kubectl describe service web
          bash e2e/lab/lab.sh --name demo kill cp-2     # start cp-2 brings it back
          kubectl get cpep --watch                      # the status lags if the operator's leader died
        Drain two nodes. The second drain waits until you uncordon cp-2 (docs/maintenance.md):
          kubectl drain cp-2 cp-3 --ignore-daemonsets --delete-emptydir-data --force
        Remove it:
          bash e2e/lab/lab.sh --name demo down
        """
            .formatted(kubeconfig, Checkout.root().resolve("e2e/target/bin")));
  }

  /** Creates a Service whose address is on {@code holder}, with a pod on both nodes. */
  private static void serve(KubeadmCluster cluster, LabNode holder, LabNode backup) {
    var pools = new Pools(cluster);
    var pods = new WebPods(cluster);
    print(pools.applyFromGuide("A pool and a Service"));
    // The address goes to the node with the first pod, and stays there.
    pods.startOn(List.of(holder));
    String address = new Services(cluster).awaitAddress("web");
    pools.awaitHolder("lan", address, holder);
    pods.startOn(List.of(backup));
    pools.awaitReady("lan", cluster.nodes().size());
    var _ = pools.awaitHolderWithBackup("lan", address);
    print(cluster.kubectl("get", "addresspool/lan", "service/web").orThrow("kubectl get"));
  }

  private static String ending(Ending ending) {
    return switch (ending) {
      case RESET -> "its connection was reset";
      case PING -> "it waited for its own ping";
      case CLOSED -> "its connection was closed";
      case NONE -> "its connection stayed open";
    };
  }

  private void step(String text) {
    System.out.printf("%n[%3d s] %s%n", (System.nanoTime() - start) / 1_000_000_000L, text);
  }

  private static void print(String text) {
    System.out.println(text.stripTrailing().indent(2).stripTrailing());
  }
}
