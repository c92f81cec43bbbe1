package dev.mainstay.e2e.failover;

import static dev.mainstay.e2e.support.SharedCluster.LONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.OutageReport;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.lab.Waiting;
import dev.mainstay.e2e.support.Scene;
import dev.mainstay.e2e.support.SharedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * One process fails, freezes or gets an invalid configuration, while its node and the network work.
 * {@link Scene#whole} checks the cluster after each fault.
 */
@RequiresDocker
class ProcessFaultsE2E {
  private static final String VIP_CONFIG = "mainstay-main-vip";
  private static final String KEEPALIVED = "^keepalived";
  private static final String API_SERVER = "^kube-apiserver";

  /**
   * After this time only the backup has the address. The old holder's agent notices the end of
   * keepalived, and waits for one more second in case keepalived returns.
   */
  private static final Duration TAKEOVER = Duration.ofSeconds(2);

  /** If keepalived had to wait for the CPU, its node could lose the address. */
  @Test
  void keepalivedRunsInRealTime() {
    KubeadmCluster cluster = SharedCluster.settled().cluster();
    for (LabNode node : cluster.nodes()) {
      List<String> scheduling =
          cluster.faults().processes(node, KEEPALIVED).stream()
              .map(pid -> cluster.exec(node, "chrt", "-p", pid.toString()).stdout())
              .toList();

      assertThat(scheduling)
          .as("how %s schedules keepalived", node.name())
          .isNotEmpty()
          .allMatch(text -> text.contains("SCHED_RR") && text.contains("priority: 10"));
    }
  }

  /** Either its container restarts in time, or a backup takes over the address. */
  @Test
  void keepalivedIsKilled() {
    try (Scene scene = Scene.begin()) {
      Instant struck = scene.cluster().faults().killProcess(scene.holder(), KEEPALIVED, "KILL");

      scene.whole("keepalived killed", struck.plus(TAKEOVER));
    }
  }

  /**
   * While keepalived is frozen, its node still has the address and a backup takes it over. Then the
   * node's agent removes the address and lets keepalived restart.
   */
  @Test
  void keepalivedIsFrozen() {
    try (Scene scene = Scene.begin()) {
      scene.cluster().faults().killProcess(scene.holder(), KEEPALIVED, "STOP");
      awaitAnotherHolder(scene);
      scene.awaitServed("with keepalived frozen");

      scene.whole("keepalived frozen", null);
    }
  }

  /** Half of the new connections would have to wait, so the node gives up the address. */
  @Test
  void haproxyIsFrozen() {
    try (Scene scene = Scene.begin()) {
      List<Integer> frozen =
          scene
              .cluster()
              .faults()
              .processes(scene.holder(), "^haproxy", "MAINSTAY_HEALTH_PORT", "9441");
      scene.cluster().faults().signal(scene.holder(), frozen, "STOP");
      awaitAnotherHolder(scene);
      scene.awaitServed("with one HAProxy of the old holder frozen");
      // Ignore errors: the kubelet may have replaced the process.
      scene.cluster().exec(scene.holder(), "sh", "-c", "kill -CONT " + join(frozen) + "; true");

      scene.whole("HAProxy frozen");
    }
  }

  /** Clients do not notice it, because keepalived works without the agent. */
  @Test
  void agentIsKilled() {
    try (Scene scene = Scene.underLoad()) {
      scene.cluster().faults().killProcess(scene.holder(), "dev.mainstay.operator.agent", "KILL");
      Waiting.sleep(Duration.ofSeconds(3));

      OutageReport seen = scene.whole("agent killed");

      assertThat(seen.failed()).as(seen.summary()).isZero();
      scene.assertAddressStayed();
      assertThat(scene.mainstay().holder()).isEqualTo(scene.holder());
    }
  }

  /** A frozen API server accepts connections but never answers, so its health check times out. */
  @Test
  void apiServerIsFrozen() {
    try (Scene scene = Scene.begin()) {
      LabNode victim = scene.others().getFirst();
      scene.cluster().faults().killProcess(victim, API_SERVER, "STOP");
      scene.awaitCondition("BackendsHealthy", "False", m -> m.contains("2 of 3"));
      scene.awaitServed("with an API server that never answers");
      scene.cluster().exec(victim, "sh", "-c", "pkill -CONT -f '" + API_SERVER + "'; true");

      scene.whole("API server hung");

      assertThat(scene.mainstay().holder()).isEqualTo(scene.holder());
    }
  }

  /**
   * During an etcd election no API server is ready, and afterwards all are ready again. HAProxy
   * must use all of them again. The address need not move, because no other node would be better.
   */
  @Test
  void noApiServerIsReady() {
    try (Scene scene = Scene.begin()) {
      var faults = scene.cluster().faults();
      scene.cluster().nodes().forEach(n -> faults.killProcess(n, "^etcd ", "STOP"));
      Waiting.until(
          "HAProxy of the holder knows no ready API server",
          Duration.ofSeconds(30),
          Duration.ofSeconds(1),
          () ->
              scene
                  .cluster()
                  .exec(scene.holder(), "curl", "-s", "-m", "3", "http://127.0.0.1:9441/backends")
                  .stdout()
                  .contains("no ready API server"));
      Waiting.sleep(Duration.ofSeconds(5));
      scene.cluster().nodes().forEach(n -> faults.killProcess(n, "^etcd ", "CONT"));

      scene.whole("/readyz failing everywhere");
    }
  }

  /**
   * keepalived keeps its last good configuration, and the operator repairs the ConfigMap. The
   * endpoint is paused until the agent has seen the invalid text.
   */
  @Test
  void configMapIsInvalid() {
    try (Scene scene = Scene.underLoad()) {
      String node = scene.holder().name();
      scene.mainstay().change("{\"paused\":true}");
      try {
        scene.awaitCondition("Paused", "True", m -> true);
        int before = refusals(scene);
        kubectl(
            scene,
            "patch",
            "configmap",
            VIP_CONFIG,
            "--type=merge",
            "-p",
            ("{\"data\":{\"%1$s.conf\":\"# mainstay endpoint=main node=%1$s generation=9\\n"
                    + "vrrp_instance {\\n\"}}")
                .formatted(node));
        // The kubelet updates the file within a minute, or at once if the pod changes.
        kubectl(
            scene,
            "annotate",
            "pods",
            "-l",
            "mainstay.dev/endpoint=main,mainstay.dev/component=vip",
            "--overwrite",
            "mainstay.dev/nudge=rubbish");
        Waiting.until(
            "the agent refuses it", LONG, Duration.ofSeconds(1), () -> refusals(scene) > before);
      } finally {
        scene.mainstay().change("{\"paused\":false}");
      }
      String text = "jsonpath={.data." + node + "\\.conf}";
      Waiting.until(
          "the operator puts the ConfigMap right",
          LONG,
          Duration.ofSeconds(1),
          () ->
              kubectl(scene, "get", "configmap", VIP_CONFIG, "-o", text)
                  .contains("virtual_ipaddress"));

      OutageReport seen = scene.whole("rubbish in the ConfigMap");

      assertThat(seen.failed()).as(seen.summary()).isZero();
      assertThat(scene.mainstay().holder()).isEqualTo(scene.holder());
    }
  }

  /** Returns how often the agent of the holder has refused a configuration so far. */
  private static int refusals(Scene scene) {
    String script =
        "cat /var/log/pods/*_mainstay-main-vip-*/agent/*.log"
            + " | grep -c 'configuration refused, keeping the last valid one'; true";
    return Integer.parseInt(
        scene
            .cluster()
            .exec(scene.holder(), "sh", "-c", script)
            .orThrow("reading the agent's log")
            .strip());
  }

  private static String kubectl(Scene scene, String... args) {
    List<String> all = new ArrayList<>(List.of(args));
    all.addAll(List.of("-n", Mainstay.NAMESPACE));
    return scene.cluster().kubectl(all.toArray(String[]::new)).orThrow("kubectl " + args[0]);
  }

  private static void awaitAnotherHolder(Scene scene) {
    var _ =
        scene
            .mainstay()
            .awaitEndpoint(
                "another node is the holder",
                LONG,
                e -> {
                  String now = e.getStatus().holder();
                  return now != null && !now.equals(scene.holder().name());
                });
  }

  private static String join(List<Integer> pids) {
    return String.join(" ", pids.stream().map(String::valueOf).toList());
  }
}
