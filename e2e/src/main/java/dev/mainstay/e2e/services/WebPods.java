package dev.mainstay.e2e.services;

import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.lab.Family;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Pods on the pod network that answer each HTTP request and each UDP datagram with the name of
 * their node. The server is a Perl script, because every node has an image with Perl.
 *
 * @param app value of the pods' label {@code app}
 */
public record WebPods(KubeadmCluster cluster, String namespace, String app) {
  /** For both TCP and UDP. */
  public static final int PORT = 8080;

  // It never waits for one client, whose connection may have ended with the address's holder. As
  // process 1 it ignores SIGTERM, so it answers while kube-proxy removes its rules.
  private static final String SERVER =
      """
      use IO::Socket::IP; use IO::Select;
      $SIG{PIPE} = "IGNORE";
      my $node = $ENV{NODE};
      my @any = (LocalHost => $ENV{ANY}, LocalPort => $ENV{PORT}, V6Only => 0);
      my $tcp = IO::Socket::IP->new(@any, Listen => 1024, ReuseAddr => 1, Blocking => 0) or die $!;
      my $udp = IO::Socket::IP->new(@any, Proto => "udp") or die $!;
      my $all = IO::Select->new($tcp, $udp);
      while (1) {
        for my $socket ($all->can_read) {
          if ($socket == $tcp) {
            my $client = $tcp->accept;
            $all->add($client) if $client;
          } elsif ($socket == $udp) {
            my $peer = recv $udp, my $datagram, 512, 0;
            send $udp, $node, 0, $peer if $peer;
          } else {
            syswrite $socket, "HTTP/1.1 200 OK\\r\\nConnection: close\\r\\nContent-Length: " . length($node) . "\\r\\n\\r\\n" . $node
              if sysread $socket, my $request, 4096;
            $all->remove($socket);
            close $socket;
          }
        }
      }
      """;

  /** The pods "web" of the namespace "default". */
  public WebPods(KubeadmCluster cluster) {
    this(cluster, "default", "web");
  }

  /** Adds a pod on each of these nodes that has none, and waits until they are ready. */
  public void startOn(List<LabNode> nodes) {
    // A new namespace refuses pods until it has this account.
    Waiting.until(
        "namespace " + namespace + " has its ServiceAccount",
        Pools.LIMIT,
        Pools.PAUSE,
        () ->
            cluster.read("/api/v1/namespaces/" + namespace + "/serviceaccounts/default").exitCode()
                == 0);
    cluster.apply(nodes.stream().map(this::manifest).collect(Collectors.joining()));
    nodes.forEach(this::awaitReady);
  }

  /** Waits until the pod on this node is ready. */
  public void awaitReady(LabNode node) {
    var _ =
        Waiting.untilSeen(
            "pod " + name(node) + " is ready",
            Pools.LIMIT,
            Pools.PAUSE,
            () ->
                cluster
                    .read("/api/v1/namespaces/" + namespace + "/pods/" + name(node))
                    .json("get pod")
                    .path("status"),
            status -> Conditions.find(status, "Ready").path("status").asText().equals("True"));
  }

  /** Deletes the pod on this node, and waits until it has ended. */
  public void stopOn(LabNode node) {
    cluster.kubectl("delete", "pod", name(node), "-n", namespace).orThrow("delete pod");
  }

  /** Deletes all these pods. Does not wait. */
  public void delete() {
    cluster
        .kubectl("delete", "pods", "-n", namespace, "-l", "app=" + app, "--wait=false")
        .orThrow("delete pods");
  }

  private String manifest(LabNode node) {
    // Without a request for CPU, a pod gets almost none on a busy machine.
    return """
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: %1$s-%2$s, namespace: %3$s, labels: {app: %1$s}}
      spec:
        nodeName: %2$s
        tolerations: [{operator: Exists}]
        terminationGracePeriodSeconds: 3
        automountServiceAccountToken: false
        enableServiceLinks: false
        containers:
          - name: web
            image: lab.invalid/pause:lab
            imagePullPolicy: Never
            env: [{name: NODE, value: %2$s}, {name: PORT, value: "%4$d"}, {name: ANY, value: "%6$s"}]
            resources: {requests: {cpu: 100m}}
            startupProbe: {tcpSocket: {port: %4$d}, periodSeconds: 1, failureThreshold: 120}
            command: [perl, -e]
            args:
              - |
      %5$s"""
        .formatted(
            app,
            node.name(),
            namespace,
            PORT,
            SERVER.indent(10),
            cluster.families().has(Family.IPV6) ? "::" : "0.0.0.0");
  }

  private String name(LabNode node) {
    return app + "-" + node.name();
  }
}
