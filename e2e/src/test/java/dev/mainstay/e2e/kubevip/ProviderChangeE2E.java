package dev.mainstay.e2e.kubevip;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.OperatorReplicas;
import dev.mainstay.e2e.Pods;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabException;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.Scene;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code spec.provider} changes while clients use the address. */
@RequiresDocker
@Tag("whole")
public class ProviderChangeE2E {
  private static final Duration LONGEST_OUTAGE = Duration.ofSeconds(30);
  private static final Duration BETWEEN_KILLS = Duration.ofSeconds(7);

  /** Enough for each step of the change. The kubelet restarts a process ever later. */
  private static final int KILLS = 5;

  @BeforeEach
  void loadImage() {
    KubeVipE2E.loadImage(SharedCluster.settled().cluster());
  }

  /** Other tests need keepalived. */
  @AfterEach
  void changeBack() {
    change(SharedCluster.settled(), "HAProxyKeepalived");
  }

  @Test
  void addressPassesToKubeVipAndBack() {
    assertPasses("KubeVip", false);
    assertPasses("HAProxyKeepalived", false);
  }

  @Test
  void nextLeaderFinishesChange() {
    assertPasses("KubeVip", true);
    assertPasses("HAProxyKeepalived", true);
  }

  private static void assertPasses(String provider, boolean kills) {
    try (Scene scene = Scene.begin()) {
      // When
      if (kills) {
        var over = new AtomicBoolean();
        var killer = CompletableFuture.runAsync(() -> killLeaders(scene.cluster(), over));
        try {
          change(scene.mainstay(), provider);
        } finally {
          over.set(true);
          killer.join();
        }
      } else {
        change(scene.mainstay(), provider);
      }

      // Then
      OutageReport seen =
          scene.whole("change to " + provider + (kills ? " while leaders are killed" : ""));
      assertThat(seen.longestOutageMillis())
          .as(seen.summary())
          .isLessThan(LONGEST_OUTAGE.toMillis());
    }
  }

  /** Waits until only one of the two programs has pods. */
  public static void change(Mainstay mainstay, String provider) {
    mainstay.change("{\"provider\":\"" + provider + "\"}");
    String wanted = provider.equals("KubeVip") ? "kube-vip agent" : "keepalived agent";
    Waiting.until(
        "the nodes run " + wanted,
        LONG.plus(LONG),
        Duration.ofSeconds(2),
        () -> mainstay.rolledOut() && programs(mainstay.cluster()).equals(wanted));
  }

  /** What moves the address, by the containers of all pods. */
  private static String programs(KubeadmCluster cluster) {
    String containers =
        Pods.all(
            cluster, "{.items[*].spec.containers[*].name}", "-l", "mainstay.dev/endpoint=main");
    return (containers.contains("kube-vip") ? "kube-vip " : "")
        + (containers.contains("keepalived") ? "keepalived " : "")
        + (containers.contains("agent") ? "agent" : "");
  }

  private static void killLeaders(KubeadmCluster cluster, AtomicBoolean over) {
    for (int i = 0; i < KILLS && !over.get(); i++) {
      Waiting.sleep(BETWEEN_KILLS);
      try {
        LabNode leader = new OperatorReplicas(cluster).leader();
        var _ = cluster.faults().killProcess(leader, "dev.mainstay.operator.runtime.Main", "KILL");
        System.out.println("killed the operator on " + leader.name());
      } catch (LabException e) {
        // There is no leader at the moment.
      }
    }
  }
}
