package dev.mainstay.api.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Resources and chart values of the last release still work, or have an upgrade step. */
class ReleasedApiTest {
  private static final Path RELEASED = Path.of("src/test/resources/released");
  private static final Path CHART = Path.of("../helm/mainstay");
  private static final Path CHANGELOG = Path.of("../CHANGELOG.md");
  private static final String ADVICE =
      "released in %s, and now removed or changed without an upgrade step in CHANGELOG.md."
          + " See \"Compatibility\" in CONTRIBUTING.md";
  private static final ObjectMapper YAML = new YAMLMapper();

  @ParameterizedTest
  @ValueSource(strings = {"addresspools", "controlplaneendpoints", "etcdtopologies"})
  void crdKeepsItsNamesColumnsAndFields(String plural) throws IOException {
    // When
    JsonNode crd = YAML.readTree(Path.of("generated", plural + ".mainstay.dev.yaml").toFile());

    // Then
    assertKept(plural + "-names.txt", CrdNames.of(crd));
    assertKept(plural + ".txt", Schema.of(crd.at("/spec/versions/0/schema/openAPIV3Schema")));
  }

  @Test
  void chartKeepsItsValuesAndDefaults() throws IOException {
    // When
    Schema values =
        Schema.of(
            new ObjectMapper().readTree(CHART.resolve("values.schema.json").toFile()),
            YAML.readTree(CHART.resolve("values.yaml").toFile()));

    // Then
    assertKept("chart-values.txt", values);
  }

  private static void assertKept(String file, List<String> current) throws IOException {
    UpgradeSteps steps = UpgradeSteps.of(Files.readString(CHANGELOG));
    assertThat(steps.unlistedNames(released(file, current), current)).as(ADVICE, file).isEmpty();
  }

  private static void assertKept(String file, Schema current) throws IOException {
    UpgradeSteps steps = UpgradeSteps.of(Files.readString(CHANGELOG));
    var change = new SchemaChange(Schema.parse(released(file, current.lines())), current);
    assertThat(steps.unlistedFields(change.breaks())).as(ADVICE, file).isEmpty();
  }

  private static List<String> released(String file, List<String> current) throws IOException {
    if (Boolean.getBoolean("released.update")) {
      Files.write(RELEASED.resolve(file), current);
    }
    List<String> lines = Files.readAllLines(RELEASED.resolve(file));
    assertThat(lines).as(file).isNotEmpty();
    return lines;
  }
}
