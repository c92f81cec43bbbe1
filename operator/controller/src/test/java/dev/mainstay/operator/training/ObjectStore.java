package dev.mainstay.operator.training;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;

/**
 * Kubernetes objects by collection, which is the path of their list, and name. Versions,
 * generations, finalizers and watch events work as in an API server. There is no schema, no
 * defaults, no field ownership and no garbage collection.
 */
public final class ObjectStore {
  static final ObjectMapper JSON = new ObjectMapper();

  private static final String DELETED_AT = "deletionTimestamp";
  private static final List<String> SERVER_OWNED =
      List.of("uid", "creationTimestamp", "generation", "resourceVersion", DELETED_AT);

  private final Map<String, Map<String, ObjectNode>> collections = new LinkedHashMap<>();
  private final List<BiConsumer<String, ObjectNode>> watchers = new CopyOnWriteArrayList<>();
  private long version = 1;

  /** Called with the collection and an event, in the order of the changes; returns how to stop. */
  public Runnable watch(BiConsumer<String, ObjectNode> watcher) {
    watchers.add(watcher);
    return () -> watchers.remove(watcher);
  }

  synchronized long version() {
    return version;
  }

  public synchronized Optional<ObjectNode> get(String collection, String name) {
    return Optional.ofNullable(of(collection).get(name));
  }

  public synchronized List<ObjectNode> list(String collection) {
    return new ArrayList<>(of(collection).values());
  }

  /** The objects that a list or a watch is about. */
  synchronized List<ObjectNode> selected(ApiRequest request) {
    return collections.keySet().stream()
        .filter(request::covers)
        .flatMap(collection -> list(collection).stream())
        .filter(request::selects)
        .toList();
  }

  /** Stores the object of a manifest. */
  public ObjectNode put(String collection, String json) {
    return put(collection, parsed(json));
  }

  /** Replaces everything except the fields that the server owns. An equal object is not written. */
  synchronized ObjectNode put(String collection, ObjectNode wanted) {
    ObjectNode metadata = wanted.withObject("/metadata");
    if (!metadata.has("name")) {
      metadata.put("name", metadata.path("generateName").asText("object-") + (version + 1));
    }
    String name = metadata.get("name").asText();
    ObjectNode old = of(collection).get(name);
    ObjectNode next = wanted.deepCopy();
    ObjectNode owned = next.withObject("/metadata");
    owned.remove("managedFields");
    if (old != null) {
      for (String field : SERVER_OWNED) {
        owned.remove(field);
        Optional.ofNullable(old.get("metadata").get(field)).ifPresent(v -> owned.set(field, v));
      }
      if (!next.has("status") && old.has("status")) {
        next.set("status", old.get("status"));
      }
      if (next.equals(old)) {
        return old;
      }
    }
    boolean sameSpec = old != null && Objects.equals(old.get("spec"), next.get("spec"));
    owned.put("uid", old == null ? "uid-" + version : owned.get("uid").asText());
    owned.put("creationTimestamp", old == null ? now() : owned.get("creationTimestamp").asText());
    owned.put("generation", generation(old) + (sameSpec ? 0 : 1));
    return store(collection, next);
  }

  /** Applies a JSON merge patch. Throws NoSuchElementException if the object does not exist. */
  public synchronized ObjectNode patch(String collection, String name, String json) {
    return put(collection, merged(get(collection, name).orElseThrow(), parsed(json)));
  }

  /** RFC 7386: null removes a field, and a list replaces the old one. */
  static ObjectNode merged(ObjectNode old, JsonNode patch) {
    ObjectNode next = old.deepCopy();
    patch
        .properties()
        .forEach(
            field -> {
              JsonNode value = field.getValue();
              if (value.isNull()) {
                next.remove(field.getKey());
              } else if (value.isObject()) {
                JsonNode before = next.get(field.getKey());
                next.set(
                    field.getKey(),
                    merged(before instanceof ObjectNode o ? o : JSON.createObjectNode(), value));
              } else {
                next.set(field.getKey(), value);
              }
            });
    return next;
  }

  /** Deletes an object. An object with finalizers stays until the last finalizer is removed. */
  public synchronized Optional<ObjectNode> delete(String collection, String name) {
    return get(collection, name)
        .map(
            old -> {
              if (old.get("metadata").has(DELETED_AT)) {
                return old;
              }
              ObjectNode next = old.deepCopy();
              next.withObject("/metadata")
                  .put(DELETED_AT, now())
                  .put("generation", generation(old) + 1);
              return store(collection, next);
            });
  }

  /** Replaces the status alone; empty if there is no such object. */
  synchronized Optional<ObjectNode> status(String collection, String name, JsonNode status) {
    return get(collection, name)
        .map(
            object -> {
              ObjectNode next = object.deepCopy();
              next.set("status", status);
              return put(collection, next);
            });
  }

  private ObjectNode store(String collection, ObjectNode next) {
    ObjectNode metadata = next.withObject("/metadata");
    metadata.put("resourceVersion", String.valueOf(++version));
    String name = metadata.get("name").asText();
    boolean gone = metadata.has(DELETED_AT) && metadata.path("finalizers").isEmpty();
    ObjectNode old = gone ? of(collection).remove(name) : of(collection).put(name, next);
    ObjectNode event = JSON.createObjectNode();
    event.put("type", gone ? "DELETED" : old == null ? "ADDED" : "MODIFIED");
    event.set("object", next);
    watchers.forEach(w -> w.accept(collection, event));
    return next;
  }

  private Map<String, ObjectNode> of(String collection) {
    return collections.computeIfAbsent(collection, c -> new LinkedHashMap<>());
  }

  private static ObjectNode parsed(String json) {
    try {
      return (ObjectNode) JSON.readTree(json);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(json, e);
    }
  }

  private static String now() {
    return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
  }

  private static long generation(ObjectNode old) {
    return old == null ? 0 : old.at("/metadata/generation").asLong();
  }
}
