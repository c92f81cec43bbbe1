package dev.mainstay.e2e.services;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Guide;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.Parallel;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.peers.MetalLb;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows docs/services.md#migrate-from-metallb with the real MetalLB, and prints what its clients
 * noticed.
 */
@RequiresDocker
@Tag("whole")
class MetalLbE2E {
  private static final String NAME = "metallb";
  private static final String KEY = "metallb.universe.tf/allow-shared-ip";

  /** In a large cluster, most speakers are outside the nodes of a pool. */
  private static final String EDGE_ON_ANOTHER_NODE =
      """
      jq 'if .metadata.name == "edge" then .spec.nodeSelector.matchLabels["kubernetes.io/hostname"] = "worker-2" else . end' pools.json >edited
      mv edited pools.json
      """;

  private static KubeadmCluster cluster;

  private final Pools pools = new Pools(cluster);
  private final Services services = new Services(cluster);
  private final Guide guide = new Guide(cluster);
  private final LabNode admin = guide.nodeWithChart();
  private final Map<Served, OutageProbe> clients = new ConcurrentHashMap<>();

  /** A Service with the address that MetalLB has given it. */
  private record Served(Services services, String name, ServiceProbe probe) {}

  @BeforeAll
  static void startCluster() {
    SharedCluster.remove();
    cluster =
        KubeadmCluster.named(NAME)
            .controlPlaneNodes(1)
            .workers(2)
            .images(List.of(Mainstay.IMAGE, MetalLb.IMAGE))
            .start();
    var _ = Mainstay.install(cluster);
  }

  @AfterEach
  void stopClients() {
    clients.values().forEach(OutageProbe::close);
  }

  @AfterAll
  static void removeCluster() {
    KubeadmCluster.remove(NAME);
  }

  @Test
  void servicesKeepTheirAddressesAndAnswerAfterEachStep() {
    // Given
    Parallel.each(
        serveByMetalLb(),
        served ->
            clients.put(served, served.probe().outages().calmLimit(Duration.ofSeconds(5)).start()));

    // When
    step("Write an AddressPool for each IPAddressPool");
    var _ = guide.run(EDGE_ON_ANOTHER_NODE, admin);
    step("Start the pools");
    step("Replace MetalLB's controller");
    var _ =
        Waiting.untilSeen(
            "the guide lets the reader go on",
            LONG,
            Duration.ofSeconds(2),
            () -> guide.run(guide.block("Check the Services"), admin),
            list ->
                list.lines().filter(line -> line.matches(".* (Assigned|ForeignOwner)")).count()
                    == clients.size());
    step("Remove the speakers");

    // Then
    clients.forEach(
        (served, client) -> {
          assertThat(client.awaitQuiet(Duration.ofSeconds(2), LONG)).as(served.name()).isTrue();
          OutageReport seen = client.stop();
          System.out.println("Service " + served.name() + ": " + seen.summary());
          seen.failures().forEach(failure -> System.out.println("  " + failure));
          assertThat(cluster.kernelHolders(served.probe().address(), cluster.nodes()))
              .as(served.name())
              .hasSize(1);
        });
    assertThat(new ServiceProbe(services.address("front"), 53).awaitDatagram())
        .startsWith("worker");
    assertThat(pools.get("edge").getSpec().autoAssign()).isFalse();
    assertThat(pools.get("edge").getSpec().namespaces()).containsExactly("default");
    var _ = pools.awaitHolderWithBackup("lan", services.address("local"));
    assertThat(
            serve(services, WebService.named("later").annotated(KEY, "home"), 443)
                .probe()
                .address())
        .isEqualTo(services.address("front"));
  }

  private List<Served> serveByMetalLb() {
    cluster.apply(MetalLb.manifests());
    cluster.kubectl("create", "namespace", "dns").orThrow("create namespace");
    List<LabNode> workers = List.of(cluster.node("worker-1"), cluster.node("worker-2"));
    new WebPods(cluster).startOn(workers);
    new WebPods(cluster, "dns", "web").startOn(workers);
    var _ = guide.run("kubectl -n metallb-system rollout status daemonset speaker", admin);
    cluster.apply(metalLbPools());
    String shared = pools.address(220);
    return List.of(
        serve(services, WebService.named("local").local(), 80),
        serve(services, WebService.named("edge").annotated("metallb.io/address-pool", "edge"), 80),
        serve(
            services, WebService.named("front").annotated(KEY, "home").loadBalancerIp(shared), 80),
        serve(
            new Services(cluster, "dns"),
            WebService.named("dns")
                .udp(53)
                .annotated(KEY, "home")
                .annotated("metallb.io/loadBalancerIPs", shared),
            53));
  }

  /** Only worker-1 announces the pool "edge". */
  private String metalLbPools() {
    return """
      apiVersion: metallb.io/v1beta1
      kind: IPAddressPool
      metadata: {name: lan, namespace: metallb-system}
      spec: {addresses: [%s]}
      ---
      apiVersion: metallb.io/v1beta1
      kind: IPAddressPool
      metadata: {name: edge, namespace: metallb-system}
      spec: {addresses: [%s/30], autoAssign: false, serviceAllocation: {namespaces: [default]}}
      ---
      apiVersion: metallb.io/v1beta1
      kind: L2Advertisement
      metadata: {name: lan, namespace: metallb-system}
      spec: {ipAddressPools: [lan]}
      ---
      apiVersion: metallb.io/v1beta1
      kind: L2Advertisement
      metadata: {name: edge, namespace: metallb-system}
      spec: {ipAddressPools: [edge], nodeSelectors: [{matchLabels: {kubernetes.io/hostname: worker-1}}]}
      """
        .formatted(pools.range(128, 227), pools.address(240));
  }

  private static Served serve(Services namespace, WebService service, int port) {
    var probe = new ServiceProbe(namespace.serve(service.withClass(null).tcp(port)), port);
    var _ = probe.awaitAnswer();
    return new Served(namespace, service.name(), probe);
  }

  private void step(String title) {
    Instant start = Instant.now();
    var _ = guide.run(guide.block(title), admin);
    System.out.printf(
        "%s: from %s, %d ms%n", title, start, Duration.between(start, Instant.now()).toMillis());
    for (Served served : clients.keySet()) {
      assertThat(served.services().address(served.name()))
          .as(title)
          .isEqualTo(served.probe().address());
      assertThat(served.probe().awaitAnswer()).as(title).startsWith("worker");
    }
  }
}
