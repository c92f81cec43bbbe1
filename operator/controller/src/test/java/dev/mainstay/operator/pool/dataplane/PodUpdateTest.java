package dev.mainstay.operator.pool.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.kube.Labels;
import dev.mainstay.operator.pool.SimulatedPools;
import dev.mainstay.operator.protocol.pool.PoolSlot;
import dev.mainstay.operator.vrrp.dataplane.Workload;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodUpdateTest {
  private final SimulatedPools sim =
      new SimulatedPools().pool("lan", "addresses: [192.0.2.200]").settle();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          N1          | N2         | N3          | OUTDATED | NEXT
          new         | new        | new         | false    |
          old         | old        | old         | true     | n1
          new         | old        | old         | true     | n2
          old         | old        | old unready | true     | n3
          old         | old silent | old         | true     | n2
          none        | old        | old         | true     |
          old deleted | old        | old         | true     |
          new young   | old        | old         | true     |
          new unready | old        | old         | true     |
          new silent  | old        | old         | true     |
          old dead    | old        | old         | true     | n2
          old dead    | new        | new         | false    |
          """)
  void onePodIsReplacedWhenTheNewOnesWork(
      String first, String second, String third, boolean outdated, String next) {
    // Given
    List<Pod> pods =
        Stream.of(pod(1, first), pod(2, second), pod(3, third)).flatMap(Optional::stream).toList();

    // When
    var update = PodUpdate.of(sim.capacity("lan").nodes(), pods, "new", sim.time.instant());

    // Then
    assertThat(update).isEqualTo(new PodUpdate(outdated, Optional.ofNullable(next)));
  }

  @Test
  void podsDoNotOutrankTheOperator() {
    // When
    var pod = workload("lan").daemonSet().getSpec().getTemplate().getSpec();

    // Then
    assertThat(pod.getPriorityClassName()).isEqualTo("system-cluster-critical");
  }

  @Test
  void nodeThatJoinsReplacesNoPod() {
    // Given
    Workload before = workload("lan");

    // When
    sim.around.node(4, true, true);

    // Then
    assertThat(workload("lan").daemonSet()).isNotEqualTo(before.daemonSet());
    assertThat(workload("lan").templateHash()).isEqualTo(before.templateHash());
  }

  @Test
  void poolWithTheAddressOfAnEndpointRunsNoKeepalived() {
    // When
    sim.around.serveVirtualIp("192.0.2.100");
    sim.pool("api", "controlPlaneEndpoint: main");

    // Then
    assertThat(containers("lan")).containsExactly("keepalived", "agent");
    assertThat(containers("api")).containsExactly("agent");
  }

  private Stream<String> containers(String pool) {
    return workload(pool).daemonSet().getSpec().getTemplate().getSpec().getContainers().stream()
        .map(Container::getName);
  }

  private Workload workload(String pool) {
    var settings = new OperandSettings("mainstay-system", "example.com/dataplane:1", List.of(), "");
    return PoolDaemonSet.of(sim.capacity(pool).nodes(), new PoolSlot(0), settings);
  }

  /** Also puts the node into the state that the words name. */
  private Optional<Pod> pod(int number, String words) {
    String name = "n" + number;
    if (words.contains("dead")) {
      sim.around.kill(number);
    } else if (words.contains("silent")) {
      sim.around.silent.add(name);
    }
    Instant since = sim.time.instant().minusSeconds(words.contains("young") ? 14 : 15);
    return Optional.of(
            new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .withDeletionTimestamp(words.contains("deleted") ? since.toString() : null)
                .addToAnnotations(Labels.CONFIG_HASH, words.substring(0, 3))
                .endMetadata()
                .withNewSpec()
                .withNodeName(name)
                .endSpec()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus(words.contains("unready") ? "False" : "True")
                .withLastTransitionTime(since.toString())
                .endCondition()
                .endStatus()
                .build())
        .filter(_ -> !words.equals("none"));
  }
}
