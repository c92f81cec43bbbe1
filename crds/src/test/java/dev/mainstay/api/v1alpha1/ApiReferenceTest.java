package dev.mainstay.api.v1alpha1;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.fabric8.kubernetes.client.CustomResource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The fields in {@code docs/api.md} are golden. {@code -Dgolden.update=true} writes them again. */
class ApiReferenceTest {
  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
  private static final Path GENERATED = Path.of("target/classes/META-INF/fabric8");
  private static final Path PAGE = Path.of("../docs/api.md");

  @Test
  void pageMatchesTheCrds() throws IOException {
    // When
    String text = ApiReference.page(Files.readString(PAGE), crds());

    // Then
    if (Boolean.getBoolean("golden.update")) {
      Files.writeString(PAGE, text);
    }
    assertThat(PAGE)
        .as("run ./mvnw -pl crds test -Dgolden.update=true and review the diff")
        .hasContent(text);
  }

  /** The description is all that a user can read about a field of the status. */
  @Test
  void everyFieldHasADescription() throws IOException {
    // When
    List<ApiReference.Field> fields = new ArrayList<>();
    for (JsonNode crd : crds()) {
      fields.addAll(ApiReference.fields(crd, "spec"));
      fields.addAll(ApiReference.fields(crd, "status"));
    }

    // Then
    assertThat(fields).isNotEmpty();
    assertThat(fields)
        .filteredOn(field -> field.description().isBlank())
        .extracting(ApiReference.Field::path)
        .isEmpty();
  }

  private static List<JsonNode> crds() throws IOException {
    List<JsonNode> crds = new ArrayList<>();
    for (Class<?> kind : CrdGoldenTest.kinds().toList()) {
      Path file = GENERATED.resolve(CustomResource.getCRDName(kind) + "-v1.yml");
      crds.add(CrdGoldenTest.inDeclaredColumnOrder(YAML.readTree(file.toFile()), kind));
    }
    return crds;
  }
}
