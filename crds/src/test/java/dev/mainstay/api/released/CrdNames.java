package dev.mainstay.api.released;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lists what users can refer to, so that an addition only adds lines, and a break loses one. */
final class CrdNames {
  private CrdNames() {}

  /** All of a CRD except its schemas. Columns have their position, because scripts count them. */
  static List<String> of(JsonNode crd) {
    JsonNode spec = crd.path("spec");
    List<String> lines = new ArrayList<>();
    lines.add("group " + spec.path("group").asText());
    lines.add("scope " + spec.path("scope").asText());
    for (var names : spec.path("names").properties()) {
      JsonNode value = names.getValue();
      (value.isArray() ? value.valueStream() : Stream.of(value))
          .forEach(name -> lines.add(names.getKey() + " " + name.asText()));
    }
    for (JsonNode version : spec.path("versions")) {
      String name = version.path("name").asText();
      lines.add(name + " served " + version.path("served"));
      version.path("subresources").fieldNames().forEachRemaining(s -> lines.add(name + " /" + s));
      int position = 0;
      for (JsonNode column : version.path("additionalPrinterColumns")) {
        lines.add(
            "%s column %d %s %s %s priority %d"
                .formatted(
                    name,
                    ++position,
                    column.path("name").asText(),
                    column.path("type").asText(),
                    column.path("jsonPath").asText(),
                    column.path("priority").asInt()));
      }
    }
    return lines;
  }

  /** What users call the thing that a line describes: a column's name, or else the line's value. */
  static String nameIn(String line) {
    String[] words = line.split(" ", -1);
    return switch (words[1]) {
      case "column" -> words[3];
      case "served" -> words[0];
      default -> words[1];
    };
  }
}
