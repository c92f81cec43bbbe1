package dev.mainstay.e2e.install;

import static dev.mainstay.e2e.services.ServiceStage.LAN;
import static dev.mainstay.e2e.services.ServiceStage.SMALL;
import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.ManyNodes;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.schema.BadEndpoint;
import dev.mainstay.e2e.services.Events;
import dev.mainstay.e2e.services.Pools;
import dev.mainstay.e2e.services.ServiceProbe;
import dev.mainstay.e2e.services.ServiceStage;
import dev.mainstay.e2e.services.WebService;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Pools in a cluster that has grown past eight Nodes. Only four of them have a machine. */
@RequiresDocker
@Tag("whole")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LargeClusterE2E {
  private static final Duration PAUSE = Duration.ofSeconds(2);

  private static ServiceStage stage;
  private static List<String> firstPods;

  private final KubeadmCluster cluster = stage.cluster();
  private final Pools pools = stage.pools();

  @BeforeAll
  static void startCluster() {
    stage = ServiceStage.start();
    firstPods = pods(LAN);
    ManyNodes.create(stage.cluster(), 30, "127.1");
  }

  @AfterAll
  static void removeCluster() {
    ServiceStage.remove(stage);
  }

  @BeforeEach
  void reset() {
    stage.reset();
  }

  @Test
  void poolWithoutSelectorStaysReadyAndKeepsItsPods() {
    // When
    String address = stage.services().serve(WebService.named("late").tcp(80));

    // Then
    stage.assertAnswers(address, 80);
    pools.awaitReady(LAN, 4);
    assertThat(pods(LAN)).containsAll(firstPods);
    assertThat(stage.steady().report().failed()).isZero();
  }

  @Test
  void podsStartOnTheNamedNodesOnceThePoolIsValid() {
    // Given
    String two = selector("kubernetes.io/hostname", "In, values: [cp-3, worker-1]");

    // When
    pools.apply(SMALL, pools.address(130) + "-133", two);

    // Then
    var _ = pools.awaitStalled(SMALL, "InvalidRange");
    assertThat(pods(SMALL)).isEmpty();

    // When
    pools.apply(SMALL, pools.range(130, 133), two);

    // Then
    pools.awaitReady(SMALL, 2);
    assertThat(pods(SMALL)).map(pod -> pod.split(" ", 2)[0]).containsOnly("cp-3", "worker-1");
  }

  @Test
  void schemaRefusesExpressionsThatWouldNotWork() {
    assertThatThrownBy(() -> pools.apply(SMALL, pools.address(130), selector("a", "In")))
        .hasMessageContaining("In and NotIn need values");
    String both =
        "nodeSelector: {matchLabels: {a: b}, matchExpressions: [{key: a, operator: Exists}]}";
    assertThatThrownBy(() -> cluster.apply(BadEndpoint.yaml(both)))
        .hasMessageContaining("only an AddressPool supports");
  }

  /** The worker is cut off and not killed, so it returns with its old pod and the address. */
  @Test
  @Order(Order.DEFAULT + 1)
  void nodeThatIsDownMakesWayAndReturns() {
    // Given
    cluster.kubectl("label", "node", "cp-3", "lab/spare=yes").orThrow("label cp-3");
    pools.apply(SMALL, pools.address(136), selector("lab/spare", "DoesNotExist"));
    pools.awaitReady(SMALL, 3);
    String address =
        stage
            .services()
            .serve(WebService.named("kept").selecting(ServiceStage.STEADY).tcp(80).from(SMALL));
    var _ = pools.awaitHolderWithBackup(SMALL, address);
    List<String> others = pods(SMALL).stream().filter(pod -> pod.startsWith("cp-")).toList();

    // When
    cluster.faults().cutNetwork(stage.worker());
    cluster.kubectl("label", "node", "cp-3", "lab/spare-").orThrow("label cp-3");

    // Then
    var _ =
        Waiting.untilSeen(
            "the worker has left the pool",
            Duration.ofMinutes(10),
            PAUSE,
            () -> Objects.requireNonNull(pools.get(SMALL).getStatus().nodes()),
            nodes -> nodes.stream().noneMatch(node -> node.name().equals("worker-1")));
    new Events(cluster, "AddressPool", SMALL).await("NodeReplaced", "worker-1");
    pools.awaitReady(SMALL, 3);

    // When
    cluster.faults().restoreNetwork(stage.worker());

    // Then it gets one of the free places
    pools.awaitReady(SMALL, 4);
    Waiting.until(
        "one node has " + address,
        LONG,
        PAUSE,
        () -> cluster.kernelHolders(address, cluster.nodes()).size() == 1);
    assertThat(new ServiceProbe(address, 80).awaitAnswer()).isIn("cp-1", "cp-2");
    assertThat(pods(SMALL)).containsAll(others);
  }

  private static String selector(String key, String operator) {
    return "nodeSelector: {matchExpressions: [{key: %s, operator: %s}]}".formatted(key, operator);
  }

  /** Node, name and restarts of each pod of a pool. */
  private static List<String> pods(String pool) {
    String columns =
        "jsonpath={range .items[*]}{.spec.nodeName} {.metadata.name}"
            + " {.status.containerStatuses[*].restartCount}{\"\\n\"}{end}";
    return stage
        .cluster()
        .kubectl(
            "get",
            "pods",
            "-n",
            Mainstay.NAMESPACE,
            "-l",
            "mainstay.dev/pool=" + pool,
            "-o",
            columns)
        .orThrow("get the pods of pool " + pool)
        .lines()
        .toList();
  }
}
