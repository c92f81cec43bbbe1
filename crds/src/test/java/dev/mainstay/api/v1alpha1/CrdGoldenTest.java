package dev.mainstay.api.v1alpha1;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.client.CustomResource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The committed CRDs, in this module and in the chart, are the ones generated from the records.
 *
 * <p>{@code -Dgolden.update=true} rewrites both copies. Review the diff before you commit it.
 */
class CrdGoldenTest {
  private static final ObjectMapper YAML =
      new ObjectMapper(
          new YAMLFactory()
              .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
              .disable(YAMLGenerator.Feature.SPLIT_LINES)
              .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER));
  private static final Path GENERATED = Path.of("target/classes/META-INF/fabric8");
  private static final List<Path> COMMITTED =
      List.of(Path.of("generated"), Path.of("../helm/mainstay/files/crds"));

  static Stream<Class<?>> kinds() {
    return Stream.of(ControlPlaneEndpoint.class, EtcdTopology.class, AddressPool.class);
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void committedCrdMatchesGeneratedCrd(Class<?> kind) throws IOException {
    // Given
    String name = CustomResource.getCRDName(kind);
    JsonNode crd = YAML.readTree(GENERATED.resolve(name + "-v1.yml").toFile());

    // When
    String text = YAML.writeValueAsString(withoutZeroPriority(inDeclaredColumnOrder(crd, kind)));

    // Then
    for (Path folder : COMMITTED) {
      Path file = folder.resolve(name + ".yaml");
      if (Boolean.getBoolean("golden.update")) {
        Files.createDirectories(folder);
        Files.writeString(file, text);
      }
      assertThat(file)
          .as("run ./mvnw -pl crds test -Dgolden.update=true and review the diff")
          .hasContent(text);
    }
  }

  /** The operator compares these lists with the CRDs of the cluster. */
  @ParameterizedTest
  @MethodSource("kinds")
  void listOfFieldsIsComplete(Class<?> kind) throws IOException {
    // Given
    String name = CustomResource.getCRDName(kind);
    JsonNode crd = YAML.readTree(GENERATED.resolve(name + "-v1.yml").toFile());
    Path file = Path.of("src/main/resources/dev/mainstay/api/v1alpha1", name + ".fields");

    // When
    List<String> fields = new ArrayList<>();
    collectFields(crd.at("/spec/versions/0/schema/openAPIV3Schema"), "", fields);

    // Then
    if (Boolean.getBoolean("golden.update")) {
      Files.createDirectories(file.getParent());
      Files.write(file, fields);
    }
    assertThat(file)
        .as("run ./mvnw -pl crds test -Dgolden.update=true and review the diff")
        .hasContent(String.join("\n", fields));
  }

  private static void collectFields(JsonNode schema, String path, List<String> found) {
    JsonNode object = schema.has("items") ? schema.get("items") : schema;
    object
        .path("properties")
        .properties()
        .forEach(
            p -> {
              found.add(path + p.getKey());
              collectFields(p.getValue(), path + p.getKey() + ".", found);
            });
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void everyFieldIsBounded(Class<?> kind) throws IOException {
    // Given
    String name = CustomResource.getCRDName(kind);
    JsonNode crd = YAML.readTree(GENERATED.resolve(name + "-v1.yml").toFile());

    // When
    List<String> unbounded = new ArrayList<>();
    collectUnbounded(crd.at("/spec/versions/0/schema/openAPIV3Schema"), "", unbounded);

    // Then
    assertThat(unbounded).isEmpty();
  }

  /**
   * A rule that looks at the old object would refuse corrections that the status asks for. A pool
   * has one, against a change between ranges and an endpoint, which no status asks for.
   */
  @ParameterizedTest
  @ValueSource(classes = {ControlPlaneEndpoint.class, EtcdTopology.class})
  void everySpecThatCanBeCreatedCanReplaceAnother(Class<?> kind) {
    assertThat(GENERATED.resolve(CustomResource.getCRDName(kind) + "-v1.yml"))
        .content()
        .contains("x-kubernetes-validations")
        .doesNotContain("oldSelf");
  }

  /** Restores the declared order of the columns, because the generator sorts them by JSON path. */
  static JsonNode inDeclaredColumnOrder(JsonNode crd, Class<?> kind) {
    Map<String, JsonNode> byName = new TreeMap<>();
    ObjectNode version = (ObjectNode) crd.at("/spec/versions/0");
    version.get("additionalPrinterColumns").forEach(c -> byName.put(c.get("name").asText(), c));
    ArrayNode ordered = version.putArray("additionalPrinterColumns");
    for (var column : kind.getAnnotationsByType(AdditionalPrinterColumn.class)) {
      ordered.add(byName.remove(column.name()));
    }
    assertThat(byName).as("columns without an annotation on the class").isEmpty();
    return crd;
  }

  /** The API server drops a priority of 0, and Argo CD would report that as a difference. */
  private static JsonNode withoutZeroPriority(JsonNode crd) {
    for (JsonNode column : crd.at("/spec/versions/0/additionalPrinterColumns")) {
      if (column.path("priority").asInt() == 0) {
        ((ObjectNode) column).remove("priority");
      }
    }
    return crd;
  }

  private static void collectUnbounded(JsonNode schema, String path, List<String> found) {
    boolean bounded =
        switch (schema.path("type").asText()) {
          case "string" -> schema.has("maxLength") || schema.has("enum") || schema.has("pattern");
          case "array" -> schema.has("maxItems");
          case "integer" -> schema.has("minimum") && schema.has("maximum");
          case "object" ->
              schema.has("properties") || schema.has("maxProperties") || path.isEmpty();
          default -> true;
        };
    if (!bounded) {
      found.add(path);
    }
    schema
        .path("properties")
        .properties()
        .forEach(p -> collectUnbounded(p.getValue(), path + "." + p.getKey(), found));
    if (schema.has("items")) {
      collectUnbounded(schema.get("items"), path + "[]", found);
    }
    if (schema.path("additionalProperties").isObject()) {
      collectUnbounded(schema.get("additionalProperties"), path + "{}", found);
    }
  }
}
