package dev.mainstay.operator.kube;

import static dev.mainstay.operator.testing.Addresses.ip;
import static dev.mainstay.operator.testing.Addresses.prefixes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.training.StandInApi;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodesTest {
  @Test
  void readsNodeOfApiServer() {
    // When
    Node node =
        parsed(
            """
            {"kind": "Node", "apiVersion": "v1",
             "metadata": {"name": "cp-1", "uid": "u", "resourceVersion": "7",
                          "labels": {"topology.kubernetes.io/zone": "a"}, "annotations": {"a": "b"},
                          "managedFields": [{"manager": "kubelet", "fieldsV1": {"f:status": {}}}]},
             "spec": {"podCIDR": "10.244.1.0/24", "podCIDRs": ["10.244.1.0/24"], "unschedulable": true,
                      "taints": [{"key": "node.kubernetes.io/unschedulable", "effect": "NoSchedule"}]},
             "status": {"addresses": [{"type": "ExternalIP", "address": "198.51.100.1"},
                                      {"type": "InternalIP", "address": "2001:db8::1"},
                                      {"type": "InternalIP", "address": "192.0.2.1"}],
                        "conditions": [{"type": "DiskPressure", "status": "False"}, {"type": "Ready", "status": "True"},
                                       {"type": "NetworkUnavailable", "status": "True"}],
                        "images": [{"names": ["a"], "sizeBytes": 1}], "capacity": {"cpu": "2"}}}
            """);

    // Then
    assertThat(node)
        .isEqualTo(
            new Node(
                "cp-1",
                Map.of("topology.kubernetes.io/zone", "a"),
                List.of(ip("2001:db8::1"), ip("192.0.2.1")),
                List.of("198.51.100.1", "2001:db8::1", "192.0.2.1"),
                prefixes("10.244.1.0/24"),
                true,
                true,
                true));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          False   | container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady | true
          False   | [container runtime is down, container runtime network not ready: NetworkReady=false] | false
          False   | node is shutting down                                                                | false
          Unknown | container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady | false
          """)
  void nodeThatLacksOnlyAPodNetworkServesEndpoints(String status, String message, boolean serves) {
    // When
    Node node =
        parsed(
            """
            {"metadata": {"name": "cp-1"},
             "status": {"conditions": [{"type": "Ready", "status": "%s", "message": "%s"}]}}"""
                .formatted(status, message));

    // Then
    assertThat(node.ready()).as("for pools and drains").isFalse();
    assertThat(node.runsHostPods()).isEqualTo(serves);
    assertThat(node.serving(List.of(ip("192.0.2.100"))).runsHostPods()).isEqualTo(serves);
  }

  @Test
  void readsNodeWithoutStatus() {
    assertThat(parsed("{\"metadata\": {\"name\": \"cp-1\"}, \"spec\": {}}"))
        .isEqualTo(
            new Node("cp-1", Map.of(), List.of(), List.of(), List.of(), false, false, false));
  }

  @Test
  void cordonIsChangeAndHeartbeatIsNot(@TempDir Path folder) throws Exception {
    // Given
    try (var api = new StandInApi(folder);
        KubernetesClient reader = api.client();
        KubernetesClient writer = api.client();
        var nodes = new Nodes(reader)) {
      for (String name : List.of("cp-1", "cp-2")) {
        var node = new NodeBuilder().withNewMetadata().withName(name).endMetadata().build();
        writer.resource(node).create();
      }
      BlockingQueue<List<Node>> changes = new LinkedBlockingQueue<>();
      nodes.onChange(changes::add);
      nodes.start().get(30, TimeUnit.SECONDS);

      // When
      writer
          .nodes()
          .withName("cp-1")
          .edit(
              n ->
                  new NodeBuilder(n)
                      .editMetadata()
                      .addToAnnotations("heartbeat", "2")
                      .endMetadata()
                      .build());
      writer
          .nodes()
          .withName("cp-2")
          .edit(n -> new NodeBuilder(n).editSpec().withUnschedulable(true).endSpec().build());

      // Then
      List<Node> change = changes.poll(30, TimeUnit.SECONDS);
      assertThat(change).extracting(Node::name).containsExactly("cp-2", "cp-2");
      assertThat(change).extracting(Node::cordoned).containsExactly(false, true);
      assertThat(nodes.all()).hasSize(2);
      assertThat(nodes.ask("cp-2").map(Node::cordoned)).contains(true);
      assertThat(nodes.ask("cp-9")).isEmpty();
    }
  }

  private static Node parsed(String json) {
    return new KubernetesSerialization().unmarshal(json, NodeResource.class).node();
  }
}
