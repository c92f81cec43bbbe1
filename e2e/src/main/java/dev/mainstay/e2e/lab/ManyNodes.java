package dev.mainstay.e2e.lab;

import io.fabric8.kubernetes.api.model.ContainerImage;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/**
 * Node objects without machines, as large as those of a busy cluster. They do not have the label
 * {@code kubernetes.io/os}, because kube-proxy's DaemonSet would create a pod for each of them.
 */
public final class ManyNodes {
  /** A kubelet reports at most this many images. */
  private static final int IMAGES = 50;

  private static final int AT_ONCE = 16;

  private ManyNodes() {}

  /**
   * Creates the Nodes. Only the end of the cluster removes them, because that takes minutes.
   *
   * @param prefix the first two bytes of their addresses, whose third byte is 100 or more
   */
  public static void create(KubeadmCluster cluster, int count, String prefix) {
    try (KubernetesClient client =
            new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(cluster.kubeconfig()))
                .build();
        var threads = Executors.newFixedThreadPool(AT_ONCE)) {
      List<? extends Future<?>> made =
          IntStream.range(0, count)
              .mapToObj(i -> threads.submit(() -> client.resource(node(i, prefix)).create()))
              .toList();
      for (Future<?> one : made) {
        one.get();
      }
    } catch (Exception e) {
      throw new LabException("cannot create " + count + " Nodes", e);
    }
  }

  private static Node node(int i, String prefix) {
    String name = "ip-10-%d-%d.example.internal".formatted(i / 250, i % 250);
    String address = "%s.%d.%d".formatted(prefix, 100 + i / 250, i % 250);
    Map<String, Quantity> resources =
        Map.of("cpu", new Quantity("64"), "memory", new Quantity("256Gi"));
    return new NodeBuilder()
        .withNewMetadata()
        .withName(name)
        .addToLabels("kubernetes.io/hostname", name)
        .addToLabels("node.kubernetes.io/instance-type", "large")
        .addToLabels("topology.kubernetes.io/region", "lab")
        .addToLabels("topology.kubernetes.io/zone", "lab-" + i % 3)
        .addToAnnotations("volumes.kubernetes.io/controller-managed-attach-detach", "true")
        .endMetadata()
        .withNewStatus()
        .addNewAddress(address, "InternalIP")
        .addNewAddress(name, "Hostname")
        .withCapacity(resources)
        .withAllocatable(resources)
        .withImages(IntStream.range(0, IMAGES).mapToObj(image -> image(i, image)).toList())
        .endStatus()
        .build();
  }

  private static ContainerImage image(int node, int image) {
    String name = "registry.example.com/platform/team-%d/application-%d".formatted(node, image);
    String digest = "%064x".formatted(node * 1000L + image);
    return new ContainerImage(List.of(name + "@sha256:" + digest, name + ":v1.2.3"), 123_456_789L);
  }
}
