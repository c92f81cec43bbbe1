package dev.mainstay.operator.endpoint.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.kube.Nodes;
import dev.mainstay.operator.training.StandInApi;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeparturesTest {
  @Test
  void podCountsUnlessItsNodeIsDeletedAndItsMachineSilent(@TempDir Path folder) throws Exception {
    try (var api = new StandInApi(folder);
        KubernetesClient client = api.client();
        var nodes = new Nodes(client)) {
      // Given a cache that lacks the only Node
      client
          .resource(new NodeBuilder().withNewMetadata().withName("down").endMetadata().build())
          .create();
      var pods = List.of(pod("down", 1), pod("deleted-but-alive", 2), pod("deleted-and-off", 3));
      List<String> asked = new ArrayList<>();
      var departures =
          new Departures(
              nodes, address -> asked.add(address.toString()) && !asked.getLast().endsWith(".2"));
      Set<String> dead = new HashSet<>();

      for (int reconcile = 0; reconcile < 2; reconcile++) {
        // When, Then
        assertThat(departures.withoutPodsOfDeadNodes(pods, dead)).isEqualTo(pods.subList(0, 2));
      }
      assertThat(asked).containsExactlyInAnyOrder("192.0.2.2", "192.0.2.2", "192.0.2.3");

      // When it registers again
      client
          .resource(
              new NodeBuilder().withNewMetadata().withName("deleted-and-off").endMetadata().build())
          .create();
      nodes.start().get(30, TimeUnit.SECONDS);

      // Then
      assertThat(departures.withoutPodsOfDeadNodes(pods, dead)).isEqualTo(pods);
    }
  }

  private static Pod pod(String node, int host) {
    return new PodBuilder()
        .withNewMetadata()
        .withUid(node)
        .endMetadata()
        .withNewSpec()
        .withNodeName(node)
        .endSpec()
        .withNewStatus()
        .withHostIP("192.0.2." + host)
        .endStatus()
        .build();
  }
}
