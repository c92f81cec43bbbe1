package dev.mainstay.operator.kube;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.mainstay.api.v1alpha1.AddressPoolStatus;
import dev.mainstay.api.v1alpha1.ControlPlaneEndpointStatus;
import dev.mainstay.api.v1alpha1.EtcdTopologyStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Fills each text of a status with long and odd text, and checks the result against the CRD. */
class StatusLimitsTest {
  private static final List<String> PIECES =
      List.of("a", "a", " ", "é", "😀", "\ud83d", "\n", "\r", "\u001b[2J", "\0", "\"", "<b>");
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final KubeJson JSON = new KubeJson();

  static Stream<Arguments> kinds() {
    return Stream.of(
        Arguments.of("controlplaneendpoints", ControlPlaneEndpointStatus.class),
        Arguments.of("etcdtopologies", EtcdTopologyStatus.class),
        Arguments.of("addresspools", AddressPoolStatus.class));
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void noTextMakesAStatusInvalid(String plural, Class<?> type) throws IOException {
    JsonNode schema = schema(plural);
    for (int seed = 0; seed < 10; seed++) {
      // Given
      Object odd = JSON.convertValue(filled(schema, new Random(seed)), type);

      // When
      Object fitted = StatusLimits.fit(odd);

      // Then
      assertThat(check(JSON.convertValue(fitted, JsonNode.class), schema, "status")).isPositive();
      assertThat(StatusLimits.fit(fitted)).isSameAs(fitted);
    }
  }

  private static JsonNode schema(String plural) throws IOException {
    try (var files = Files.list(Path.of("../../crds/generated"))) {
      Path crd = files.filter(file -> file.toString().contains(plural)).findFirst().orElseThrow();
      return new YAMLMapper()
          .readTree(crd.toFile())
          .at("/spec/versions/0/schema/openAPIV3Schema/properties/status");
    }
  }

  private static JsonNode filled(JsonNode schema, Random random) {
    return switch (schema.path("type").asText()) {
      case "object" -> {
        var object = NODES.objectNode();
        schema.path("properties").forEachEntry((key, one) -> object.set(key, filled(one, random)));
        yield object;
      }
      case "array" -> NODES.arrayNode().add(filled(schema.path("items"), random));
      case "boolean" -> NODES.booleanNode(true);
      case "string" ->
          schema.has("enum") ? schema.at("/enum/0") : NODES.textNode(odd(schema, random));
      default -> NODES.numberNode(1);
    };
  }

  private static String odd(JsonNode schema, Random random) {
    var text = new StringBuilder();
    while (text.length() <= schema.path("maxLength").asInt(8)) {
      text.append(PIECES.get(random.nextInt(PIECES.size())));
    }
    return text.toString();
  }

  /** Returns how many texts it has checked. */
  private static int check(JsonNode value, JsonNode schema, String path) {
    if (value.isTextual() && schema.has("maxLength")) {
      String text = value.asText();
      assertThat(text)
          .as(path)
          .hasSizeLessThanOrEqualTo(schema.get("maxLength").asInt())
          .doesNotContain("\u001b", "\0", "\r")
          .isEqualTo(new String(text.getBytes(UTF_8), UTF_8));
      return 1;
    }
    return value.isArray()
        ? value.valueStream().mapToInt(item -> check(item, schema.path("items"), path)).sum()
        : value
            .propertyStream()
            .mapToInt(
                field ->
                    check(
                        field.getValue(),
                        schema.path("properties").path(field.getKey()),
                        path + "." + field.getKey()))
            .sum();
  }
}
