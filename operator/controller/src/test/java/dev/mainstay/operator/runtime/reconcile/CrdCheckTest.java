package dev.mainstay.operator.runtime.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The CRDs of the cluster may be older than the operator. */
class CrdCheckTest {
  private static final String NAME = "controlplaneendpoints.mainstay.dev";

  private final JsonNode crd = read();

  @Test
  void ownDefinitionHasAllFields() {
    assertThat(CrdCheck.missing(crd, CrdCheck.fields(NAME))).isEmpty();
  }

  @Test
  void missingFieldsAreNamed() {
    // Given
    ObjectNode spec =
        (ObjectNode) crd.at("/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties");
    spec.remove("kubeVip");

    // When
    List<String> missing = CrdCheck.missing(crd, CrdCheck.fields(NAME));

    // Then
    assertThat(missing).startsWith("spec.kubeVip").contains("spec.kubeVip.bgp.peers.address");
    assertThat(CrdCheck.complaint(NAME, missing))
        .hasValueSatisfying(
            text ->
                assertThat(text).contains(NAME, "lacks spec.kubeVip and ", "crds.enabled=true"));
  }

  private static JsonNode read() {
    try {
      return new ObjectMapper(new YAMLFactory())
          .readTree(Path.of("../../crds/generated", NAME + ".yaml").toFile());
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }
}
