package dev.mainstay.operator.endpoint.kubevip;

import dev.mainstay.operator.vrrp.dataplane.Operand;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.Map;

/**
 * Lets kube-vip reach the API at 127.0.0.1, for which Go never uses a proxy. NO_PROXY would not be
 * enough, because a policy engine may replace it. The API servers' certificate lacks that address,
 * and only a kubeconfig can give another name to check.
 *
 * <p>The file is an annotation of the pod, so it changes with the pod and needs no other object.
 */
final class Kubeconfig {
  private static final String VOLUME = "kubeconfig";
  private static final String ANNOTATION = "mainstay.dev/kubeconfig";

  private static final String TEXT =
      """
      apiVersion: v1
      kind: Config
      clusters:
      - name: local
        cluster:
          server: https://127.0.0.1
          tls-server-name: kubernetes.default.svc
          certificate-authority: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt
      users:
      - name: pod
        user: {tokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token}
      contexts:
      - name: local
        context: {cluster: local, user: pod}
      current-context: local
      """;

  private Kubeconfig() {}

  static Map<String, String> annotations() {
    return Map.of(ANNOTATION, TEXT);
  }

  /** kube-vip replaces the server of the file, by default with the name "kubernetes". */
  static EnvVar server(int port) {
    return Operand.env("kubernetes_addr", "https://127.0.0.1:" + port);
  }

  /**
   * kube-vip v1.2.1 looks for /etc/kubernetes/admin.conf, and ignores the flag for another path.
   */
  static VolumeMount mount() {
    return Operand.readOnly(VOLUME, "/etc/kubernetes");
  }

  static Volume volume() {
    return new VolumeBuilder()
        .withName(VOLUME)
        .withNewDownwardAPI()
        .withDefaultMode(Operand.READABLE)
        .addNewItem()
        .withPath("admin.conf")
        .withNewFieldRef("v1", "metadata.annotations['" + ANNOTATION + "']")
        .endItem()
        .endDownwardAPI()
        .build();
  }
}
