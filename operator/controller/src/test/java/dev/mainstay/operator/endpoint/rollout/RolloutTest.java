package dev.mainstay.operator.endpoint.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus.Result;
import dev.mainstay.operator.endpoint.Messages;
import dev.mainstay.operator.protocol.config.SwitchoverText;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.vrrp.plan.Component;
import dev.mainstay.operator.vrrp.rollout.RolloutState;
import dev.mainstay.operator.vrrp.rollout.RolloutState.Pod;
import dev.mainstay.operator.vrrp.rollout.RolloutStep;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Apply;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Done;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.ReplacePod;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.Wait;
import dev.mainstay.operator.vrrp.rollout.RolloutStep.WriteConfig;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RolloutTest {
  private FakeCluster cluster = formed("a", "b", "c");

  @Test
  void newEndpointIsSetUpOnce() {
    // Given
    cluster = new FakeCluster("a", "b", "c");

    // When
    List<RolloutStep> steps = cluster.run();

    // Then
    assertThat(steps)
        .containsExactly(
            new Apply(Component.VIP),
            new Apply(Component.LB_A),
            new Apply(Component.LB_B),
            new WriteConfig("a", cluster.text("a")),
            new WriteConfig("b", cluster.text("b")),
            new WriteConfig("c", cluster.text("c")),
            new Done());
    assertThat(cluster.run()).containsExactly(new Done());
  }

  @Test
  void rollOutReplacesLbAThenLbBThenKeepalived() {
    // Given
    cluster.want("v2");

    // When
    List<RolloutStep> steps = cluster.run();

    // Then
    assertThat(steps.subList(0, 11))
        .containsExactly(
            new Apply(Component.LB_A),
            new ReplacePod(Component.LB_A, "b", "lb-a-b"),
            new ReplacePod(Component.LB_A, "c", "lb-a-c"),
            new ReplacePod(Component.LB_A, "a", "lb-a-a"),
            new Apply(Component.LB_B),
            new ReplacePod(Component.LB_B, "b", "lb-b-b"),
            new ReplacePod(Component.LB_B, "c", "lb-b-c"),
            new ReplacePod(Component.LB_B, "a", "lb-b-a"),
            new Apply(Component.VIP),
            new ReplacePod(Component.VIP, "b", "vip-b"),
            new ReplacePod(Component.VIP, "c", "vip-c"));
    List<IpAddress> addresses = List.of(FakeCluster.VIP);
    assertThat(steps.subList(11, steps.size()))
        .containsExactly(
            new WriteConfig("a", SwitchoverText.giving(cluster.text("a"), addresses)),
            new WriteConfig("b", SwitchoverText.taking(cluster.text("b"), addresses)),
            new WriteConfig("b", cluster.text("b")),
            new ReplacePod(Component.VIP, "a", "vip-a"),
            new WriteConfig("a", cluster.text("a")),
            new Done());
    assertThat(cluster.holder).isEqualTo("b");
    assertThat(cluster.status.run().cause()).isEqualTo("RollOut");
    assertThat(cluster.status.run().result()).isEqualTo(Result.Completed);
  }

  /**
   * The target would announce the address, but a holder with the top priority would never give it
   * up.
   */
  @Test
  void switchoverFailsWhenHolderKeepsTopPriority() {
    // Given
    cluster.stuck.add("a");
    cluster.down.add("a");
    cluster.asked = "b";

    // When
    for (int i = 0; i < 100; i++) {
      cluster.play(cluster.next());

      // Then
      assertThat(cluster.written.values()).noneMatch(SwitchoverText::takes);
    }
    assertThat(cluster.status.run().result()).isEqualTo(Result.Failed);
    assertThat(cluster.holder).isEqualTo("a");
  }

  @Test
  void failedHandOverStopsRollOutOfHolder() {
    // Given
    cluster.stubborn.addAll(List.of("b", "c"));
    cluster.want("v2");

    // When
    List<RolloutStep> steps = cluster.run();

    // Then
    assertThat(cluster.holder).isEqualTo("a");
    assertThat(cluster.status.run().result()).isEqualTo(Result.Failed);
    assertThat(cluster.written.get("b")).contains("nopreempt").doesNotContain("take");
    assertThat(Messages.ofStop(steps.getLast(), EndpointReason.SWITCHOVER_FAILED))
        .contains("main", FakeCluster.VIP.toString(), "b within 60 s");
    assertThat(cluster.pods.get("a").get(Component.VIP).template()).isEqualTo("v1");
  }

  @Test
  void silentHolderStaysAndSilentBackupIsReplacedFirst() {
    // Given
    cluster.want("v2");
    cluster.silent.addAll(List.of("a", "b"));

    // When
    List<RolloutStep> both = cluster.run();

    // Then
    assertThat(both).noneMatch(ReplacePod.class::isInstance);

    // When the holder is heard again
    cluster.silent.remove("a");
    for (Component twin : List.of(Component.LB_A, Component.LB_B)) {
      cluster.templates.put(twin, "v2");
      cluster.pods.forEach((n, pods) -> pods.put(twin, cluster.pod(n, twin)));
    }
    cluster.templates.put(Component.VIP, "v2");

    // Then the silent node comes first, because the new template may repair it
    assertThat(cluster.next()).isEqualTo(new ReplacePod(Component.VIP, "b", "vip-b"));
  }

  @Test
  void agentsAreReplacedWithoutReportsOnlyWhenNoPodRuns() {
    // Given
    cluster.want("v2");
    cluster.silent.addAll(List.of("a", "b", "c"));

    // When and Then
    assertThat(Rollout.agents(cluster.state())).isEqualTo(new Done());

    // When none of them can start
    cluster.holder = "";
    cluster.badTemplates.add("vip v1");
    cluster.pods.forEach((n, pods) -> pods.put(Component.VIP, cluster.pod(n, Component.VIP)));

    // Then
    assertThat(Rollout.agents(cluster.state())).isEqualTo(new Apply(Component.VIP));
    cluster.play(new Apply(Component.VIP));
    assertThat(Rollout.agents(cluster.state()))
        .isEqualTo(new ReplacePod(Component.VIP, "a", "vip-a"));
  }

  @Test
  void singleNodeIsReplacedWithoutHandOver() {
    // Given
    cluster = formed("a");
    cluster.want("v2");

    // When
    List<RolloutStep> steps = cluster.run();

    // Then
    assertThat(steps).contains(new ReplacePod(Component.VIP, "a", "vip-a")).endsWith(new Done());
  }

  @Test
  void failedFirstPodStopsRollOutUntilTemplateIsCorrected() {
    // Given
    cluster.badTemplates.add("lb-a v2");
    cluster.want("v2");

    // When
    List<RolloutStep> bad = cluster.run();

    // Then
    assertThat(bad)
        .startsWith(new Apply(Component.LB_A), new ReplacePod(Component.LB_A, "b", "lb-a-b"))
        .hasSize(3);
    assertThat(Messages.ofWait(bad.getLast()))
        .contains("lb-a", "node b", "exited with code 1", "other HAProxy", "are not changed");

    // When the pod is out for too long
    cluster.overdue.put("b", Set.of(Component.LB_A));
    assertThat(Messages.ofStop(cluster.next(), EndpointReason.POD_NOT_READY))
        .contains("ControlPlaneEndpoint main", "lb-a", "node b");

    // When the template is corrected
    cluster.overdue.clear();
    cluster.want("v3");
    List<RolloutStep> good = cluster.run();

    // Then
    assertThat(good)
        .startsWith(
            new Apply(Component.LB_A),
            new ReplacePod(Component.LB_A, "b", "lb-a-b"),
            new ReplacePod(Component.LB_A, "c", "lb-a-c"))
        .endsWith(new Done());
  }

  @Test
  void nextPodWaitsUntilLastOneIsProven() {
    // Given
    cluster.want("v2");
    cluster.play(cluster.next());
    cluster.play(cluster.next());
    cluster.put(
        new Pod(Component.LB_A, "b", "x", "v2", true, false, false, "reaches no API server"));

    // Then
    assertThat(Messages.ofWait(cluster.next()))
        .contains("not yet confirmed healthy", "reaches no API server");
  }

  /**
   * The kubelet may not have noticed yet that the twin has failed. Without this pod the node would
   * have no working load balancer.
   */
  @Test
  void loadBalancerStaysWhileItsTwinIsUnproven() {
    // Given
    cluster.want("v2");
    cluster.play(cluster.next());
    cluster.put(new Pod(Component.LB_B, "b", "x", "v1", true, false, false, "it does not answer"));

    // Then
    assertThat(Messages.ofWait(cluster.next())).contains("lb-b of node b", "it does not answer");
  }

  @Test
  void refusedPodStopsRollOutWithReasonOfApiServer() {
    // Given
    cluster = new FakeCluster("a", "b", "c");
    cluster.templates.put(Component.VIP, "v1");
    cluster.refusals.put(Component.VIP, "it is forbidden: violates PodSecurity. Label it.");

    // When
    RolloutStep step = Rollout.next(onlyVip(cluster));

    // Then
    assertThat(Messages.ofStop(step, EndpointReason.POD_REFUSED))
        .contains("vip", "node a", "violates PodSecurity. Label it.");
  }

  private static RolloutState onlyVip(FakeCluster cluster) {
    cluster.wanted.keySet().retainAll(Set.of(Component.VIP));
    return cluster.state();
  }

  @Test
  void deadNodeDelaysOnlyRollOutOfKeepalived() {
    // Given
    cluster.down.add("c");
    cluster.want("v2");

    // When
    List<RolloutStep> steps = cluster.run();

    // Then
    assertThat(steps)
        .contains(new ReplacePod(Component.LB_B, "a", "lb-b-a"))
        .noneMatch(s -> s instanceof ReplacePod r && r.component().equals(Component.VIP));
    assertThat(Messages.ofWait(steps.getLast())).contains("Node c is not Ready", "delete");
  }

  @Test
  void rollOutWaitsWhileHolderIsInDoubt() {
    // Given
    cluster.want("v2");
    cluster.play(cluster.next());
    cluster.doubt = "Virtual IP 192.0.2.100 on a and b.";

    // Then
    assertThat(cluster.next())
        .isEqualTo(new Wait(EndpointReason.WAITING_FOR_HOLDER, cluster.doubt));
  }

  @Test
  void changedDaemonSetIsRestoredWithoutReplacingPods() {
    // Given
    cluster.damaged.add(Component.LB_B);

    // When
    List<RolloutStep> steps = cluster.run();

    // Then
    assertThat(steps).containsExactly(new Apply(Component.LB_B), new Done());
  }

  @Test
  void restoredDaemonSetKeepsOldTemplateUntilItsTurn() {
    // Given
    cluster.badTemplates.add("lb-a v2");
    cluster.want("v2");
    cluster.run();
    cluster.damaged.add(Component.LB_B);

    // When
    List<RolloutStep> steps = cluster.run();

    // Then
    assertThat(steps).doesNotContain(new Apply(Component.LB_B));
  }

  static FakeCluster formed(String... nodes) {
    var cluster = new FakeCluster(nodes);
    cluster.run();
    cluster.holder = nodes[0];
    return cluster;
  }
}
