package dev.mainstay.api.v1alpha1;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeSelectorTest {
  private static final YAMLMapper YAML = new YAMLMapper();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}        | []                                                             | true
          {}        | [{key: host, operator: In, values: [a, b]}]                    | true
          {}        | [{key: host, operator: In, values: [b]}]                       | false
          {}        | [{key: rack, operator: In, values: [""]}]                      | false
          {}        | [{key: host, operator: NotIn, values: [a]}]                    | false
          {}        | [{key: host, operator: NotIn, values: [b]}]                    | true
          {}        | [{key: rack, operator: NotIn, values: [a]}]                    | true
          {}        | [{key: edge, operator: Exists}]                                | true
          {}        | [{key: edge, operator: Exists}, {key: rack, operator: Exists}] | false
          {}        | [{key: edge, operator: DoesNotExist}]                          | false
          {host: a} | [{key: rack, operator: DoesNotExist}]                          | true
          {host: b} | [{key: rack, operator: DoesNotExist}]                          | false
          """)
  void nodeMustMatchAllLabelsAndExpressions(String labels, String expressions, boolean selected)
      throws IOException {
    var spec =
        YAML.readValue(
            "nodeSelector: {matchLabels: %s, matchExpressions: %s}".formatted(labels, expressions),
            AddressPoolSpec.class);

    assertThat(spec.selects(Map.of("host", "a", "edge", ""))).isEqualTo(selected);
  }

  @ParameterizedTest
  @CsvSource({"addresspools, false", "controlplaneendpoints, true", "etcdtopologies, true"})
  void onlyPoolsTakeExpressions(String plural, boolean refused) throws IOException {
    JsonNode selector =
        YAML.readTree(Path.of("generated", plural + ".mainstay.dev.yaml").toFile())
            .findPath("nodeSelector");

    assertThat(selector.has("x-kubernetes-validations")).isEqualTo(refused);
    assertThat(selector.has("required")).isEqualTo(refused);
  }

  /** An older CRD would refuse them. */
  @Test
  void unusedFieldsAreNotWritten() throws IOException {
    var spec = YAML.readValue("nodeSelector: {matchLabels: {a: b}}", AddressPoolSpec.class);

    assertThat(YAML.writeValueAsString(spec))
        .doesNotContain("matchExpressions", "shareAcrossNamespaces");
  }
}
