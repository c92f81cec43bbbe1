package dev.mainstay.api.released;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A JSON schema without descriptions and messages.
 *
 * @param fields the keywords of each field by its path. {@code $} is the root, {@code []} an item
 *     of a list, and <code>{}</code> a value of a map
 */
record Schema(Map<String, JsonNode> fields) {
  static final String RULES = "x-kubernetes-validations";
  private static final ObjectMapper JSON = new ObjectMapper();

  static Schema of(JsonNode schema) {
    return of(schema, MissingNode.getInstance());
  }

  /** For a chart, whose defaults are not in its schema. */
  static Schema of(JsonNode schema, JsonNode defaults) {
    Map<String, JsonNode> fields = new TreeMap<>();
    collect("$", schema, defaults, fields);
    return new Schema(fields);
  }

  static Schema parse(List<String> lines) throws IOException {
    Map<String, JsonNode> fields = new TreeMap<>();
    for (String line : lines) {
      String[] parts = line.split(" ", 2);
      fields.put(parts[0], JSON.readTree(parts[1]));
    }
    return new Schema(fields);
  }

  List<String> lines() {
    return fields.entrySet().stream().map(f -> f.getKey() + " " + f.getValue()).toList();
  }

  private static void collect(
      String path, JsonNode schema, JsonNode defaults, Map<String, JsonNode> fields) {
    ObjectNode keywords = schema.deepCopy();
    keywords.remove(List.of("$schema", "title", "description", "properties"));
    fields.put(path, keywords);
    if (!schema.has("properties") && !defaults.isMissingNode()) {
      keywords.set("default", defaults);
    }
    if (schema.has(RULES)) {
      ArrayNode rules = keywords.putArray(RULES);
      schema.get(RULES).forEach(rule -> rules.add(rule.get("rule")));
    }
    for (var child : schema.path("properties").properties()) {
      collect(path + "." + child.getKey(), child.getValue(), defaults.path(child.getKey()), fields);
    }
    for (var element : Map.of("items", "[]", "additionalProperties", "{}").entrySet()) {
      if (schema.get(element.getKey()) instanceof ObjectNode child) {
        keywords.put(element.getKey(), "schema");
        collect(path + element.getValue(), child, MissingNode.getInstance(), fields);
      }
    }
  }
}
