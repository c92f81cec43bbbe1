package dev.mainstay.operator.kube;

import io.fabric8.kubernetes.api.model.Pod;

/**
 * Every kubelet may create mirror pods, in any namespace and with any labels. So Mainstay's labels
 * on such a pod prove nothing.
 */
public final class MirrorPods {
  /** NodeRestriction demands it of a kubelet, and nobody can remove it. */
  private static final String ANNOTATION = "kubernetes.io/config.mirror";

  private MirrorPods() {}

  public static boolean isMirror(Pod pod) {
    return Labels.annotation(pod, ANNOTATION) != null;
  }
}
