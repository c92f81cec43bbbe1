package dev.mainstay.operator.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * An API server whose CRD lacks some fields of the status. It refuses the first one that it finds.
 */
public final class OlderSchema {
  private static final ObjectMapper JSON = new ObjectMapper();

  private OlderSchema() {}

  public static <P extends CustomResource<?, ?>> UnaryOperator<P> without(String... fields) {
    return sent -> {
      check(".status", JSON.valueToTree(sent.getStatus()), List.of(fields));
      return sent;
    };
  }

  private static void check(String path, JsonNode node, List<String> unknown) {
    if (node.isArray()) {
      node.forEach(item -> check(path + "[name=\"cp-1.example.com\"]", item, unknown));
    }
    node.forEachEntry(
        (name, value) -> {
          if (unknown.contains(name)) {
            throw new KubernetesClientException(
                "failed to create typed patch object: %s.%s: field not declared in schema"
                    .formatted(path, name));
          }
          check(path + "." + name, value, unknown);
        });
  }
}
