package dev.mainstay.operator.etcd.backup.io;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.operator.etcd.backup.EtcdPod;
import dev.mainstay.operator.etcd.backup.StoreSecret;
import dev.mainstay.operator.kube.Creation;
import dev.mainstay.operator.protocol.backup.StoreVersion;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Optional;

/** {@link BackupPods} in the operator's namespace. */
public record KubeBackupPods(KubernetesClient client, String namespace) implements BackupPods {

  @Override
  public Optional<Pod> get(String name) {
    return Optional.ofNullable(client.pods().inNamespace(namespace).withName(name).get());
  }

  @Override
  public Optional<String> create(Pod pod) {
    return Creation.attempt(client.pods().inNamespace(namespace).resource(pod));
  }

  @Override
  public void delete(Pod pod) {
    client.pods().inNamespace(namespace).resource(pod).withGracePeriod(0).delete();
  }

  /** Not from the Node's list of images: everybody who may run a pod can put a name there. */
  @Override
  public Optional<EtcdPod> etcdPod(String node) {
    return Optional.ofNullable(
            client.pods().inNamespace("kube-system").withName("etcd-" + node).get())
        .flatMap(pod -> EtcdPod.of(pod, node));
  }

  /** As text, because the client's own types drop the managed fields. */
  @Override
  public Optional<StoreVersion> store(String secret) {
    try {
      return Optional.ofNullable(
              client.raw("/api/v1/namespaces/" + namespace + "/secrets/" + secret))
          .map(text -> client.getKubernetesSerialization().unmarshal(text, JsonNode.class))
          .map(StoreSecret::version);
    } catch (KubernetesClientException e) {
      // Backups go on where the user manages RBAC. BackupCurrent names the missing permission.
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
        return Optional.empty();
      }
      throw e;
    }
  }
}
