package dev.mainstay.api.v1alpha1;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/** Writes the text of {@code docs/api.md} from CRDs. */
final class ApiReference {
  private static final String HEAD =
      """
      # API reference

      This page is generated from the CRDs. To change it, change the records in `crds`, and run
      `./mvnw -pl crds test -Dgolden.update=true`.

      `[]` marks the items of a list. A required field is required only if its parent is there.
      """;

  private ApiReference() {}

  /** A field with its full path, such as {@code spec.virtualIPs[].address}. */
  record Field(String path, JsonNode schema, boolean required) {
    String description() {
      return schema.path("description").asText();
    }
  }

  static String page(List<JsonNode> crds) {
    return HEAD + crds.stream().map(ApiReference::kind).collect(joining());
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
    String kind = crd.at("/spec/names/kind").asText();
    var text = new StringBuilder("\n## " + kind + "\n\n");
    text.append(
        "API version: `%s/%s`. Scope: %s. Short name: %s.\n"
            .formatted(
                crd.at("/spec/group").asText(),
                crd.at("/spec/versions/0/name").asText(),
                crd.at("/spec/scope").asText(),
                codes(crd.at("/spec/names/shortNames"))));
    for (String part : List.of("spec", "status")) {
      text.append("\n### %s %s\n\n".formatted(kind, part));
      text.append("| field | type | default | limits | description |\n|---|---|---|---|---|\n");
      fields(crd, part).forEach(field -> text.append(row(field)));
    }
    List<JsonNode> rules = schema(crd).findValues("x-kubernetes-validations");
    if (!rules.isEmpty()) {
      text.append("\n### %s rules\n\n".formatted(kind));
      text.append("The API server also refuses a resource with one of these messages:\n\n");
      rules.stream()
          .flatMap(JsonNode::valueStream)
          .map(rule -> rule.required("message").asText())
          .distinct()
          .forEach(message -> text.append("- " + prose(message) + "\n"));
    }
    return text.toString();
  }

  private static String row(Field field) {
    JsonNode schema = field.schema();
    // The default of an object only repeats those of its fields.
    boolean showsDefault = schema.has("default") && !schema.has("properties");
    List<String> cells =
        List.of(
            "`" + field.path() + "`",
            type(schema),
            showsDefault ? code(schema.get("default")) : field.required() ? "required" : "",
            limits(schema),
            prose(field.description()));
    return cells.stream()
        .map(cell -> cell.replace("|", "\\|"))
        .collect(joining(" | ", "| ", " |\n"));
  }

  private static String type(JsonNode schema) {
    if (schema.has("items")) {
      return "list of " + type(schema.get("items"));
    }
    if (schema.has("additionalProperties")) {
      return "map of " + type(schema.get("additionalProperties"));
    }
    return schema.path("type").asText();
  }

  private static String limits(JsonNode schema) {
    List<String> limits =
        List.of(
            codes(schema.path("enum")),
            range(schema, "minimum", "maximum", ""),
            range(schema, "minLength", "maxLength", " characters"),
            range(schema, "minItems", "maxItems", " items"),
            range(schema, "minProperties", "maxProperties", " entries"),
            schema.has("pattern") ? "matches " + code(schema.get("pattern")) : "",
            limitsOfEach(schema.path("items")),
            limitsOfEach(schema.path("additionalProperties")));
    return limits.stream().filter(limit -> !limit.isEmpty()).collect(joining("; "));
  }

  private static String limitsOfEach(JsonNode schema) {
    String limits = schema.isObject() ? limits(schema) : "";
    return limits.isEmpty() ? "" : "each " + limits;
  }

  private static String range(JsonNode schema, String min, String max, String unit) {
    if (schema.has(min) && schema.has(max)) {
      return number(schema.get(min)) + " to " + number(schema.get(max)) + unit;
    }
    if (schema.has(max)) {
      return "at most " + number(schema.get(max)) + unit;
    }
    return schema.has(min) ? "at least " + number(schema.get(min)) + unit : "";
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
