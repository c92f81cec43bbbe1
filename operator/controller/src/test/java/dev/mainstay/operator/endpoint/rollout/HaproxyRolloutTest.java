package dev.mainstay.operator.endpoint.rollout;

import static dev.mainstay.operator.vrrp.plan.Component.LB_A;
import static dev.mainstay.operator.vrrp.plan.Component.LB_B;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.endpoint.facts.RunningConfig;
import dev.mainstay.operator.vrrp.dataplane.Operand;
import dev.mainstay.operator.vrrp.rollout.RolloutState.Pod;
import dev.mainstay.operator.vrrp.rollout.Step;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Machines join a restored cluster while only the first load balancers know a new API server. */
class HaproxyRolloutTest {
  private final FakeCluster cluster = new FakeCluster("a", "b", "c");

  @BeforeEach
  void changeTheApiServers() {
    cluster.run();
    cluster.written.clear();
    cluster.running.clear();
    cluster.owners = List.of("a");
    cluster.wanted.putAll(Map.of(LB_A, "v2", LB_B, "v2"));
  }

  @Test
  void loadBalancersOfLostApiServersAreReplacedFirst() {
    // Given
    cluster.candidates.forEach(node -> cluster.put(second(node, "v1", false, true)));

    // When, Then
    assertThat(cluster.run()).startsWith(new Step.Apply(LB_B)).endsWith(new Step.Done());
    assertThat(cluster.running).containsOnlyKeys("a", "b", "c");
  }

  @Test
  void failingHealthChecksAloneReplaceNothing() {
    // Given
    cluster.candidates.forEach(node -> cluster.put(second(node, "v1", false, false)));

    // When, Then
    assertThat(cluster.run()).hasExactlyElementsOfTypes(Step.Apply.class, Step.Wait.class);
    assertThat(cluster.templates).containsEntry(LB_B, "v1");
  }

  @Test
  void loadBalancerWhoseFormerServersStillAnswerWaitsForItsTurn() {
    // Given
    cluster.put(second("b", "v1", true, true));

    // When, Then
    assertThat(cluster.next()).isEqualTo(new Step.Apply(LB_A));
  }

  @Test
  void singleOldPodDoesNotSpreadAFaultyTemplate() {
    // Given
    cluster.put(second("b", "v0", false, true));
    cluster.badTemplates.addAll(List.of("lb-a v2", "lb-b v2"));

    // When, Then
    assertThat(cluster.run()).startsWith(new Step.ReplacePod(LB_B, "b", "old"));
    assertThat(cluster.templates).containsEntry(LB_B, "v1");
  }

  @ParameterizedTest
  @CsvSource({
    "192.0.2.1:6443 192.0.2.2:6443, 192.0.2.11:6443, true",
    "192.0.2.1:6443 192.0.2.2:6443, 192.0.2.2:6443 192.0.2.3:6443, false",
    "192.0.2.1:6443, 192.0.2.1:8443, true",
    "2001:db8::1:6443, 2001:db8::2:6443, true",
    "2001:db8::1:6443, 2001:db8::1:6443, false",
    "'', 192.0.2.1:6443, false",
    "192.0.2.1:6443, '', false"
  })
  void serversAreComparedByAddressAndPort(String own, String wanted, boolean obsolete) {
    // Given
    var pod =
        new PodBuilder()
            .withNewSpec()
            .withVolumes(Operand.configMap("config", "lb"))
            .endSpec()
            .build();
    var maps = Map.of("lb", new ConfigMapBuilder().addToData("haproxy.cfg", config(own)).build());

    // When, Then
    assertThat(RunningConfig.hasOnlyOtherServers(pod, maps, config(wanted))).isEqualTo(obsolete);
    assertThat(RunningConfig.hasOnlyOtherServers(pod, Map.of(), config(wanted))).isFalse();
  }

  private static String config(String servers) {
    return Arrays.stream(servers.split(" "))
        .map(server -> "    server cp " + server + " tcp-ut 5s\n")
        .collect(Collectors.joining("", "", "    server api \"abns@mainstay-lb\" check\n"));
  }

  private static Pod second(String node, String template, boolean ready, boolean obsolete) {
    return new Pod(LB_B, node, "old", template, ready, ready, false, "", obsolete);
  }
}
