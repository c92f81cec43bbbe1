package dev.mainstay.api.v1alpha1;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the generated part of {@code docs/api.md} from CRDs. It leaves the status to {@code
 * kubectl explain}, and the form of names to the API server's messages.
 */
final class ApiReference {
  /** The text above this line is written by hand. */
  static final String MARKER =
      "<!-- The rest is generated from the records in crds: ./mvnw -pl crds test -Dgolden.update=true -->\n";

  /** Has the fields of Kubernetes' label selector, which need no rows. */
  private static final String SELECTOR = ".nodeSelector";

  private ApiReference() {}

  /** A field with its full path, such as {@code spec.virtualIPs[].address}. */
  record Field(String path, JsonNode schema, boolean required) {
    String description() {
      return schema.path("description").asText();
    }
  }

  /** Returns the page with its generated part replaced. */
  static String page(String old, List<JsonNode> crds) {
    int marker = old.indexOf(MARKER);
    if (marker < 0) {
      throw new IllegalArgumentException("docs/api.md lacks the line " + MARKER);
    }
    return old.substring(0, marker)
        + MARKER
        + crds.stream().map(ApiReference::kind).collect(joining());
  }

  /** The fields below {@code part}, which is spec or status; each parent before its children. */
  static List<Field> fields(JsonNode crd, String part) {
    List<Field> found = new ArrayList<>();
    collect(schema(crd).path("properties").path(part), part, found);
    return found;
  }

  private static JsonNode schema(JsonNode crd) {
    return crd.at("/spec/versions/0/schema/openAPIV3Schema");
  }

  private static void collect(JsonNode schema, String path, List<Field> found) {
    if (schema.has("items")) {
      collect(schema.get("items"), path + "[]", found);
    }
    for (var property : schema.path("properties").properties()) {
      String name = property.getKey();
      boolean required =
          schema.path("required").valueStream().anyMatch(field -> field.asText().equals(name));
      found.add(new Field(path + "." + name, property.getValue(), required));
      collect(property.getValue(), path + "." + name, found);
    }
  }

  private static String kind(JsonNode crd) {
    return """

    ## %s

    Short name: %s. Columns of `kubectl get`: %s.

    | field of `spec` | values | default | description |
    |---|---|---|---|
    %s
    The API server also refuses a resource with these messages:

    %s"""
        .formatted(
            crd.at("/spec/names/kind").asText(),
            codes(crd.at("/spec/names/shortNames")),
            columns(crd),
            fields(crd, "spec").stream()
                .filter(field -> !field.path().contains(SELECTOR + "."))
                .map(ApiReference::row)
                .collect(joining()),
            rules(crd));
  }

  private static String columns(JsonNode crd) {
    String usual = columns(crd, 0);
    String wide = columns(crd, 1);
    return wide.isEmpty() ? usual : usual + ". `-o wide` adds " + wide;
  }

  private static String columns(JsonNode crd, int priority) {
    return crd.at("/spec/versions/0/additionalPrinterColumns")
        .valueStream()
        .filter(column -> column.path("priority").asInt() == priority)
        .map(column -> code(column.required("name")))
        .collect(joining(", "));
  }

  /**
   * The first sentence of a message names the limit, and the others say how to correct it. The
   * rules of selectors stand once, at the top of the page.
   */
  private static String rules(JsonNode crd) {
    return schema(crd).findValues("x-kubernetes-validations").stream()
        .flatMap(JsonNode::valueStream)
        .map(rule -> rule.required("message").asText().replaceFirst("\\. [A-Z].*", "."))
        .filter(message -> !message.contains("matchExpressions"))
        .distinct()
        .map(message -> "- " + prose(message) + "\n")
        .collect(joining());
  }

  private static String row(Field field) {
    JsonNode schema = field.schema();
    // The default of an object only repeats those of its fields.
    boolean showsDefault = schema.has("default") && !schema.has("properties");
    List<String> cells =
        List.of(
            "`" + field.path().substring("spec.".length()) + "`",
            field.path().endsWith(SELECTOR) ? "selector" : values(schema),
            showsDefault ? code(schema.get("default")) : field.required() ? "required" : "",
            prose(field.description()));
    return cells.stream()
        .map(cell -> cell.replace("|", "\\|"))
        .collect(joining(" | ", "| ", " |\n"));
  }

  private static String values(JsonNode schema) {
    String type = schema.path("type").asText();
    return switch (type) {
      case "integer" -> range(schema, "minimum", "maximum");
      case "array" ->
          "%s %ss".formatted(range(schema, "minItems", "maxItems"), values(schema.get("items")));
      default -> schema.has("enum") ? codes(schema.get("enum")) : type;
    };
  }

  /** {@link CrdGoldenTest} checks that each number and list has an upper bound. */
  private static String range(JsonNode schema, String min, String max) {
    return (schema.has(min) ? number(schema.get(min)) + " to " : "up to ")
        + number(schema.required(max));
  }

  /** The generator writes bounds as floating-point numbers, such as 1.0E5. */
  private static String number(JsonNode value) {
    return value.decimalValue().stripTrailingZeros().toPlainString();
  }

  private static String codes(JsonNode values) {
    return values.valueStream().map(ApiReference::code).collect(joining(", "));
  }

  private static String code(JsonNode value) {
    return "`" + (value.isTextual() ? value.asText() : value.toString()) + "`";
  }

  private static String prose(String text) {
    return text.replace("<", "&lt;").replace("*", "\\*").replace('\n', ' ');
  }
}
