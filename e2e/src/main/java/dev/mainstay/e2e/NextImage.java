package dev.mainstay.e2e;

import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;

/** A second name for Mainstay's image. Changing to it replaces all pods of the data plane. */
public final class NextImage {
  public static final String NAME = "mainstay.invalid/mainstay:e2e-next";

  private NextImage() {}

  /** Adds the second name to the image on every node. */
  public static void tag(Mainstay mainstay) {
    tag(mainstay.cluster(), Mainstay.IMAGE, NAME);
  }

  /** Adds another name to an image that the lab has built, on every node. */
  public static void tag(KubeadmCluster cluster, String image, String name) {
    String full = image.startsWith("mainstay/") ? "docker.io/" + image : image;
    for (LabNode node : cluster.nodes()) {
      cluster
          .exec(node, "ctr", "-n", "k8s.io", "images", "tag", "--force", full, name)
          .orThrow("tagging the image on " + node.name());
    }
  }

  /** Returns the fields of the spec that set this image for all containers of the data plane. */
  public static String spec(String image) {
    return "{\"haproxyKeepalived\":{\"images\":{\"haproxy\":\"%1$s\",\"keepalived\":\"%1$s\"}}}"
        .formatted(image);
  }
}
