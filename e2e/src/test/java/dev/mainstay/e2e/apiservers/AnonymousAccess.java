package dev.mainstay.e2e.apiservers;

import static dev.mainstay.e2e.support.SharedCluster.LONG;

import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** Switches anonymous access to kubeadm's API servers off and on. */
public final class AnonymousAccess {
  /**
   * The kubelet's probes are anonymous, so they only connect now. The files are written beside the
   * folder, because the kubelet reads every file in it.
   */
  private static final String OFF =
      """
      cd /etc/kubernetes
      cp manifests/kube-apiserver.yaml anonymous.yaml
      sed -E 's/^( *)- kube-apiserver$/&\\n\\1- --anonymous-auth=false/; s/httpGet:/tcpSocket:/
        /path: .(livez|readyz)$|scheme: HTTPS$/d' anonymous.yaml >next.yaml
      mv next.yaml manifests/kube-apiserver.yaml
      """;

  private static final String ON =
      "mv /etc/kubernetes/anonymous.yaml /etc/kubernetes/manifests/kube-apiserver.yaml";

  /** Prints the answer to an anonymous request, if the server is ready. */
  private static final String ASK =
      """
      kubectl --server "$1" --request-timeout 3s get --raw /readyz >/dev/null
      curl -sk -m 3 -o /dev/null -w '%{http_code}' "$1/readyz"
      """;

  private static final Pattern CHECK_CODE =
      Pattern.compile("haproxy_server_check_code\\{proxy=\"apiservers\",[^}]*} (\\d+)");

  private AnonymousAccess() {}

  /** Restarts these API servers at the same time, and waits until they are ready. */
  public static void allow(KubeadmCluster cluster, List<LabNode> nodes, boolean allowed) {
    for (LabNode node : nodes) {
      cluster.exec(node, "bash", "-ec", allowed ? ON : OFF).orThrow("edit on " + node.name());
    }
    String code = allowed ? "200" : "401";
    for (LabNode node : nodes) {
      var _ =
          Waiting.untilSeen(
              "the API server of " + node.name() + " is ready and answers " + code,
              LONG,
              Duration.ofSeconds(2),
              () -> cluster.exec(node, "bash", "-ec", ASK, "-", cluster.apiServer(node)),
              answer -> answer.stdout().strip().equals(code));
    }
  }

  /** Waits until the three API servers give this answer to both load balancers of the node. */
  static void awaitCheckCodes(KubeadmCluster cluster, LabNode node, String code) {
    for (int port : List.of(9441, 9442)) {
      String url = "http://127.0.0.1:%d/metrics?scope=server".formatted(port);
      var _ =
          Waiting.untilSeen(
              "every check of %s on %s gets %s".formatted(url, node.name(), code),
              LONG,
              Duration.ofSeconds(1),
              () ->
                  CHECK_CODE
                      .matcher(cluster.exec(node, "curl", "-s", "-m", "3", url).stdout())
                      .results()
                      .map(check -> check.group(1))
                      .toList(),
              List.of(code, code, code)::equals);
    }
  }
}
