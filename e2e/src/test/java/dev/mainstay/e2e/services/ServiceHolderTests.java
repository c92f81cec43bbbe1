package dev.mainstay.e2e.services;

import static dev.mainstay.e2e.services.ServiceStage.LAN;
import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.lab.AddressWatch;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.OutageProbe;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The tests of {@link ServiceFaultsE2E} in which a living node cannot serve an address. */
interface ServiceHolderTests {
  String KUBE_PROXY = "^[^ ]*kube-proxy ";
  String POOL_POD = "^keepalived|^[^ ]*java .*PoolAgentMain";

  ServiceStage stage();

  @Test
  default void addressLeavesANodeThatMissesANewPort() {
    // Given
    String address = stage().serveOnWorker("stale").address();
    signal("^kubelet", "STOP");
    try {
      // When
      stage()
          .services()
          .apply(WebService.named("stale").selecting("stale").local().tcp(80).tcp(81));

      // Then
      assertThat(new ServiceProbe(address, 81).awaitAnswer()).isEqualTo("cp-3");
      awaitProblem("kubelet");
    } finally {
      signal("^kubelet", "CONT");
    }
  }

  @Test
  default void addressLeavesANodeWhoseRulesWereFlushed() {
    // Given: a kube-proxy that does not restore them by chance
    ServiceProbe web = stage().serveOnWorker("flush");
    try (OutageProbe probe = web.outages().calmLimit(Duration.ofSeconds(5)).start()) {
      signal(KUBE_PROXY, "STOP");

      // When
      onWorker("nft flush ruleset");

      // Then
      assertThat(web.awaitAnswer()).isEqualTo("cp-3");
      awaitProblem("rules are missing");
      System.out.println("the holder's rules were flushed: " + probe.stop().summary());
    } finally {
      signal(KUBE_PROXY, "KILL");
    }
  }

  @Test
  default void cordonMovesAnAddressOnlyIfAnotherNodeCanTakeIt() {
    // Given
    String free = stage().serveOnWorker("cordon").address();
    stage()
        .services()
        .patch("cordon", "{\"spec\":{\"externalTrafficPolicy\":\"Cluster\"}}")
        .orThrow("patch");
    String bound = serveOnlyOnWorker("bound");
    AddressWatch watch = AddressWatch.start(cluster(), bound);
    try {
      // When
      kubectl("cordon", "worker-1");

      // Then
      var _ =
          stage()
              .pools()
              .awaitAddress(
                  LAN,
                  free,
                  "has left the worker",
                  a -> a.holder() != null && !a.holder().equals("worker-1"));
      stage().assertAnswers(free, 80);
      stage().pools().awaitReady(LAN, 4);
      ServiceStage.assertStayed(watch.stop());
    } finally {
      kubectl("uncordon", "worker-1");
    }
  }

  @Test
  default void terminatingPodKeepsTheAddressUntilAnotherIsReady() {
    // Given
    String address = serveOnlyOnWorker("ending");
    int healthPort = stage().services().get("ending").at("/spec/healthCheckNodePort").asInt();
    var health = new ServiceProbe(stage().worker().address(), healthPort);
    try (OutageProbe probe = ServiceStage.probe(address)) {
      // When
      kubectl("delete", "pod", "ending-worker-1", "--grace-period=300", "--wait=false");
      Waiting.until(
          "kube-proxy counts no ready pod",
          LONG,
          Duration.ofSeconds(1),
          () -> health.get().isEmpty());

      // Then
      probe.awaitQuiet(Duration.ofSeconds(5), LONG);
      assertThat(probe.stop().failures()).isEmpty();
    }

    // When
    new WebPods(cluster(), "default", "ending").startOn(List.of(stage().spare()));

    // Then
    awaitOnly("cp-3", address);
    kubectl("delete", "pod", "ending-worker-1", "--now", "--wait=false");
  }

