package dev.mainstay.operator.etcd.backup.io;

import dev.mainstay.operator.kube.Creation;
import dev.mainstay.operator.kube.MirrorPods;
import io.fabric8.kubernetes.api.model.Container;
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
  public Optional<String> etcdImage(String node) {
    return Optional.ofNullable(
            client.pods().inNamespace("kube-system").withName("etcd-" + node).get())
        .flatMap(pod -> imageOfStaticPod(pod, node));
  }

  public static Optional<String> imageOfStaticPod(Pod pod, String node) {
    boolean mirror =
        MirrorPods.isMirror(pod)
            && node.equals(pod.getSpec().getNodeName())
            && pod.getMetadata().getOwnerReferences().stream()
                .anyMatch(o -> o.getKind().equals("Node") && o.getName().equals(node));
    return pod.getSpec().getContainers().stream()
        .filter(c -> mirror && c.getName().equals("etcd"))
        .map(Container::getImage)
        .findFirst();
  }
}
