package dev.mainstay.e2e.failover;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.OperatorReplicas;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.Scene;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What hosts outside a lab have: a firewall, processes that are killed, and too much work. */
@RequiresDocker
class OrdinaryHostE2E {
  private static final Duration PACE = Duration.ofMillis(250);
  private static final String AGENT = "AgentMain$";
  private static final String MAINSTAY = "^(keepalived|haproxy|/opt/java/)";

  @Test
  void clientsAreServedThroughAFirewallThatAllowsOnlyTheirPort() {
    // Given
    Mainstay mainstay = SharedCluster.settled();
    KubeadmCluster cluster = mainstay.cluster();
    List<String> nodes = cluster.nodes().stream().map(LabNode::address).toList();
    String rules =
        """
        add table inet lab_firewall
        add chain inet lab_firewall in { type filter hook input priority 10; }
        add rule inet lab_firewall in ct state invalid drop
        add rule inet lab_firewall in ip saddr { %s } accept
        add rule inet lab_firewall in iifname eth0 ct state new tcp dport != 6443 drop
        """
            .formatted(String.join(", ", nodes));
    try {
      // When
      cluster.nodes().forEach(node -> cluster.exec(node, "nft", rules).orThrow("a firewall"));
      try (Scene scene = Scene.underLoad()) {
        // Then
        scene.awaitServed("behind a firewall");
        assertThat(shell(scene, scene.holder(), "ss -H -t -n -a 'sport = :9440'"))
            .as("HAProxy has served the client")
            .contains(cluster.subnet().address(1) + ":");
        OutageReport seen = scene.whole("a firewall that allows 6443");
        assertThat(seen.failed()).as(seen.summary()).isZero();
      }
    } finally {
      cluster.nodes().forEach(node -> cluster.exec(node, "nft", "delete table inet lab_firewall"));
    }
  }

  @Test
  void addressGoesWhenAllProcessesOfTheHolderAreKilled() {
    try (Scene scene = Scene.begin()) {
      // Given
      LabNode holder = scene.holder();
      awaitLifetime(scene, true);
      leadFromAnotherNode(scene);
      scene.cluster().faults().killProcess(holder, "^kubelet", "STOP");
      try {
        // When: frozen first, or keepalived's child would hand over at the death of its parent
        scene.cluster().faults().killProcess(holder, MAINSTAY, "STOP");
        Instant killed = scene.cluster().faults().killProcess(holder, MAINSTAY, "KILL");

        // Then
        scene.awaitCondition("HolderUnique", "False", m -> m.contains(holder.name()));
        Waiting.until(
            holder.name() + " has lost the address",
            Duration.ofMinutes(1),
            PACE,
            () -> scene.mainstay().kernelHolders(List.of(holder)).isEmpty());
        System.out.println("address gone after " + Duration.between(killed, Instant.now()));
        scene.awaitOneHolder(scene.others());
        scene.awaitCondition("HolderUnique", "True", m -> true);
      } finally {
        scene.cluster().faults().killProcess(holder, "^kubelet", "CONT");
      }
      var _ = scene.whole("all processes of the holder killed", null);
    }
  }

  /**
   * Without the kubelet, nobody starts the agent again. The load runs in keepalived's container,
   * where it competes with the renewal of the address. A lab node has no slices of systemd, so
   * outside a pod it would also take the CPU that HAProxy has requested.
   */
  @Test
  @Tag("whole")
  void addressStaysForAMinuteOfOverloadWithoutAgent() {
    try (Scene scene = Scene.begin()) {
      // Given
      LabNode holder = scene.holder();
      awaitLifetime(scene, true);
      scene.cluster().faults().killProcess(holder, "^kubelet", "STOP");
      try {
        // When
        scene.cluster().faults().killProcess(holder, AGENT, "KILL");
        String exitCodes =
            shell(
                scene,
                holder,
                """
                crictl exec $(crictl ps -q --name '^keepalived$') sh -c '
                  for _ in $(seq $((8 * $(nproc)))); do
                    (timeout 60 sh -c "while :; do :; done"; echo $?) &
                  done; wait'
                """);
        assertThat(exitCodes.lines()).as("timeout has ended each loop").containsOnly("124");
      } finally {
        scene.cluster().faults().killProcess(holder, "^kubelet", "CONT");
      }

      // Then
      var _ = scene.whole("a minute of overload without the agent");
      assertThat(scene.everHeld()).containsExactly(holder.name());
    }
  }

  @Test
  @Tag("whole")
  void addressHasNoLifetimeWhileAKubeletNeedsIt() {
    try (Scene scene = Scene.begin()) {
      // Given
      LabNode backup = scene.others().getFirst();
      awaitLifetime(scene, true);
      try {
        // When
        nameServer(scene, backup, scene.mainstay().virtualIp());

        // Then
        scene.awaitCondition("ColdStartSafe", "False", m -> m.contains(backup.name()));
        awaitLifetime(scene, false);
      } finally {
        nameServer(scene, backup, backup.address());
      }
      awaitLifetime(scene, true);
      var _ = scene.whole("a kubelet names the virtual IP");
    }
  }

  /** The election of a new leader would take most of the time in which two nodes answer. */
  private static void leadFromAnotherNode(Scene scene) {
    OperatorReplicas replicas = scene.mainstay().replicas();
    if (replicas.leader().equals(scene.holder())) {
      scene.cluster().faults().killProcess(scene.holder(), "runtime.Main$", "STOP");
      Waiting.until(
          "another replica leads", LONG, PACE, () -> !replicas.leader().equals(scene.holder()));
    }
  }

  /** In place, because the agent has this file mounted. */
  private static void nameServer(Scene scene, LabNode node, String host) {
    shell(
        scene,
        node,
        "f=/etc/kubernetes/kubelet.conf; text=$(sed 's#server: .*#server: https://%s:6443#' $f); echo \"$text\" >$f"
            .formatted(host));
  }

  private static void awaitLifetime(Scene scene, boolean limited) {
    String show = "ip -o addr show to " + scene.mainstay().virtualIp();
    Waiting.until(
        limited ? "the address has a lifetime" : "the address has no lifetime",
        LONG,
        PACE,
        () -> shell(scene, scene.holder(), show).contains(limited ? "dynamic" : "forever"));
  }

  private static String shell(Scene scene, LabNode node, String script) {
    return scene.cluster().exec(node, LONG, "sh", "-c", script).orThrow(script);
  }
}
