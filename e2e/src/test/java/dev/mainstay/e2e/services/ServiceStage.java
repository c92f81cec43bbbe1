package dev.mainstay.e2e.services;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.AddressTimeline;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of three control-plane nodes and a worker, with a pool on all of them. Its Service
 * "steady" must not notice any test, so its pods are on cp-1 and cp-2, and faults happen on cp-3
 * and the worker.
 *
 * @param steady a client that uses that Service all the time
 */
public record ServiceStage(Mainstay mainstay, OutageProbe steady) {
  /** Has the addresses 200 to 231. */
  public static final String LAN = "lan";

  /** A pool that a test makes for itself. */
  public static final String SMALL = "small";

  public static final String STEADY = "steady";

  /** A field of a pool. With one node, a pool starts sooner. */
  static final String ON_WORKER = "nodeSelector: {matchLabels: {kubernetes.io/hostname: worker-1}}";

  private static final String NAME = "services";
  private static final Duration CALM_LIMIT = Duration.ofSeconds(5);

  public static ServiceStage start() {
    SharedCluster.remove();
    KubeadmCluster cluster = Mainstay.threeNodes(NAME).workers(1).start();
    Mainstay mainstay = Mainstay.install(cluster, "addressPools.enabled=true");
    mainstay.applySamples();
    var pools = new Pools(cluster);
    pools.apply(LAN, pools.range(200, 231));
    new WebPods(cluster).startOn(cluster.nodes().subList(2, 4));
    new WebPods(cluster, "default", STEADY).startOn(cluster.nodes().subList(0, 2));
    mainstay.awaitSettled(3, 1, LONG);
    pools.awaitReady(LAN, 4);
    String address =
        new Services(cluster)
            .serve(
                WebService.named(STEADY).selecting(STEADY).local().tcp(80).at(pools.address(200)));
    var _ = pools.awaitHolderWithBackup(LAN, address);
    return new ServiceStage(mainstay, probe(address));
  }

  /** {@code stage} is null if the start has failed. */
  public static void remove(@Nullable ServiceStage stage) {
    if (stage != null) {
      stage.steady.close();
    }
    KubeadmCluster.remove(NAME);
  }

  /** Starts a client of port 80 that needs little CPU, and does not mind a busy machine. */
  static OutageProbe probe(String address) {
    return new ServiceProbe(address, 80)
        .outages()
        .every(Duration.ofMillis(100))
        .patient()
        .calmLimit(CALM_LIMIT)
        .start();
  }

  public KubeadmCluster cluster() {
    return mainstay.cluster();
  }

  public Pools pools() {
    return new Pools(cluster());
  }

  public Services services() {
    return new Services(cluster());
  }

  public LabNode worker() {
    return cluster().node("worker-1");
  }

  /** The control-plane node that takes over from the worker. */
  LabNode spare() {
    return cluster().node("cp-3");
  }

  /** Removes the Services, pods and pools of earlier tests, and waits until the pool is ready. */
  public void reset() {
    cluster()
        .kubectl(
            "delete",
            "services",
            "--field-selector=metadata.name!=kubernetes,metadata.name!=" + STEADY)
        .orThrow("delete services");
    cluster()
        .kubectl("delete", "pods", "-l", "app notin (web," + STEADY + ")", "--wait=false")
        .orThrow("delete pods");
    String others =
        cluster()
            .kubectl(
                "get",
                "addresspools",
                "--field-selector=metadata.name!=" + LAN,
                "-o",
                "jsonpath={range .items[*]}{.metadata.name}{\"\\n\"}{end}")
            .orThrow("get addresspools");
    others.lines().forEach(pools()::delete);
    others.lines().forEach(pools()::awaitGone);
    pools().awaitReady(LAN, 4);
  }

  /** Creates or changes the pool {@link #SMALL}, which only the worker serves. Does not wait. */
  void applySmallPool(String addresses) {
    pools().apply(SMALL, addresses, "autoAssign: false", ON_WORKER);
  }

  /**
   * Creates a Service with the policy Local and pods of the same name. The worker has its address,
   * and {@link #spare} would take over. Returns a client of it.
   */
  ServiceProbe serveOnWorker(String name) {
    var pods = new WebPods(cluster(), "default", name);
    services().apply(WebService.named(name).selecting(name).local().tcp(80));
    pods.startOn(List.of(worker()));
    String address = services().awaitAddress(name);
    pools().awaitHolder(LAN, address, worker());
    pods.startOn(List.of(spare()));
    var _ = pools().awaitHolderWithBackup(LAN, address);
    return new ServiceProbe(address, 80);
  }

  /** Asserts that a pod answers on this TCP port. */
  public void assertAnswers(String address, int port) {
    assertThat(new ServiceProbe(address, port).awaitAnswer()).isIn(spare().name(), worker().name());
  }

  /** Asserts that one node had an address all the time, and no other node ever had it. */
  public static void assertStayed(AddressTimeline seen) {
    assertThat(seen.everHeld()).as(seen.summary()).hasSize(1);
    assertThat(seen.changes())
        .as(seen.summary())
        .allMatch(change -> change.present() == seen.everHeld().contains(change.node()));
  }
}
