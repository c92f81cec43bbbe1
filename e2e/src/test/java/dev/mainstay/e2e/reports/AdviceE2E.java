package dev.mainstay.e2e.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpoint;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.Images;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.peers.KubeVip;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A user does what the messages of {@code Stalled} say, with the real schema and data plane. */
@RequiresDocker
@Tag("whole")
class AdviceE2E {
  private static final String NAME = "advised";
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final String MANIFEST = "/etc/kubernetes/manifests/kube-vip.yaml";

  private Mainstay mainstay;
  private KubeadmCluster cluster;
  private String address;

  @BeforeEach
  void whole() {
    mainstay = SharedCluster.settled();
    cluster = mainstay.cluster();
    address = cluster.virtualIp(6);
  }

  @AfterEach
  void clean() {
    var _ = cluster.exec(cluster.node("cp-1"), "rm", "-f", MANIFEST);
    mainstay.change(NAME, "{\"deletionPolicy\": \"Delete\"}");
    await("it has its finalizer", e -> !e.getMetadata().getFinalizers().isEmpty());
    mainstay.delete(NAME);
  }

  /** One story, because each part needs the data plane that the part before has left. */
  @Test
  void mistakesAreCorrectedUntilAnAddressIsServedAndHeldBackAfterwards() {
    // When: interface, nodes, port and router id are wrong
    String wrong = "port: 2379, haproxyKeepalived: {virtualRouterId: 60}";
    for (String node : List.of("cp-1", "cp-2")) {
      apply(
          "ens192",
          wrong + ", nodeSelector: {matchLabels: {kubernetes.io/hostname: " + node + "}}");
      awaitStalled("InterfaceMissing", "does not exist on node " + node);
    }
    apply("eth0", wrong);
    awaitStalled("PortInUseOnNode", "Choose another port");
    apply("eth0", "port: 7443, haproxyKeepalived: {virtualRouterId: 70}");

    // Then
    var status = awaitServed(7443).getStatus();
    assertThat(Objects.requireNonNull(status.virtualIPs()).getFirst().routerId()).isEqualTo(70);

    // When: a new resource, whose status is empty, has another port than the orphaned data plane
    mainstay.delete(NAME);
    apply("eth0", "port: 7444, haproxyKeepalived: {virtualRouterId: 70}");

    // Then
    String held = awaitStalled("ChangeWouldInterrupt", "served on port 7443");
    assertAnswers(7443);
    runCommandOf(held);
    awaitServed(7444);

    // When: the address that the cluster names is replaced
    String named = address;
    String info = clusterInfo();
    try {
      setClusterInfo(info.replaceFirst("https://[^\\s\\\\]+", "https://" + named + ":7444"));
      mainstay.awaitEndpoint(
          "the operator has read cluster-info",
          LIMIT,
          e -> Conditions.find(e, "ClusterUsesEndpoint").toString().contains(named));
      mainstay.change(
          NAME, "{\"virtualIPs\": [{\"address\": \"%s\"}]}".formatted(cluster.virtualIp(7)));

      // Then
      held = awaitStalled("ClusterNeedsAddress", "kube-public/cluster-info names it");
      assertAnswers(7444);
      runCommandOf(held);
      address = cluster.virtualIp(7);
      awaitServed(7444);
      assertThat(cluster.kernelHolders(named, cluster.nodes())).isEmpty();
    } finally {
      setClusterInfo(info);
    }
  }

  @Test
  void addressOfAKubeVipWithAnotherLeaseIsTakenOnlyAfterItHasStopped() {
    // Given
    LabNode node = cluster.node("cp-1");
    cluster.loadImages(List.of(KubeVip.IMAGE));
    cluster.write(node, MANIFEST, kubeVipManifest());
    awaitKernelHolders(List.of("cp-1"));
    apply("eth0", "port: 6443");
    awaitStalled("AddressInUse", "docs/migrate.md#from-keepalived-and-haproxy");

    // When
    String stop =
        "rm %s; while pgrep -x kube-vip; do sleep 0.1; done; ip address replace %s/32 dev eth0"
            .formatted(MANIFEST, address);
    cluster.exec(node, "sh", "-ec", stop).orThrow("stop kube-vip");

    // Then
    awaitServed(6443);
  }

  private String kubeVipManifest() {
    String options = "manifest pod --interface eth0 --controlplane --arp --leaderElection";
    String[] arguments = (options + " --leaseName other --address " + address).split(" ", -1);
    return Images.run(KubeVip.IMAGE, LIMIT, List.of(), arguments)
        .stdout()
        .replaceAll("image: \\S+", "image: " + KubeVip.IMAGE);
  }

  private void apply(String nic, String fields) {
    cluster.apply(
        """
        apiVersion: mainstay.dev/v1alpha1
        kind: ControlPlaneEndpoint
        metadata: {name: %s}
        spec: {virtualIPs: [{address: %s, interface: %s}], %s}
        """
            .formatted(NAME, address, nic, fields));
  }

  /** The kubeconfig in the ConfigMap, as a JSON string. */
  private String clusterInfo() {
    return cluster
        .kubectl("get", "--raw", "/api/v1/namespaces/kube-public/configmaps/cluster-info")
        .json("get cluster-info")
        .at("/data/kubeconfig")
        .toString();
  }

  private void setClusterInfo(String json) {
    String patch = "{\"data\": {\"kubeconfig\": " + json + "}}";
    cluster
        .kubectl("patch", "cm", "cluster-info", "-n", "kube-public", "--type=merge", "-p", patch)
        .orThrow("patch cluster-info");
  }

  private void runCommandOf(String message) {
    String command = message.substring(message.indexOf("kubectl annotate"));
    cluster.exec(cluster.node("cp-1"), "sh", "-c", command).orThrow(command);
  }

  private String awaitStalled(String reason, String text) {
    ControlPlaneEndpoint stalled =
        await(
            "it is Stalled with %s: %s".formatted(reason, text),
            e ->
                Conditions.find(e, "Stalled")
                    .filter(c -> c.reason().equals(reason) && c.message().contains(text))
                    .isPresent());
    return Conditions.find(stalled, "Stalled").orElseThrow().message();
  }

  private ControlPlaneEndpoint awaitServed(int port) {
    ControlPlaneEndpoint ready =
        await(
            "it is ready on three nodes",
            e ->
                Conditions.status(e, "Ready").equals("True")
                    && "3/3".equals(e.getStatus().readyNodes()));
    assertAnswers(port);
    assertThat(cluster.kernelHolders(address, cluster.nodes())).hasSize(1);
    return ready;
  }

  private ControlPlaneEndpoint await(String what, Predicate<ControlPlaneEndpoint> reached) {
    return mainstay.awaitEndpoint(NAME, what, LIMIT, reached);
  }

  private void awaitKernelHolders(List<String> nodes) {
    var _ =
        Waiting.untilSeen(
            nodes + " has " + address,
            LIMIT,
            Duration.ofSeconds(1),
            () -> cluster.kernelHolders(address, cluster.nodes()),
            nodes::equals);
  }

  private void assertAnswers(int port) {
    String url = "https://%s:%d/livez".formatted(address, port);
    cluster.exec(cluster.node("cp-3"), "curl", "-sSk", "-m", "20", url).orThrow("curl " + url);
  }
}
