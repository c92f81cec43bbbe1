package dev.mainstay.e2e;

import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.List;

/** A fault that leaves all nodes alive. It lasts until it is closed. */
public interface Impairment extends AutoCloseable {
  @Override
  void close();

  /** Each node loses this share of the IP packets that it receives. */
  static Impairment packetLoss(KubeadmCluster cluster, int percent) {
    return drop(cluster, cluster.nodes(), "iifname eth0 numgen random mod 100 < " + percent);
  }

  /** These nodes receive nothing on the API's port. Their kernels end that after this time. */
  static Impairment silentPort(KubeadmCluster cluster, List<LabNode> nodes, Duration time) {
    Impairment rule = drop(cluster, nodes, "iifname eth0 tcp dport @ports");
    run(
        cluster,
        nodes,
        "nft 'add element inet lab_impair ports { %d timeout %dms }'"
            .formatted(Mainstay.PORT, time.toMillis()));
    return rule;
  }

  /** Delays each sync of each etcd member. */
  static Impairment slowDisks(KubeadmCluster cluster, Duration delay) {
    return slowDisks(cluster, cluster.controlPlaneNodes(), delay);
  }

  /** The same on these nodes. */
  static Impairment slowDisks(KubeadmCluster cluster, List<LabNode> nodes, Duration delay) {
    Impairment tracers =
        background(
            cluster,
            nodes,
            "strace -qqf -o /run/lab-syncs -e trace=fdatasync -e signal=none -p $(pgrep -x etcd)"
                + " -e inject=fdatasync:delay_enter=%dms".formatted(delay.toMillis()));
    for (LabNode node : nodes) {
      Waiting.until(
          "strace has delayed a sync on " + node.name(),
          Duration.ofSeconds(30),
          Duration.ofMillis(500),
          () -> cluster.exec(node, "grep", "-q", "DELAYED", "/run/lab-syncs").exitCode() == 0);
    }
    return tracers;
  }

  /** Runs three endless loops on each of these nodes. */
  static Impairment busy(KubeadmCluster cluster, List<LabNode> nodes) {
    return background(
        cluster, nodes, "sh -c 'for i in 1 2 3; do while :; do :; done & done; wait'");
  }

  /**
   * Each write in Mainstay's namespace waits 10 s for a webhook on this node, and then succeeds.
   */
  static Impairment slowWebhook(KubeadmCluster cluster, LabNode node) {
    Impairment silence = drop(cluster, List.of(node), "tcp dport 7443");
    cluster.apply(
        """
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingWebhookConfiguration
        metadata: {name: slow}
        webhooks:
        - name: slow.example.com
          admissionReviewVersions: [v1]
          sideEffects: None
          failurePolicy: Ignore
          timeoutSeconds: 10
          clientConfig: {url: "https://%s:7443/"}
          # The selector does not apply to resources without a namespace, so those are slow too.
          namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %s}}
          rules:
          - {apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*/*"], scope: Namespaced}
          - {apiGroups: [mainstay.dev], apiVersions: ["*"], operations: ["*"], resources: ["*/*"]}
        """
            .formatted(node.address(), Mainstay.NAMESPACE));
    return () -> {
      silence.close();
      cluster
          .kubectl("delete", "validatingwebhookconfiguration", "slow")
          .orThrow("deleting the webhook");
    };
  }

  private static Impairment drop(KubeadmCluster cluster, List<LabNode> nodes, String packets) {
    run(
        cluster,
        nodes,
        """
        nft 'add table inet lab_impair
          add set inet lab_impair ports { type inet_service; flags timeout; }
          add chain inet lab_impair in { type filter hook prerouting priority raw; }
          add rule inet lab_impair in %s drop'
        """
            .formatted(packets));
    return () -> run(cluster, nodes, "nft delete table inet lab_impair");
  }

  /** {@code timeout} passes the signal on to all processes of the command. */
  private static Impairment background(
      KubeadmCluster cluster, List<LabNode> nodes, String command) {
    run(
        cluster,
        nodes,
        "setsid timeout 600 %s >/dev/null 2>&1 </dev/null & echo $! >/run/lab-impair.pid"
            .formatted(command));
    return () -> run(cluster, nodes, "kill $(cat /run/lab-impair.pid)");
  }

  private static void run(KubeadmCluster cluster, List<LabNode> nodes, String script) {
    nodes.parallelStream()
        .forEach(
            node -> cluster.exec(node, "sh", "-ec", script).orThrow(script + " on " + node.name()));
  }
}
