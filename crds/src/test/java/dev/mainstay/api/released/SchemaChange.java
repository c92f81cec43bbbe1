package dev.mainstay.api.released;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the changes after which a document for the released schema is refused, or means something
 * else. A change that cannot be shown to be harmless, such as another pattern, counts as one.
 */
record SchemaChange(Schema released, Schema current) {
  /** Excludes "?", because that operator would take the guard for a part of its condition. */
  private static final Pattern GUARDED = Pattern.compile("!has\\(self(\\.\\w+)\\) \\|\\| [^?]*");

  List<String> breaks() {
    return released.fields().keySet().stream().flatMap(path -> breaksAt(path).stream()).toList();
  }

  private List<String> breaksAt(String path) {
    JsonNode before = released.fields().get(path);
    JsonNode after = current.fields().get(path);
    if (after == null) {
      // One upgrade step for a removed object is enough for all its fields.
      String parent = path.replaceFirst("(\\.[^.\\[{]+|\\[]|\\{})$", "");
      return current.fields().containsKey(parent) ? List.of(path + ": removed") : List.of();
    }
    Set<String> keywords = new TreeSet<>();
    before.fieldNames().forEachRemaining(keywords::add);
    after.fieldNames().forEachRemaining(keywords::add);
    List<String> breaks = new ArrayList<>();
    for (String keyword : keywords) {
      JsonNode was = before.path(keyword);
      JsonNode now = after.path(keyword);
      if (!was.equals(now) && !isHarmless(path, keyword, was, now)) {
        breaks.add("%s: %s was %s and is %s".formatted(path, keyword, show(was), show(now)));
      }
    }
    return List.copyOf(breaks);
  }

  private boolean isHarmless(String path, String keyword, JsonNode was, JsonNode now) {
    boolean dropped = now.isMissingNode();
    return switch (keyword) {
      case "maximum", "maxLength", "maxItems", "maxProperties" ->
          dropped || (was.isNumber() && now.asDouble() >= was.asDouble());
      case "minimum", "minLength", "minItems", "minProperties" ->
          dropped || (was.isNumber() && now.asDouble() <= was.asDouble());
      case "enum", "anyOf" -> dropped || (was.isArray() && items(now).containsAll(items(was)));
      case "pattern", "format", "uniqueItems", "additionalProperties" -> dropped;
      case "required" -> items(was).containsAll(items(now));
      case Schema.RULES ->
          now.valueStream().allMatch(r -> items(was).contains(r) || needsNewField(path, r));
      default -> false;
    };
  }

  /** Such a rule holds for every old document, unless a default gives it the field. */
  private boolean needsNewField(String path, JsonNode rule) {
    Matcher guard = GUARDED.matcher(rule.asText());
    if (!guard.matches()) {
      return false;
    }
    String field = path + guard.group(1);
    JsonNode keywords = current.fields().get(field);
    return !released.fields().containsKey(field) && keywords != null && !keywords.has("default");
  }

  private static List<JsonNode> items(JsonNode list) {
    return list.valueStream().toList();
  }

  private static String show(JsonNode value) {
    return value.isMissingNode() ? "not set" : value.toString();
  }
}
