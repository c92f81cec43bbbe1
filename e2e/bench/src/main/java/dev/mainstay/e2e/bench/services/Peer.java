package dev.mainstay.e2e.bench.services;

import dev.mainstay.e2e.lab.Images;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.peers.KubeVip;
import dev.mainstay.e2e.peers.MetalLb;
import dev.mainstay.e2e.services.ServiceProbe;
import dev.mainstay.e2e.services.WebService;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * A load balancer of another project, installed from its own manifests.
 *
 * @param workloads its DaemonSets and Deployments in the namespace
 * @param health URL on a node that answers when its pod there runs
 * @param annotation by which a Service asks for an address
 * @param configuration manifests that need the others first; may be empty
 */
record Peer(
    KubeadmCluster cluster,
    String image,
    String manifests,
    String namespace,
    List<String> workloads,
    String health,
    String annotation,
    String address,
    String configuration)
    implements Balancer {
  private static final Duration LIMIT = Duration.ofMinutes(3);

  /** With a Lease for each Service, which kube-vip needs for the policy Local. */
  static Peer kubeVip(KubeadmCluster cluster) {
    String daemonSet =
        output(
            KubeVip.IMAGE,
            "manifest",
            "daemonset",
            "--inCluster",
            "--interface=eth0",
            "--arp",
            "--services",
            "--servicesElection");
    return new Peer(
        cluster,
        KubeVip.IMAGE,
        output(KubeVip.IMAGE, "manifest", "rbac")
            + "\n---\n"
            + daemonSet.replaceAll("image: \\S+", "image: " + KubeVip.IMAGE),
        "kube-system",
        List.of("daemonset/kube-vip-ds"),
        "http://127.0.0.1:2112/metrics",
        "kube-vip.io/loadbalancerIPs",
        cluster.subnet().address(200),
        "");
  }

  /** On layer 2. */
  static Peer metalLb(KubeadmCluster cluster) {
    String address = cluster.subnet().address(201);
    return new Peer(
        cluster,
        MetalLb.IMAGE,
        MetalLb.manifests(),
        "metallb-system",
        List.of("deployment/controller", "daemonset/speaker"),
        "http://127.0.0.1:17472/readyz",
        "metallb.io/loadBalancerIPs",
        address,
        """
      apiVersion: metallb.io/v1beta1
      kind: IPAddressPool
      metadata: {name: bench, namespace: metallb-system}
      spec: {addresses: [%s/32]}
      ---
      apiVersion: metallb.io/v1beta1
      kind: L2Advertisement
      metadata: {name: bench, namespace: metallb-system}
      """
            .formatted(address));
  }

  private static String output(String image, String... arguments) {
    var _ = Images.id(image); // says so if the image is missing
    return Images.run(image, LIMIT, List.of(), arguments)
        .orThrow("reading manifests from " + image);
  }

  @Override
  public void install() {
    cluster.loadImages(List.of(image));
    cluster.apply(manifests);
    workloads.forEach(workload -> kubectl("rollout", "status", workload));
    if (!configuration.isEmpty()) {
      cluster.apply(configuration);
    }
  }

  @Override
  public WebService served(WebService service) {
    return service.withClass(null).annotated(annotation, address);
  }

  @Override
  public void awaitStandby(List<LabNode> workers, ServiceProbe client) {
    var _ = client.awaitAnswer();
    workers.forEach(this::awaitHealthy);
  }

  private void awaitHealthy(LabNode node) {
    Waiting.until(
        health + " answers on " + node.name(),
        LIMIT,
        Duration.ofSeconds(1),
        () -> cluster.exec(node, "curl", "-sf", "-m", "2", health).exitCode() == 0);
  }

  @Override
  public void remove() {
    workloads.forEach(
        workload -> kubectl("delete", workload, "--ignore-not-found", "--cascade=foreground"));
  }

  private void kubectl(String... arguments) {
    String[] command =
        Stream.concat(Stream.of("kubectl", "-n", namespace), Stream.of(arguments))
            .toArray(String[]::new);
    cluster.exec(cluster.liveControlPlaneNode(), LIMIT, command).orThrow(String.join(" ", command));
  }
}
