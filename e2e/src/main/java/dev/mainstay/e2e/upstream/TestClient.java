package dev.mainstay.e2e.upstream;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.testcontainers.DockerClientFactory;

/**
 * The machine that runs {@code e2e.test}. It is on the nodes' network, does not belong to the
 * cluster, and is removed with it.
 */
record TestClient(KubeadmCluster cluster, LabNode machine) {
  /** The image of the tests' pods, as the lab builds it. */
  static final String AGNHOST = "mainstay/lab-agnhost:dev";

  /** The name by which the tests ask for it. */
  static final String AGNHOST_OF_TESTS = "lab.invalid/agnhost:2.56";

  private static final String IMAGE = "mainstay/lab-load-balancer-tests:dev";

  /** The tests take a client from the nodes' /16 for a sign that its address was replaced. */
  private static final String SOURCE = "198.51.100.1";

  /** A test that fails waits for up to 15 minutes. */
  private static final Duration LIMIT = Duration.ofMinutes(30);

  private static final Duration PROGRESS = Duration.ofMinutes(1);

  /** The tests mostly wait, so many can run at once on few cores. */
  private static final String RUN =
      """
      echo 'promoterE2eRegistry: lab.invalid' >/registries.yaml
      KUBE_TEST_REPO_LIST=/registries.yaml ginkgo -v --no-color --silence-skips --procs=10 --timeout="$2" \
        --label-filter="$1" --focus="$3" /usr/local/bin/e2e.test -- \
        --provider=skeleton --num-nodes="$4" --kubeconfig=/kubeconfig --report-dir=/report \
        --disable-log-dump >/log 2>&1
      """;

  /**
   * Starts the machine.
   *
   * @param pool prefix of the addresses that it reaches from {@link #SOURCE}
   */
  static TestClient start(KubeadmCluster cluster, String pool) {
    DockerClient docker = DockerClientFactory.lazyClient();
    String network =
        docker
            .inspectContainerCmd(cluster.nodes().getFirst().containerId())
            .exec()
            .getHostConfig()
            .getNetworkMode();
    String address = cluster.subnet().address(99);
    String id =
        docker
            .createContainerCmd(IMAGE)
            .withEntrypoint("sleep", "3600")
            .withIpv4Address(address)
            .withLabels(Map.of("dev.mainstay.lab", cluster.name()))
            .withHostConfig(
                HostConfig.newHostConfig()
                    .withNetworkMode(network)
                    .withCapAdd(Capability.NET_ADMIN))
            .exec()
            .getId();
    docker.startContainerCmd(id).exec();
    var machine = new LabNode("client", address, 99, false, id);
    cluster
        .exec(machine, "ip", "address", "add", SOURCE + "/32", "dev", "eth0")
        .orThrow("the client's second address");
    cluster
        .exec(machine, "ip", "route", "add", pool, "dev", "eth0", "src", SOURCE)
        .orThrow("the client's route");
    for (LabNode node : cluster.nodes()) {
      cluster
          .exec(node, "ip", "route", "add", SOURCE, "via", address)
          .orThrow("route to the client on " + node.name());
    }
    return new TestClient(cluster, machine);
  }

  /**
   * Runs the tests that match {@code only} and prints the progress. Failed tests are no error here.
   */
  void run(String kubeconfig, Pattern only) {
    int workers = cluster.nodes().size() - cluster.controlPlaneNodes().size();
    cluster.write(machine, "/kubeconfig", kubeconfig);
    var tests =
        CompletableFuture.supplyAsync(
            () ->
                cluster.exec(
                    machine,
                    LIMIT.plusMinutes(2),
                    "sh",
                    "-c",
                    RUN,
                    "run",
                    Spec.LABEL,
                    LIMIT.toMinutes() + "m",
                    only.pattern(),
                    String.valueOf(workers)),
            Thread::startVirtualThread);
    for (long seconds = 1; !tests.isDone(); seconds++) {
      Waiting.sleep(Duration.ofSeconds(1));
      if (seconds % PROGRESS.toSeconds() == 0) {
        // Ginkgo prints a bullet when a test has ended.
        System.out.printf(
            "after %d min: %d tests have ended%n",
            seconds / 60, log().lines().filter(line -> line.startsWith("•")).count());
      }
    }
    var _ = tests.join();
  }

  /** Returns the output of the tests. */
  String log() {
    return cluster.exec(machine, "cat", "/log").stdout();
  }

  /** Returns the JUnit report. */
  String report() {
    return cluster.exec(machine, "cat", "/report/junit_01.xml").orThrow("reading the JUnit report");
  }
}
