package dev.mainstay.operator.etcd.backup.io;

import dev.mainstay.operator.etcd.backup.EtcdPod;
import dev.mainstay.operator.kube.Creation;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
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
}
