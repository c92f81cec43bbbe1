package dev.mainstay.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.marcnuri.helm.Helm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChartTest {
  @Test
  void everyObjectBesideTheCrdsGetsCommonLabelsAndAnnotations() {
    // When
    List<JsonNode> all =
        Chart.render(
            Map.of(
                "commonLabels.team",
                "platform",
                "commonAnnotations.owner",
                "ops",
                "alerts.enabled",
                true,
                "monitors.enabled",
                true,
                "dashboards.enabled",
                true,
                "addressPools.enabled",
                true,
                "crds.enabled",
                false));

    // Then
    assertThat(all)
        .extracting(object -> object.path("metadata"))
        .allSatisfy(
            metadata -> {
              assertThat(metadata.at("/labels/team").asText()).isEqualTo("platform");
              assertThat(metadata.at("/annotations/owner").asText()).isEqualTo("ops");
            });
  }

  @Test
  void lintFindsNothing() {
    var result = new Helm(Chart.FOLDER).lint().strict().quiet().call();

    assertThat(result.isFailed()).as("%s", result.getMessages()).isFalse();
  }

  @ParameterizedTest(name = "{0}={1}")
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          VALUE,                              SETTING
          operator.toleration,                x
          operator.image.name,                x
          operators.replicas,                 3
          operator.replicas,                  3
          operator.podDisruptionBudget.enabled, true
          operator.port,                      80
          operator.port,                      9443
          operator.logLevel,                  verbose
          operator.image.tag,                 'a b'
          dataplane.image.digest,             sha256:abc
          dataplane.image.allowedRepositories, registry.example.com/a
          dataplane.image.allowedRepositories[0], 'registry.example.com/a b'
          seLinuxType,                        'system_u:spc_t'
          imagePullSecrets[0].name,           'a,b'
          etcd.certificates.hostPath,         etc/kubernetes
          etcd.certificates.hostPath,         /etc/../root
          etcd.certificates.key,              ../ca.key
          etcd.secrets[0],                    ../token
          addressPools.enabled,               maybe
          addressPools.addresses,             x
          alerts.enabled,                     maybe
          alerts.rules,                       x
          alerts.labels,                      release
          crds.keep,                          maybe
          """)
  void schemaRefuses(String value, String setting) {
    assertThatThrownBy(() -> Chart.render(Map.of(value, setting)))
        .hasMessageContaining("values don't meet the specifications of the schema");
  }

  @Test
  void everyValueHasDescriptionAndNoUnknownFields() throws IOException {
    // Given
    JsonNode schema = Chart.YAML.readTree(Chart.FOLDER.resolve("values.schema.json").toFile());

    // When
    List<String> faults = new ArrayList<>();
    collectFaults(schema, "values", faults);

    // Then
    assertThat(faults).isEmpty();
  }

  @Test
  void crdsMatchGeneratedOnesAndStayAfterUninstall() throws IOException {
    // When
    List<JsonNode> crds = Chart.ofKind(Chart.render(Map.of()), "CustomResourceDefinition");

    // Then
    assertThat(crds).hasSize(3);
    for (JsonNode crd : crds) {
      String name = crd.at("/metadata/name").asText();
      var metadata = (ObjectNode) crd.path("metadata");
      assertThat(metadata.at("/annotations/helm.sh~1resource-policy").asText()).isEqualTo("keep");
      metadata.remove(List.of("annotations", "labels"));
      assertThat(crd)
          .isEqualTo(
              Chart.YAML.readTree(Chart.FOLDER.resolve("files/crds/" + name + ".yaml").toFile()));
    }
  }

  @Test
  void crdsCanBeDisabled() {
    assertThat(Chart.render(Map.of("crds.enabled", false)))
        .noneMatch(o -> o.path("kind").asText().equals("CustomResourceDefinition"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"operator.image.repository", "dataplane.image.tag"})
  void chartAsksForTheImage(String value) {
    assertThatThrownBy(() -> Chart.render(Map.of(value, "")))
        .hasMessageContaining("Name Mainstay's image");
  }

  @Test
  void chartNamesNoImageOfMainstay() throws IOException {
    JsonNode values = Chart.YAML.readTree(Chart.FOLDER.resolve("values.yaml").toFile());
    assertThat(List.of("", "/operator", "/dataplane"))
        .allMatch(part -> values.at(part + "/image/repository").textValue().isEmpty());
  }

  @Test
  void memoryLimitDescriptionNamesHeapSize() throws IOException {
    // Given
    String dockerfile = Files.readString(Path.of("../operator/images/Dockerfile"));
    Matcher heap = Pattern.compile("-Xmx([0-9]+)m").matcher(dockerfile);
    assertThat(heap.find()).isTrue();

    // When
    JsonNode schema = Chart.YAML.readTree(Chart.FOLDER.resolve("values.schema.json").toFile());

    // Then
    assertThat(schema.at("/properties/operator/properties/resources/description").asText())
        .contains("heap of at most " + heap.group(1) + " MiB");
  }

  private static void collectFaults(JsonNode schema, String path, List<String> faults) {
    if (schema.path("description").asText().length() < 8) {
      faults.add(path + " has no description");
    }
    // values.global may have unknown fields, because a parent chart sets it for all of its charts.
    if (schema.has("properties")
        && !path.equals("values.global")
        && schema.path("additionalProperties").asBoolean(true)) {
      faults.add(path + " is open");
    }
    schema
        .path("properties")
        .properties()
        .forEach(p -> collectFaults(p.getValue(), path + "." + p.getKey(), faults));
    if (schema.has("items")) {
      collectFaults(schema.path("items"), path + "[]", faults);
    }
  }
}
