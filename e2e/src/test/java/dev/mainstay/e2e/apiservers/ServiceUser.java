package dev.mainstay.e2e.apiservers;

import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.List;

/**
 * A pod that asks the API through the Service {@code default/kubernetes} four times a second, each
 * time on a new connection. The pod's image has no client, so the node's curl runs in its network.
 */
record ServiceUser(KubeadmCluster cluster, LabNode node) {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** Prints the rule with which kube-proxy refuses clients while the Service is empty. */
  private static final String FIND_REJECT =
      "iptables -w -S KUBE-SERVICES | grep 'default/kubernetes:https has no endpoints'";

  /**
   * A request is tried again at once, because an API server that stops refuses connections a moment
   * before kube-proxy has dropped it. The attempts could outlast a short time without addresses, so
   * kube-proxy's rule for that is logged as a failure, too.
   */
  private static final String ASK =
      """
      pid=$(crictl inspectp "$(crictl pods -q --name service-user --state ready)" | jq .info.pid)
      ask() {
        for _ in $(seq 20); do
          nsenter -n -t "$pid" curl -sf -m 5 --cacert /etc/kubernetes/pki/ca.crt \\
            https://10.96.0.1/version >/dev/null && return
        done
        return 1
      }
      while sleep 0.25; do
        eval "$1" || true
        if ask; then echo answered; else echo "failed at $(date +%T.%N)"; fi
      done >/tmp/service-user.log 2>&1 </dev/null &
      """;

  /** Returns when a request was answered. The pod asks until the cluster is removed. */
  static ServiceUser start(KubeadmCluster cluster, LabNode node) {
    String image =
        cluster
            .kubectl(
                "-n", "kube-system", "get", "daemonset", "kube-proxy", "-o", "jsonpath={..image}")
            .orThrow("reading an image that every node has");
    cluster.apply(
        """
      apiVersion: v1
      kind: Pod
      metadata: {name: service-user, namespace: default}
      spec:
        nodeName: %s
        containers: [{name: pause, image: "%s", imagePullPolicy: Never, command: [/pause]}]
      """
            .formatted(node.name(), image.strip()));
    cluster
        .kubectl("wait", "--for=condition=Ready", "--timeout=50s", "pod/service-user")
        .orThrow("start of pod service-user");
    cluster
        .exec(node, "bash", "-ec", ASK, "-", FIND_REJECT)
        .orThrow("starting the requests of the pod");
    var user = new ServiceUser(cluster, node);
    Waiting.until(
        "the pod is answered", LIMIT, Duration.ofSeconds(1), () -> user.log().contains("answered"));
    return user;
  }

  /** Whether kube-proxy on this node knows no address of the Service. */
  static boolean isRefused(KubeadmCluster cluster, LabNode node) {
    return cluster.exec(node, "bash", "-c", FIND_REJECT).exitCode() == 0;
  }

  /** Waits for some more requests, and returns all that have failed since the first answer. */
  List<String> failures() {
    int before = log().size();
    Waiting.until(
        "the pod goes on asking", LIMIT, Duration.ofSeconds(1), () -> log().size() > before + 12);
    List<String> log = log();
    System.out.println("the pod made " + log.size() + " requests");
    return log.stream()
        .dropWhile(line -> !line.equals("answered"))
        .filter(line -> !line.equals("answered"))
        .toList();
  }

  private List<String> log() {
    return cluster.exec(node, "cat", "/tmp/service-user.log").stdout().lines().toList();
  }
}
