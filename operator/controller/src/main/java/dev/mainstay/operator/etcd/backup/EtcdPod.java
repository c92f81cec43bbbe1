package dev.mainstay.operator.etcd.backup;

import dev.mainstay.operator.kube.MirrorPods;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a backup pod needs to know of etcd's static pod on its node.
 *
 * @param data null if the manifest does not show where on the node the data is
 */
public record EtcdPod(String image, @Nullable Data data) {
  /** The path returns in a termination message, which has little room. */
  private static final int LONGEST_PATH = 200;

  /**
   * Paths on the node.
   *
   * @param volume what etcd's container mounts, so it exists while etcd runs
   * @param directory etcd's data directory: the volume, or a directory in it
   */
  public record Data(String volume, String directory) {}

  /** Empty unless it is the mirror of a static pod of this node. */
  public static Optional<EtcdPod> of(Pod pod, String node) {
    boolean mirror =
        MirrorPods.isMirror(pod)
            && node.equals(pod.getSpec().getNodeName())
            && pod.getMetadata().getOwnerReferences().stream()
                .anyMatch(o -> o.getKind().equals("Node") && o.getName().equals(node));
    return pod.getSpec().getContainers().stream()
        .filter(c -> mirror && c.getName().equals("etcd"))
        .map(c -> new EtcdPod(c.getImage(), data(pod, c).orElse(null)))
        .findFirst();
  }

  private static Optional<Data> data(Pod pod, Container etcd) {
    Path directory = path(dataDir(etcd));
    return etcd.getVolumeMounts().stream()
        .filter(mount -> directory.startsWith(path(mount.getMountPath())))
        .max(Comparator.comparingInt(mount -> path(mount.getMountPath()).getNameCount()))
        .filter(mount -> mount.getSubPathExpr() == null)
        .flatMap(mount -> onNode(pod, mount, path(mount.getMountPath()).relativize(directory)))
        .filter(data -> data.volume().startsWith("/") && data.directory().length() <= LONGEST_PATH);
  }

  private static Optional<Data> onNode(Pod pod, VolumeMount mount, Path rest) {
    return pod.getSpec().getVolumes().stream()
        .filter(v -> v.getName().equals(mount.getName()) && v.getHostPath() != null)
        .map(v -> path(v.getHostPath().getPath() + "/" + Objects.toString(mount.getSubPath(), "")))
        .map(volume -> new Data(volume.toString(), volume.resolve(rest).toString()))
        .findFirst();
  }

  /** As for etcd, the last flag counts. Empty without one. */
  private static String dataDir(Container etcd) {
    List<String> words =
        Stream.concat(etcd.getCommand().stream(), etcd.getArgs().stream()).toList();
    String value = "";
    for (int i = 0; i < words.size(); i++) {
      String[] flag = words.get(i).split("=", 2);
      if (flag[0].matches("--?data-dir") && (flag.length == 2 || i + 1 < words.size())) {
        value = flag.length == 2 ? flag[1] : words.get(i + 1);
      }
    }
    return value;
  }

  /** Path refuses characters that the locale cannot encode, so such a path counts as none. */
  private static Path path(String text) {
    return Path.of(text.matches("[ -~]*") ? text : "").normalize();
  }
}