  @Test
  default void killedPodLeavesOnlyTheAddressThatNobodyCouldTake() {
    // Given
    String alone = serveOnlyOnWorker("alone");
    String address = stage().serveOnWorker("expires").address();
    Waiting.until(
        address + " has a lifetime",
        LONG,
        Duration.ofSeconds(1),
        () -> onWorker("ip -o address show to " + address).contains("dynamic"));
    signal("^kubelet", "STOP");
    try {
      // When: frozen first, or keepalived's child would hand over at the death of its parent
      signal(POOL_POD, "STOP");
      signal(POOL_POD, "KILL");

      // Then
      awaitOnly("cp-3", address);
      assertThat(onWorker("ip -o address show to " + alone)).contains("valid_lft forever");
    } finally {
      signal("^kubelet", "CONT");
    }
  }

  @Test
  default void nodeThatDropsVrrpIsNoSecondHolder() {
    // Given: addresses for which the worker has each of the four ranks
    List<String> addresses = IntStream.range(224, 228).mapToObj(stage().pools()::address).toList();
    stage()
        .services()
        .apply(
            IntStream.range(0, 4)
                .mapToObj(i -> WebService.named("deaf-" + i).tcp(80).at(addresses.get(i)))
                .toArray(WebService[]::new));
    addresses.forEach(address -> stage().pools().awaitHolderWithBackup(LAN, address));

    // When
    onWorker(
        "nft 'add table ip deaf; add chain ip deaf in { type filter hook input priority 0; }; add rule ip deaf in ip protocol 112 drop'");
    try {
      // Then
      awaitProblem("no VRRP (IP protocol 112) arrives");
      for (String address : addresses) {
        awaitHolders(address, holders -> holders.size() == 1);
        stage().assertAnswers(address, 80);
      }
    } finally {
      onWorker("nft delete table ip deaf");
    }
  }

  @Test
  default void lossOfEveryKubeProxyMovesNothingAndIsReported() {
    // Given
    AddressWatch watch = AddressWatch.start(cluster(), stage().serveOnWorker("no-proxy").address());
    try {
      // When
      selectNodesOfKubeProxy("\"none\"");

      // Then
      assertThat(stage().services().awaitReason("no-proxy", Services.HELD, "HolderImpaired"))
          .contains("kube-proxy does not answer");
    } finally {
      selectNodesOfKubeProxy("null");
    }
    stage().pools().awaitReady(LAN, 4);
    ServiceStage.assertStayed(watch.stop());
  }

  private void selectNodesOfKubeProxy(String value) {
    kubectl(
        "patch",
        "daemonset",
        "kube-proxy",
        "-n",
        "kube-system",
        "-p",
        "{\"spec\":{\"template\":{\"spec\":{\"nodeSelector\":{\"lab/proxy\":%s}}}}}"
            .formatted(value));
  }

  private String serveOnlyOnWorker(String name) {
    new WebPods(cluster(), "default", name).startOn(List.of(stage().worker()));
    String address =
        stage().services().serve(WebService.named(name).selecting(name).local().tcp(80));
    var _ = stage().services().awaitReason(name, Services.HELD, "NoBackup");
    return address;
  }

  private void awaitProblem(String text) {
    var _ =
        stage()
            .pools()
            .await(
                LAN,
                "of the worker: " + text,
                status ->
                    Stream.ofNullable(status.nodes())
                        .flatMap(List::stream)
                        .anyMatch(
                            node ->
                                node.name().equals("worker-1")
                                    && String.valueOf(node.problem()).contains(text)));
  }

  private void awaitOnly(String node, String address) {
    awaitHolders(address, List.of(node)::equals);
  }

  private void awaitHolders(String address, Predicate<List<String>> right) {
    var _ =
        Waiting.untilSeen(
            address + " has the right holder",
            LONG,
            Duration.ofSeconds(1),
            () -> List.copyOf(cluster().kernelHolders(address, cluster().nodes())),
            right);
  }

  private void signal(String pattern, String signal) {
    cluster().faults().killProcess(stage().worker(), pattern, signal);
  }

  private String onWorker(String script) {
    return cluster().exec(stage().worker(), "sh", "-c", script).orThrow(script);
  }

  private void kubectl(String... arguments) {
    cluster().kubectl(arguments).orThrow("kubectl " + arguments[0]);
  }

  private KubeadmCluster cluster() {
    return stage().cluster();
  }
}
