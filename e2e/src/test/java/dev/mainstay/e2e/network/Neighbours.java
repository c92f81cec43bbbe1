package dev.mainstay.e2e.network;

import static dev.mainstay.e2e.support.SharedCluster.LONG;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.Guide;
import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.NewCluster;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Parallel;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.services.WebPods;
import dev.mainstay.e2e.upstream.PodNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * A cluster with the programs that real ones have: Flannel, CoreDNS, firewalld, and kube-proxy in
 * nftables mode with Debian 12's nft. {@code e2e/lab/setup.sh neighbours} builds its images.
 */
record Neighbours(KubeadmCluster cluster) {
  private static final String FLANNEL = "e2e/src/test/resources/flannel.yaml";
  private static final String KUBECTL = "kubectl -n kube-system ";

  private static final String OLD_NFT =
      """
      spec:
        template:
          spec:
            containers:
              - name: kube-proxy
                volumeMounts:
                  - {name: old-nft, mountPath: /opt/old-nft}
                  - {name: old-nft, mountPath: /usr/sbin/nft, subPath: nft}
            volumes: [{name: old-nft, hostPath: {path: /opt/old-nft}}]
      """;

  /** Follows the docs up to the installation of Mainstay. */
  static Neighbours start(String name) throws IOException {
    NewCluster made =
        NewCluster.of(
            KubeadmCluster.named(name)
                .workers(1)
                .nodeImage("mainstay/lab-neighbours:dev")
                .images(List.of(Mainstay.IMAGE, "mainstay/lab-flannel:dev", PodNetwork.DNS_IMAGE)));
    KubeadmCluster cluster = made.cluster();
    var neighbours = new Neighbours(cluster);
    var ports = new Guide(cluster);
    Parallel.each(cluster.nodes(), n -> ports.run(ports.block("Open the ports with firewalld"), n));
    made.create();
    // Without --node-ip, the kubelet would now report the virtual IP.
    neighbours.run(cluster.nodes().getFirst(), "lab-network --new-lease");
    neighbours.kubectl("patch daemonset kube-proxy -p '" + OLD_NFT + "'");
    cluster.apply(Files.readString(Checkout.root().resolve(FLANNEL)));
    made.join();
    neighbours.kubectl("rollout status daemonset/kube-proxy");
    PodNetwork.startDns(cluster);
    // The only replica must survive the loss of a control-plane node.
    neighbours.kubectl(
        "patch deployment coredns -p 'spec: {template: {spec: {nodeName: worker-1}}}'");
    neighbours.kubectl("rollout status deployment/coredns");
    return neighbours;
  }

  /** Runs a shell command on a node, and returns its output. */
  String run(LabNode node, String command) {
    return cluster.exec(node, LONG, "sh", "-ec", command).orThrow(command + " on " + node.name());
  }

  /** Runs kubectl in the namespace kube-system. */
  String kubectl(String arguments) {
    return run(cluster.liveControlPlaneNode(), KUBECTL + arguments);
  }

  /** Replaces the pod with this label on a node, and waits until the new one is ready. */
  void restart(String label, LabNode node) {
    String pods = "pods -l %s --field-selector spec.nodeName=%s".formatted(label, node.name());
    kubectl("delete " + pods);
    await(label + " is ready", node, KUBECTL + "get " + pods, table -> table.contains("1/1"));
  }

  /** Returns the addresses that the kubelet and Flannel have published for a node. */
  List<String> publishedAddresses(LabNode node) {
    JsonNode object = cluster.read("/api/v1/nodes/" + node.name()).json("get node");
    return List.of(
        object.at("/status/addresses/0/address").asText(),
        object.at("/metadata/annotations/flannel.alpha.coreos.com~1public-ip").asText());
  }

  /** Waits until the pod "web" of one node gets an answer from that of another node. */
  void awaitPodReaches(LabNode from, LabNode to) {
    String address =
        cluster
            .read("/api/v1/namespaces/default/pods/web-" + to.name())
            .json("get pod")
            .at("/status/podIP")
            .asText();
    String ask =
        "bash -c 'exec 3<>/dev/tcp/%s/%d; echo >&3; cat <&3'".formatted(address, WebPods.PORT);
    await("a pod reaches " + to.name(), from, inPod(ask), answer -> answer.endsWith(to.name()));
  }

  /** Waits until the pod "web" of a node can resolve the name of a Service. */
  void awaitDnsAnswers(LabNode node) {
    String ask = "getent hosts kubernetes.default.svc.cluster.local.";
    await("DNS answers", node, inPod(ask), answer -> answer.startsWith("10.96.0.1 "));
  }

  private static String inPod(String command) {
    return "crictl exec $(crictl ps -q --label io.kubernetes.pod.name=web-$(hostname)) timeout 10 "
        + command;
  }

  private void await(String what, LabNode node, String command, Predicate<String> wanted) {
    var _ =
        Waiting.untilSeen(
            "on " + node.name() + ", " + what,
            LONG,
            Duration.ofSeconds(1),
            () -> run(node, command),
            wanted);
  }
}
