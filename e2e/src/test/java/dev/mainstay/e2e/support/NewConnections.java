package dev.mainstay.e2e.support;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.Family;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds out where the virtual IP sends new connections. */
public final class NewConnections {
  /** Each API server's certificate has the name of its node. */
  private static final String ASK =
      """
      for i in $(seq 12); do
        (sleep 1 | openssl s_client -connect "$0" 2>/dev/null | openssl x509 -noout -ext subjectAltName | grep -o 'cp-[0-9]*') &
      done
      wait
      """;

  private NewConnections() {}

  /** Returns the nodes whose API servers have got any of twelve connections at the same time. */
  public static Set<String> servers(Mainstay mainstay) {
    KubeadmCluster cluster = mainstay.cluster();
    return Set.copyOf(
        cluster
            .exec(
                cluster.nodes().getFirst(),
                "bash",
                "-c",
                ASK,
                Family.hostPort(mainstay.virtualIp(), Mainstay.PORT))
            .orThrow("connecting to the virtual IP")
            .lines()
            .toList());
  }

  public static void awaitOnly(Mainstay mainstay, List<LabNode> nodes) {
    Set<String> wanted = nodes.stream().map(LabNode::name).collect(Collectors.toSet());
    var _ =
        Waiting.untilSeen(
            "new connections go to " + wanted,
            SharedCluster.LONG,
            Duration.ofSeconds(1),
            () -> servers(mainstay),
            wanted::equals);
  }
}
