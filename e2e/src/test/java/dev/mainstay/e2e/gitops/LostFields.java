package dev.mainstay.e2e.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.LabNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds the fields that the API server drops or rewrites. Those that it adds do not count. */
public final class LostFields {
  private static final String FILE = "/etc/lab/fields.json";

  private LostFields() {}

  /** Applies several objects in a dry run, and returns a line for each field that is lost. */
  public static List<String> of(KubeadmCluster cluster, List<JsonNode> objects) {
    LabNode node = cluster.liveControlPlaneNode();
    Map<String, Object> list = Map.of("apiVersion", "v1", "kind", "List", "items", objects);
    cluster.write(node, FILE, Serialization.asJson(list));
    JsonNode returned =
        cluster
            .exec(
                node, "kubectl", "apply", "--server-side", "--dry-run=server", "-ojson", "-f", FILE)
            .json("kubectl apply")
            .path("items");
    List<String> lost = new ArrayList<>();
    for (int i = 0; i < objects.size(); i++) {
      JsonNode sent = objects.get(i);
      String name = sent.path("kind").asText() + " " + sent.at("/metadata/name").asText() + " ";
      compare(name, sent, returned.path(i), lost);
    }
    return lost;
  }

  private static void compare(String path, JsonNode sent, JsonNode returned, List<String> lost) {
    if (sent.isObject() && returned.isObject()) {
      sent.forEachEntry((key, value) -> compare(path + "." + key, value, returned.path(key), lost));
    } else if (sent.isArray() && returned.isArray() && sent.size() == returned.size()) {
      for (int i = 0; i < sent.size(); i++) {
        compare(path + "[" + i + "]", sent.get(i), returned.get(i), lost);
      }
    } else if (!same(sent, returned)) {
      lost.add(
          path + ": sent " + sent + ", got " + (returned.isMissingNode() ? "nothing" : returned));
    }
  }

  /** In JSON, 1.0 and 1 are the same number. */
  private static boolean same(JsonNode sent, JsonNode returned) {
    return (sent.isNumber() && returned.isNumber())
        ? sent.decimalValue().compareTo(returned.decimalValue()) == 0
        : sent.equals(returned);
  }
}
