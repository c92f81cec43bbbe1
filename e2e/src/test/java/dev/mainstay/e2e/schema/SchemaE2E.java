package dev.mainstay.e2e.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.Checkout;
import dev.mainstay.e2e.chart.Chart;
import dev.mainstay.e2e.lab.ApiServerContainer;
import dev.mainstay.e2e.lab.RequiresDocker;
import dev.mainstay.e2e.support.K3sImage;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.k3s.K3sContainer;

/**
 * Tests the parts that only the API server does: schema, CEL rules, defaults and server-side apply.
 * It uses k3s, or the lab's kube-apiserver where k3s cannot be had. No operator runs.
 */
@RequiresDocker
class SchemaE2E {
  private static GenericContainer<?> server;
  private static KubernetesClient client;

  @BeforeAll
  static void start() throws GeneralSecurityException {
    Optional<String> noK3s = K3sImage.missing();
    Config config = noK3s.isEmpty() ? startK3s() : startLabServer();
    System.out.println(
        "NOTE SchemaE2E runs against "
            + noK3s.map(why -> "the lab's kube-apiserver, not k3s. " + why).orElse("k3s."));
    client = new KubernetesClientBuilder().withConfig(config).build();
    for (JsonNode crd : Chart.ofKind(Chart.render(Map.of()), "CustomResourceDefinition")) {
      apply(crd.toString());
      client
          .apiextensions()
          .v1()
          .customResourceDefinitions()
          .withName(crd.at("/metadata/name").asText())
          .waitUntilCondition(SchemaE2E::established, 30, TimeUnit.SECONDS);
    }
  }

  private static Config startK3s() {
    K3sContainer k3s = K3sImage.container();
    server = k3s;
    k3s.start();
    return Config.fromKubeconfig(k3s.getKubeConfigYaml());
  }

  private static Config startLabServer() throws GeneralSecurityException {
    var plain = new ApiServerContainer();
    server = plain;
    plain.start();
    return plain.config();
  }

  @AfterAll
  static void stop() {
    if (client != null) {
      client.close();
    }
    if (server != null) {
      server.stop();
    }
  }

  @Test
  void allKindsAreEstablished() {
    // When
    List<String> names =
        client.apiextensions().v1().customResourceDefinitions().list().getItems().stream()
            .filter(SchemaE2E::established)
            .map(crd -> crd.getMetadata().getName())
            .toList();

    // Then
    assertThat(names)
        .contains(
            "controlplaneendpoints.mainstay.dev",
            "etcdtopologies.mainstay.dev",
            "addresspools.mainstay.dev");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "more/address-pool.yaml",
        "more/all-fields.yaml",
        "more/etcd-drain-guard.yaml",
        "more/two-virtual-ips.yaml",
        "more/kubernetes-service.yaml",
        "endpoint.yaml",
        "etcd.yaml"
      })
  void acceptsSample(String file) {
    // When
    GenericKubernetesResource stored = apply(Checkout.sample(file));
    resource(stored).delete();

    // Then
    assertThat(stored.<Object>get("status")).isEqualTo(Map.of("observedGeneration", -1));
  }

  @ParameterizedTest
  @CsvSource(textBlock = BadEndpoint.REFUSED)
  void schemaRefusesEndpoint(String address, int port, String nic, String text) {
    // When, Then
    assertThatThrownBy(() -> apply(BadEndpoint.yaml(address, port, nic)))
        .isInstanceOf(KubernetesClientException.class)
        .hasMessageContaining(text);
  }

  @ParameterizedTest
  @CsvSource(textBlock = BadEndpoint.REFUSED_FIELDS)
  void schemaRefusesField(String field, String text) {
    // When, Then
    assertThatThrownBy(() -> apply(BadEndpoint.yaml(BadEndpoint.unescaped(field))))
        .isInstanceOf(KubernetesClientException.class)
        .hasMessageContaining(text);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = BadTopology.REFUSED)
  void schemaRefusesTopology(String spec, String text) {
    // When, Then
    assertThatThrownBy(() -> apply(BadTopology.yaml(spec)))
        .isInstanceOf(KubernetesClientException.class)
        .hasMessageContaining(text);
  }

  @ParameterizedTest
  @CsvSource(textBlock = BadEndpoint.CORRECTIONS)
  void schemaAcceptsCorrection(String before, String after) {
    // Given
    apply(BadEndpoint.yaml(before));

    // When
    GenericKubernetesResource stored = apply(BadEndpoint.yaml(after));
    resource(stored).delete();

    // Then
    assertThat(stored.getMetadata().getGeneration()).isEqualTo(2);
  }

  /** It was the default, so all resources that were created without a selector contain it. */
  @Test
  void formerDefaultNodeSelectorCanBeRemoved() {
    // Given
    apply(
        BadEndpoint.yaml(
            "nodeSelector: {matchLabels: {node-role.kubernetes.io/control-plane: \"\"}}"));

    // When
    GenericKubernetesResource stored = apply(BadEndpoint.yaml("paused: true"));
    resource(stored).delete();

    // Then
    assertThat(stored.<Object>get("spec", "nodeSelector")).isNull();
  }

  @Test
  void conditionsOfTwoManagersAreMergedByType() {
    // Given
    apply(endpoint(""));
    applyStatus("mainstay", condition("Ready", "False"), condition("Stalled", "False"));
    applyStatus("somebody", condition("example.com/Audited", "True"));

    // When
    GenericKubernetesResource stored = applyStatus("mainstay", condition("Ready", "True"));

    // Then
    List<Map<String, Object>> conditions = stored.get("status", "conditions");
    assertThat(conditions)
        .extracting(c -> c.get("type") + "=" + c.get("status"))
        .containsExactlyInAnyOrder("Ready=True", "example.com/Audited=True");
  }

  private static boolean established(CustomResourceDefinition crd) {
    return crd != null
        && crd.getStatus() != null
        && crd.getStatus().getConditions() != null
        && crd.getStatus().getConditions().stream()
            .anyMatch(c -> c.getType().equals("Established") && c.getStatus().equals("True"));
  }

  private static GenericKubernetesResource apply(String text) {
    GenericKubernetesResource object =
        Serialization.unmarshal(text, GenericKubernetesResource.class);
    return resource(object).serverSideApply();
  }

  /** Applies without force, so that an unexpected conflict between managers fails the test. */
  private static GenericKubernetesResource applyStatus(String manager, String... conditions) {
    GenericKubernetesResource object =
        Serialization.unmarshal(
            endpoint("status:\n  conditions:\n" + String.join("", conditions)),
            GenericKubernetesResource.class);
    var context =
        new PatchContext.Builder()
            .withPatchType(PatchType.SERVER_SIDE_APPLY)
            .withFieldManager(manager)
            .build();
    return resource(object).subresource("status").patch(context, object);
  }

  private static Resource<GenericKubernetesResource> resource(GenericKubernetesResource object) {
    return client
        .genericKubernetesResources(object.getApiVersion(), object.getKind())
        .resource(object);
  }

  private static String endpoint(String status) {
    return """
        apiVersion: mainstay.dev/v1alpha1
        kind: ControlPlaneEndpoint
        metadata: {name: merged}
        spec:
          virtualIPs:
          - {address: 172.30.0.102}
        """
        + status;
  }

  private static String condition(String type, String status) {
    return "  - {type: %s, status: \"%s\", reason: Test, message: \"\", lastTransitionTime: \"%s\"}%n"
        .formatted(type, status, "2026-11-21T10:00:00Z");
  }
}
