package dev.mainstay.operator.kube;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.mainstay.operator.status.Excerpt;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.CustomResource;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads one of Mainstay's resources, whatever its spec and status contain. An exception would fail
 * the list or the watch of all resources of the kind.
 */
final class ResourceReader<S, T, R extends CustomResource<S, T>> extends JsonDeserializer<R> {
  private static final String UNKNOWN = "Unknown";
  private static final int MAX_VALUE = 100;

  private final Supplier<R> empty;
  private final Class<S> specType;
  private final Class<T> statusType;

  ResourceReader(Supplier<R> empty, Class<S> specType, Class<T> statusType) {
    this.empty = empty;
    this.specType = specType;
    this.statusType = statusType;
  }

  @Override
  public R deserialize(JsonParser parser, DeserializationContext context) throws IOException {
    JsonNode json = context.readTree(parser);
    R resource = empty.get();
    resource.setMetadata(context.readTreeAsValue(json.get("metadata"), ObjectMeta.class));
    if (json.get("spec") instanceof ObjectNode spec) { // a bookmark event has none
      resource.setSpec(read(context, spec, specType, fault -> markSpec(resource, spec, fault)));
    }
    if (json.get("status") instanceof ObjectNode status) {
      resource.setStatus(read(context, status, statusType, fault -> mendStatus(status, fault)));
    }
    return resource;
  }

  /** This ends, because {@code mend} takes one faulty value out of the JSON each time. */
  private static <V> V read(
      DeserializationContext context, ObjectNode json, Class<V> type, Consumer<Fault> mend)
      throws IOException {
    while (!json.isEmpty()) {
      try {
        return context.readTreeAsValue(json, type);
      } catch (JsonMappingException e) {
        mend.accept(Fault.of(e));
      }
    }
    return context.readTreeAsValue(json, type);
  }

  private static void markSpec(HasMetadata resource, ObjectNode spec, Fault fault) {
    String field = "spec" + fault.at.toString().replaceAll("/(\\d+)", "[$1]").replace('/', '.');
    String value = Excerpt.cut(spec.at(fault.at).toString(), MAX_VALUE, "...");
    String why =
        fault.known.isEmpty()
            ? "which this operator cannot read"
            : "but this operator supports only " + String.join(", ", fault.known);
    Unreadable.mark(resource, field, "%s is %s, %s".formatted(field, value, why));
    // The fields of a list's entry are required, so the whole entry has to go.
    remove(spec, fault.isInEntry() ? fault.at.head() : fault.at);
  }

  /** The field may be required, so its record goes with it. The leader writes that anew. */
  private static void mendStatus(ObjectNode status, Fault fault) {
    if (fault.at.matches() || !(status.at(fault.at.head()) instanceof ObjectNode parent)) {
      remove(status, fault.at);
    } else if (fault.known.contains(UNKNOWN)) {
      parent.put(fault.at.last().getMatchingProperty(), UNKNOWN);
    } else {
      remove(status, fault.at.head().matches() ? fault.at : fault.at.head());
    }
  }

  private static void remove(ObjectNode root, JsonPointer at) {
    if (at.matches() || root.at(at).isMissingNode()) {
      root.removeAll();
    } else if (root.at(at.head()) instanceof ArrayNode list) {
      list.remove(at.last().getMatchingIndex());
    } else {
      root.withObject(at.head()).remove(at.last().getMatchingProperty());
    }
  }

  /** {@code known}: the values that the field can have; empty unless it is an enum. */
  private record Fault(JsonPointer at, List<String> known) {
    static Fault of(JsonMappingException error) {
      JsonPointer at = JsonPointer.empty();
      for (var step : error.getPath()) {
        at =
            step.getIndex() < 0
                ? at.appendProperty(step.getFieldName())
                : at.appendIndex(step.getIndex());
      }
      return new Fault(
          at,
          error instanceof InvalidFormatException format && format.getTargetType().isEnum()
              ? Stream.of(format.getTargetType().getEnumConstants()).map(Object::toString).toList()
              : List.of());
    }

    boolean isInEntry() {
      return !at.matches() && !at.head().matches() && at.head().last().mayMatchElement();
    }
  }
}
