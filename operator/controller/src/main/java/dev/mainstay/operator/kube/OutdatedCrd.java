package dev.mainstay.operator.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Lets the operator work with a CRD that is older than itself. Server-side apply refuses a whole
 * status for one unknown field. So such fields are left out, and the leader keeps them in memory.
 * Each write tries them again.
 *
 * <p>What must be stored before an action, such as a drain's permit, belongs to a field of the spec
 * that the same CRD brings.
 */
public final class OutdatedCrd {
  private static final Pattern LIST_KEY = Pattern.compile("\\[[^]]*]");
  private static final Pattern UNKNOWN =
      Pattern.compile("\\.(status\\.[\\w.]+): field not declared in schema");

  /** The API server names only one field of each object at a time. */
  private static final int ATTEMPTS = 16;

  private static final KubeJson JSON = new KubeJson();

  /** By name. */
  private final Map<String, Shortened> statuses = new ConcurrentHashMap<>();

  private record Shortened(@Nullable Object stored, @Nullable Object whole) {}

  /** Gives {@code server} as much of the carrier's status as it takes, and returns its answer. */
  public <P extends CustomResource<?, ?>> P write(P carrier, UnaryOperator<P> server) {
    String name = carrier.getMetadata().getName();
    P sent = carrier;
    for (int attempt = 1; ; attempt++) {
      try {
        P stored = server.apply(sent);
        if (attempt == 1) {
          statuses.remove(name);
        } else {
          statuses.put(name, new Shortened(stored.getStatus(), carrier.getStatus()));
        }
        return stored;
      } catch (KubernetesClientException e) {
        List<String> unknown = unknownFields(e);
        if (unknown.isEmpty() || attempt == ATTEMPTS) {
          throw e;
        }
        sent =
            edited(
                sent,
                tree -> unknown.forEach(path -> remove(tree, List.of(path.split("\\.", -1)))));
      }
    }
  }

  /** Adds what the last write has left out, unless somebody else has written the status since. */
  public <P extends CustomResource<?, ?>> P complete(P resource) {
    Shortened last = statuses.get(resource.getMetadata().getName());
    return last != null && Objects.equals(last.stored, resource.getStatus())
        ? edited(
            resource, tree -> tree.set("status", JSON.convertValue(last.whole, JsonNode.class)))
        : resource;
  }

  private static List<String> unknownFields(KubernetesClientException refusal) {
    return UNKNOWN
        .matcher(LIST_KEY.matcher(String.valueOf(refusal.getMessage())).replaceAll(""))
        .results()
        .map(found -> found.group(1))
        .toList();
  }

  private static void remove(JsonNode from, List<String> path) {
    if (from.isArray()) {
      from.forEach(item -> remove(item, path));
    } else if (path.size() > 1) {
      remove(from.path(path.getFirst()), path.subList(1, path.size()));
    } else if (from instanceof ObjectNode object) {
      object.remove(path.getFirst());
    }
  }

  @SuppressWarnings("unchecked") // the copy has the class of the original
  private static <P extends CustomResource<?, ?>> P edited(P resource, Consumer<ObjectNode> edit) {
    ObjectNode tree = JSON.convertValue(resource, ObjectNode.class);
    edit.accept(tree);
    return (P) JSON.convertValue(tree, resource.getClass());
  }
}
