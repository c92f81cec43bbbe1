package dev.mainstay.api.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Resources, chart values and Java programs that were written for the last release still work. */
class ReleasedApiTest {
  private static final Path RELEASED = Path.of("src/test/resources/released");
  private static final Path CHART = Path.of("../helm/mainstay");
  private static final Path SOURCES = Path.of("src/main/java");
  private static final String ADVICE =
      "released in %s, and now removed or changed. See \"Compatibility\" in CONTRIBUTING.md";
  private static final ObjectMapper YAML = new YAMLMapper();

  @ParameterizedTest
  @ValueSource(strings = {"addresspools", "controlplaneendpoints", "etcdtopologies"})
  void crdKeepsItsNamesColumnsAndFields(String plural) throws IOException {
    // When
    JsonNode crd = YAML.readTree(Path.of("generated", plural + ".mainstay.dev.yaml").toFile());

    // Then
    assertKept(plural + "-names.txt", Signatures.ofCrd(crd));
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

  @Test
  void javaTypesKeepTheirPublicMembers() throws Exception {
    // When
    List<String> members = new ArrayList<>();
    for (String name : typeNames()) {
      members.addAll(Signatures.ofType(Class.forName(name)));
    }

    // Then
    assertKept("java.txt", members);
  }

  private static List<String> typeNames() throws IOException {
    try (Stream<Path> files = Files.walk(SOURCES)) {
      return files
          .map(file -> SOURCES.relativize(file).toString())
          .filter(file -> file.endsWith(".java") && !file.endsWith("-info.java"))
          .map(file -> file.replace(".java", "").replace('/', '.'))
          .sorted()
          .toList();
    }
  }

  private static void assertKept(String file, List<String> current) throws IOException {
    assertThat(released(file, current).stream().filter(line -> !current.contains(line)))
        .as(ADVICE, file)
        .isEmpty();
  }

  private static void assertKept(String file, Schema current) throws IOException {
    Schema released = Schema.parse(released(file, current.lines()));
    assertThat(new SchemaChange(released, current).breaks()).as(ADVICE, file).isEmpty();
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
