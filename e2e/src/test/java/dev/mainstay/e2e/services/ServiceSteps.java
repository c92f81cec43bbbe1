package dev.mainstay.e2e.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.NeighbourWatch;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.List;

/** The first example of {@code docs/services.md} works, and survives the loss of its node. */
public final class ServiceSteps {
  private static final String POOL = "lan";
  private static final String WEB = "web";
  private static final int SSH = 22;
  private static final int KUBELET = 10250;
  private static final Duration LOOK = Duration.ofMillis(500);
  private static final Duration CALM_LIMIT = Duration.ofSeconds(5);

  private final KubeadmCluster cluster;
  private final Pools pools;
  private final Services services;
  private final WebPods pods;
  private final String address;

  /** Creates the pool and the Service, which has no pod yet. */
  public ServiceSteps(KubeadmCluster cluster) {
    this.cluster = cluster;
    pools = new Pools(cluster);
    services = new Services(cluster);
    pods = new WebPods(cluster);
    var _ = pools.applyFromGuide("A pool and a Service");
    address = services.awaitAddress(WEB);
  }

  public ServiceProbe client() {
    return new ServiceProbe(address, 80);
  }

  /** The address goes to the node with the first pod, and stays there. */
  public void startPods(LabNode holder, LabNode backup) {
    pods.startOn(List.of(holder));
    pools.awaitHolder(POOL, address, holder);
    pods.startOn(List.of(backup));
    assertRestsOn(holder);
  }

  /** Asserts that the pool is ready on all nodes, and that only this one has the address. */
  public void assertRestsOn(LabNode node) {
    pools.awaitReady(POOL, 3);
    assertThat(pools.awaitHolderWithBackup(POOL, address)).isEqualTo(node);
    assertThat(cluster.kernelHolders(address, cluster.nodes())).containsExactly(node.name());
  }

  /** Waits until the pool is ready and its holder answers, and returns that node. */
  public LabNode awaitServed() {
    pools.awaitReady(POOL, 3);
    LabNode holder = pools.awaitHolderWithBackup(POOL, address);
    assertThat(client().awaitAnswer()).isEqualTo(holder.name());
    assertThat(cluster.kernelHolders(address, cluster.nodes())).containsExactly(holder.name());
    return holder;
  }

  /** Opens 50 connections per second. Only those that are open when the address moves may fail. */
  public void assertServedDuring(Runnable change) {
    try (var neighbour = NeighbourWatch.start(address);
        OutageProbe probe = client().outages().patient().calmLimit(CALM_LIMIT).start()) {
      change.run();
      var _ = awaitServed();
      OutageReport seen = probe.stop();
      System.out.println("Service " + WEB + ": " + seen.summary());
      assertThat(seen.notInHandAt(neighbour.stop())).as(seen.summary()).isEmpty();
    }
  }

  public void assertMoved(LabNode dead, LabNode backup) {
    assertThat(client().awaitAnswer()).isEqualTo(backup.name());
    assertThat(cluster.kernelHolders(address, cluster.others(dead))).containsExactly(backup.name());
    pools.awaitHolder(POOL, address, backup);
    services.awaitEvent(WEB, "Failover", backup.name());
  }

  public void delete() {
    services.delete(WEB);
    pools.delete(POOL);
    pods.delete();
  }

  public void assertNothingIsLeft() {
    pools.awaitGone(POOL);
    assertThat(cluster.kernelHolders(address, cluster.nodes())).isEmpty();
    assertThat(cluster.nodes()).map(pools::portFilters).containsOnly("");
  }

  public void assertOnlyTheServiceAnswers(LabNode holder) {
    assertThat(client().awaitAnswer()).isEqualTo(holder.name());
    // The lab's nodes have no SSH server.
    String listen =
        "setsid timeout 120 socat TCP4-LISTEN:%d,fork,reuseaddr /dev/null >/dev/null 2>&1 </dev/null &"
            .formatted(SSH);
    cluster.exec(holder, "sh", "-c", listen).orThrow("socat");
    int nodePort = services.get(WEB).at("/spec/ports/0/nodePort").asInt();
    for (int port : List.of(SSH, KUBELET, Mainstay.PORT, nodePort)) {
      Waiting.until(
          holder.name() + " answers on port " + port + " of its own address",
          Duration.ofSeconds(30),
          LOOK,
          new ServiceProbe(holder.address(), port)::connects);
      assertThat(new ServiceProbe(address, port).connects())
          .as("port %d of %s", port, address)
          .isFalse();
    }
    assertThat(pools.portFilters(holder)).contains(address);
  }
}
