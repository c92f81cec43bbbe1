package dev.mainstay.e2e.support;

import static dev.mainstay.e2e.support.SharedCluster.LONG;

import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;

/** Changes the manifests of kubeadm's static pods. */
public final class StaticPods {
  /** The new file is written beside the folder, because the kubelet reads every file in it. */
  private static final String ADD_FLAGS =
      """
      cd /etc/kubernetes
      cp "manifests/$1.yaml" .
      for flag in "${@:2}"; do sed -i "s|^\\( *\\)- $1\\$|&\\n\\1- $flag|" "$1.yaml"; done
      mv "$1.yaml" manifests/
      """;

  private StaticPods() {}

  /** Restarts the program with more flags, and waits until the node's API server is ready. */
  public static void addFlags(
      KubeadmCluster cluster, LabNode node, String program, String... flags) {
    writeFlags(cluster, node, program, flags);
    Waiting.until(
        program + " runs with " + flags[0] + " on " + node.name(),
        LONG,
        Duration.ofSeconds(1),
        () ->
            !cluster.faults().processes(node, "^" + program + " .*" + flags[0]).isEmpty()
                && isReady(cluster, node));
  }

  /** Only changes the manifest, so it also takes flags with which the program cannot start. */
  public static void writeFlags(
      KubeadmCluster cluster, LabNode node, String program, String... flags) {
    String script = "set -- " + program + " " + String.join(" ", flags) + "\n" + ADD_FLAGS;
    cluster.exec(node, "bash", "-ec", script).orThrow(program + " on " + node.name());
  }

  /** Does not wait for the restart. */
  public static void removeFlag(KubeadmCluster cluster, LabNode node, String program, String flag) {
    String script =
        "cd /etc/kubernetes; grep -vFe $1 manifests/$0.yaml >$0.yaml; mv $0.yaml manifests/";
    cluster
        .exec(node, "bash", "-ec", script, program, flag)
        .orThrow(program + " on " + node.name());
  }

  public static void awaitReady(KubeadmCluster cluster, LabNode node) {
    Waiting.until(
        "the API server of " + node.name() + " is ready",
        LONG,
        Duration.ofSeconds(1),
        () -> isReady(cluster, node));
  }

  public static boolean isReady(KubeadmCluster cluster, LabNode node) {
    return cluster
            .exec(node, "curl", "-skf", "-m", "3", cluster.apiServer(node) + "/readyz")
            .exitCode()
        == 0;
  }
}
