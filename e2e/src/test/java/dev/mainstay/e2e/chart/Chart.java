package dev.mainstay.e2e.chart;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.marcnuri.helm.Helm;
import dev.mainstay.e2e.Mainstay;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Renders the chart of this repository like {@code helm template}. */
public final class Chart {
  static final Path FOLDER = Path.of("../helm/mainstay").toAbsolutePath().normalize();

  /** Refuses a key that occurs twice, as Flux and the strict validation of the API server do. */
  static final ObjectMapper YAML =
      new ObjectMapper(new YAMLFactory().enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION));

  private static final String NAMESPACE = "mainstay-system";

  private Chart() {}

  /** Returns all objects in their rendered order. Throws if Helm refuses the values. */
  public static List<JsonNode> render(Map<String, Object> values) {
    return render(NAMESPACE, values);
  }

  /** Does the same for another namespace. */
  public static List<JsonNode> render(String namespace, Map<String, Object> values) {
    return render(FOLDER, namespace, values);
  }

  /** Does the same for the chart in another folder. */
  static List<JsonNode> render(Path folder, Map<String, Object> values) {
    return render(folder, NAMESPACE, values);
  }

  private static List<JsonNode> render(Path folder, String namespace, Map<String, Object> values) {
    var command =
        new Helm(folder)
            .template()
            .withName("mainstay")
            .withNamespace(namespace)
            .withKubeVersion("1.31.0");
    dev.mainstay.e2e.Helm.image(Mainstay.IMAGE).forEach(command::set);
    values.forEach(command::set);
    // The result is null if there is no object.
    return documents(Objects.toString(command.call(), ""));
  }

  /** Copies the chart into a folder, replaces a text in one file, and returns the copy. */
  public static Path edited(Path folder, String file, String text, String replacement)
      throws IOException {
    Path copy = copyTo(folder.resolve("mainstay"));
    Files.writeString(
        copy.resolve(file), Files.readString(FOLDER.resolve(file)).replace(text, replacement));
    return copy;
  }

  static Path copyTo(Path copy) throws IOException {
    try (Stream<Path> files = Files.walk(FOLDER)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(FOLDER.relativize(file)));
      }
    }
    return copy;
  }

  public static List<JsonNode> ofKind(List<JsonNode> objects, String kind) {
    return objects.stream().filter(o -> o.path("kind").asText().equals(kind)).toList();
  }

  static JsonNode one(List<JsonNode> objects, String kind) {
    List<JsonNode> found = ofKind(objects, kind);
    if (found.size() != 1) {
      throw new AssertionError(found.size() + " objects of kind " + kind + ", not one");
    }
    return found.getFirst();
  }

  /** Returns the pod spec of the operator. */
  static JsonNode podOf(List<JsonNode> objects) {
    return one(objects, "DaemonSet").at("/spec/template/spec");
  }

  /** Returns the environment variables with a direct value, by name. */
  static Map<String, String> environment(JsonNode container) {
    return container
        .path("env")
        .valueStream()
        .filter(e -> e.has("value"))
        .collect(Collectors.toMap(e -> e.path("name").asText(), e -> e.path("value").asText()));
  }

  static List<JsonNode> documents(String yaml) {
    List<JsonNode> objects = new ArrayList<>();
    try (var parser = YAML.getFactory().createParser(yaml)) {
      YAML.readValues(parser, JsonNode.class).forEachRemaining(objects::add);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    objects.removeIf(o -> o.isNull() || o.isEmpty());
    return objects;
  }

  static List<String> texts(JsonNode array) {
    return StreamSupport.stream(array.spliterator(), false).map(JsonNode::asText).toList();
  }
}
