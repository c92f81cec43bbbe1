package dev.mainstay.api.released;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Lists what users can refer to, so that an addition only adds lines, and a break loses one. */
final class Signatures {
  private static final Set<String> OF_EVERY_OBJECT = Set.of("equals", "hashCode", "toString");

  private Signatures() {}

  /** All of a CRD except its schemas. Columns have their position, because scripts count them. */
  static List<String> ofCrd(JsonNode crd) {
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

  /** A public type with its supertypes, its public members and its nested types. */
  static List<String> ofType(Class<?> type) {
    if (!Modifier.isPublic(type.getModifiers())) {
      return List.of();
    }
    Stream<String> own =
        Stream.of(
                Stream.of(type.toGenericString()),
                Stream.concat(
                        Stream.of(type.getGenericSuperclass()).filter(Objects::nonNull),
                        Stream.of(type.getGenericInterfaces()))
                    .map(parent -> "is " + parent.getTypeName()),
                Stream.of(type.getConstructors()).map(Signatures::constructor),
                Stream.of(type.getDeclaredFields())
                    .filter(f -> Modifier.isPublic(f.getModifiers()))
                    .map(Field::toGenericString),
                Stream.of(type.getDeclaredMethods())
                    .filter(m -> Modifier.isPublic(m.getModifiers()) && !m.isSynthetic())
                    .filter(m -> !OF_EVERY_OBJECT.contains(m.getName()))
                    .map(Method::toGenericString))
            .flatMap(lines -> lines)
            .map(line -> type.getName() + ": " + line.replace(type.getName() + ".", ""))
            .map(line -> line.replaceAll("public |java\\.lang\\.|dev\\.mainstay\\.api\\.", ""));
    Stream<String> nested = Stream.of(type.getDeclaredClasses()).flatMap(t -> ofType(t).stream());
    return Stream.concat(own, nested).sorted().toList();
  }

  /** The names show it if two components of a record that have one type change places. */
  private static String constructor(Constructor<?> constructor) {
    return Stream.of(constructor.getParameters())
        .map(Parameter::getName)
        .collect(joining(",", constructor.toGenericString() + " of (", ")"));
  }
}
