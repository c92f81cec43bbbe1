package dev.mainstay.operator.runtime;

import static dev.mainstay.operator.runtime.OperatorLoop.ENDPOINTS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * What a user does and sees in an {@link OperatorLoop}. Its JSON has single quotes, which are
 * easier to read in Java.
 */
record User(OperatorLoop loop) {
  static final String ADDRESS = "127.0.0.9";
  static final String NODES = "/api/v1/nodes";
  static final String SLICES = "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices";

  void put(String collection, String json) {
    loop.objects().put(collection, json.replace('\'', '"'));
  }

  void patch(String collection, String name, String json) {
    loop.objects().patch(collection, name, json.replace('\'', '"'));
  }

  /** Merges fields into the spec of {@code main}. */
  void edit(String fields) {
    patch(ENDPOINTS, "main", "{'spec': {" + fields + "}}");
  }

  void chooseAddress(String address) {
    edit("'virtualIPs': [{'address': '%s'}]".formatted(address));
  }

  void create(String name, String fields) {
    put(
        ENDPOINTS,
        """
        {'apiVersion': 'mainstay.dev/v1alpha1', 'kind': 'ControlPlaneEndpoint',
         'metadata': {'name': '%s'}, 'spec': {%s}}"""
            .formatted(name, fields));
  }

  /** Changes what the agent of this node reports, and ends earlier changes. */
  void onNode(String node, Consumer<ObjectNode> change) {
    loop.editReports(
        report -> {
          if (report.path("node").asText().equals(node)) {
            change.accept(report);
          }
        });
  }

  void repairNodes() {
    loop.editReports(report -> {});
  }

  /** Lets the kubelet of cp-1 use the virtual IP, and waits until the operator knows. */
  void letKubeletUseTheAddress() {
    onNode("cp-1", r -> r.putObject("kubelet").put("server", "https://" + ADDRESS + ":8443"));
    await("ColdStartSafe", "False KubeletNeedsVirtualIP", "");
  }

  JsonNode endpoint() {
    return loop.objects().get(ENDPOINTS, "main").orElseThrow();
  }

  void await(String type, String wanted, String text) {
    loop.eventually(() -> assertCondition(type, wanted, text));
  }

  /** The condition speaks of the newest spec, and has this status and reason and this text. */
  void assertCondition(String type, String wanted, String text) {
    JsonNode endpoint = endpoint();
    JsonNode conditions = endpoint.at("/status/conditions");
    assertThat(OperatorLoop.conditions(endpoint)).as("%s", conditions).containsEntry(type, wanted);
    assertThat(conditions)
        .filteredOn(condition -> condition.path("type").asText().equals(type))
        .allSatisfy(
            condition -> {
              assertThat(condition.path("message").asText()).contains(text);
              assertThat(condition.path("observedGeneration").asLong())
                  .isEqualTo(endpoint.at("/metadata/generation").asLong());
            });
  }

  /** Skips the time in which the operator looks whether an API server still writes the Service. */
  void skipQuietTime() {
    loop.skip(
        Duration.ofSeconds(20),
        () -> assertCondition("ServiceUsesEndpoint", "True ServiceLeadsToVirtualIP", ""));
  }

  void awaitServed() {
    await("Ready", "True RolledOut", "");
  }
}
