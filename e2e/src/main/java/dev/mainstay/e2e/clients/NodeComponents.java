package dev.mainstay.e2e.clients;

import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Measures how soon the kubelet and kube-proxy of a worker act on a new object. */
public final class NodeComponents implements AutoCloseable {
  private static final String FOLDER = "/run/lab-started";
  private static final int TIMED_OUT = 124;

  private final KubeadmCluster cluster;
  private final LabNode worker;
  private final Api source;
  private final List<String> pods = new CopyOnWriteArrayList<>();
  private final List<String> services = new CopyOnWriteArrayList<>();

  /** The objects are created directly at the API server of {@code survivor}. */
  public NodeComponents(KubeadmCluster cluster, LabNode worker, LabNode survivor) {
    this.cluster = cluster;
    this.worker = worker;
    this.source = Api.direct(cluster, survivor);
  }

  /**
   * Restarts the worker's kubelet and kube-proxy with the virtual IP as their server. Without this,
   * a lab worker uses the first control-plane node.
   */
  public static void useVirtualIp(
      KubeadmCluster cluster, LabNode worker, String virtualIp, int port) {
    String replace = "'s|server: https://.*|server: https://%s:%d|'".formatted(virtualIp, port);
    cluster
        .exec(
            worker,
            "sh",
            "-ec",
            "sed -i %s /etc/kubernetes/kubelet.conf; pkill -x kubelet".formatted(replace))
        .orThrow("restarting the kubelet of " + worker.name());
    String script =
        """
        kubectl -n kube-system get configmap kube-proxy -o yaml | sed %s | kubectl replace -f -
        kubectl -n kube-system delete pod -l k8s-app=kube-proxy --field-selector spec.nodeName=%s
        kubectl -n kube-system rollout status daemonset kube-proxy
        """
            .formatted(replace, worker.name());
    cluster
        .exec(cluster.liveControlPlaneNode(), Duration.ofMinutes(3), "bash", "-ec", script)
        .orThrow("restarting kube-proxy on " + worker.name());
  }

  /** Creates a pod and returns the time until its program runs. */
  public Gap untilPodStarts(Duration limit) {
    Instant began = Instant.now();
    String name = "pod-" + began.toEpochMilli();
    pods.add(name);
    // The pod needs no network and no token, so the kubelet only has to learn of it.
    source.create(
        "pods",
        """
      {"metadata": {"name": "%1$s"},
       "spec": {
         "nodeName": "%2$s", "hostNetwork": true, "automountServiceAccountToken": false,
         "terminationGracePeriodSeconds": 0,
         "volumes": [{"name": "started", "hostPath": {"path": "%3$s", "type": "DirectoryOrCreate"}}],
         "containers": [{
           "name": "main", "image": "lab.invalid/pause:lab", "imagePullPolicy": "Never",
           "command": ["sh", "-c", "touch /started/%1$s; exec /pause"],
           "volumeMounts": [{"name": "started", "mountPath": "/started"}]}]}}
      """
            .formatted(name, worker.name(), FOLDER));
    return await("[ -e %s/%s ]".formatted(FOLDER, name), began, limit);
  }

  /** Creates a Service and returns the time until the worker has a rule for it. */
  public Gap untilServiceHasRule(Duration limit) {
    Instant began = Instant.now();
    String name = "service-" + began.toEpochMilli();
    services.add(name);
    source.create(
        "services",
        "{\"metadata\": {\"name\": \"%s\"}, \"spec\": {\"ports\": [{\"port\": 80}]}}"
            .formatted(name));
    // In both modes, kube-proxy rejects a Service without endpoints by a rule with its name.
    String rules = "iptables -S KUBE-SERVICES; nft list map ip kube-proxy no-endpoint-services";
    return await("{ %s; } 2>&1 | grep -q %s".formatted(rules, name), began, limit);
  }

  /** Polls on the node, because each command through Docker costs much more CPU time. */
  private Gap await(String condition, Instant began, Duration limit) {
    ExecResult result =
        cluster.exec(
            worker, limit, "sh", "-c", "until " + condition + "; do sleep 0.1; done; date +%s%3N");
    return result.exitCode() == TIMED_OUT
        ? new Gap(limit.toMillis(), false)
        : new Gap(Long.parseLong(result.orThrow(condition)) - began.toEpochMilli(), true);
  }

  @Override
  public void close() {
    pods.forEach(name -> source.delete("pods", name));
    services.forEach(name -> source.delete("services", name));
    source.close();
  }
}
