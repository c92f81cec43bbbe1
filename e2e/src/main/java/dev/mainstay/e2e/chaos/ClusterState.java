package dev.mainstay.e2e.chaos;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.Conditions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * One observation of the cluster, with the check that it has recovered. Pure.
 *
 * @param holders for each address, the nodes whose kernel has it
 * @param resources Mainstay's, by their path in the API
 * @param clients whether each one gets answers
 */
record ClusterState(
    Map<String, List<String>> holders,
    Map<String, JsonNode> resources,
    Map<String, Boolean> clients) {

  /** By kind. A resource is also Ready while one node is missing. */
  private static final Map<String, Map<String, String>> COMPLETE =
      Map.of(
          "ControlPlaneEndpoint", Map.of("/readyNodes", "3/3", "/backends", "3/3"),
          "AddressPool", Map.of("/readyNodes", "3/3"),
          "EtcdTopology",
              Map.of(
                  "/quorum/participating",
                  "3",
                  "/quorum/faultToleranceNow",
                  "1",
                  "/disruption/guard/reason",
                  "Guarded",
                  "/disruption/guard/permit/node",
                  ""));

  Findings check() {
    List<String> found = new ArrayList<>(checkService(List.of()).lines());
    resources.forEach(
        (name, resource) -> problems(resource).forEach(text -> found.add(name + " " + text)));
    return new Findings(found.stream().sorted().toList());
  }

  /** Leaves the resources out, and asks instead that no node is demoted. */
  Findings checkService(List<String> demoted) {
    List<String> found = new ArrayList<>();
    demoted.forEach(node -> found.add(node + " is demoted"));
    holders.forEach(
        (address, nodes) -> {
          if (nodes.size() != 1) {
            found.add("%s has %d holders: %s".formatted(address, nodes.size(), nodes));
          }
        });
    clients.forEach(
        (client, works) -> {
          if (!works) {
            found.add(client + " gets no answer");
          }
        });
    return new Findings(found.stream().sorted().toList());
  }

  private static List<String> problems(JsonNode resource) {
    JsonNode status = resource.path("status");
    JsonNode ready = Conditions.find(status, "Ready");
    if (!ready.path("status").asText().equals("True")) {
      return List.of(
          "is not Ready: " + ready.path("reason").asText() + " " + ready.path("message").asText());
    }
    if (!status.path("observedGeneration").equals(resource.at("/metadata/generation"))) {
      return List.of("has the status of an older generation");
    }
    return Objects.requireNonNull(COMPLETE.get(resource.path("kind").asText())).entrySet().stream()
        .filter(field -> !status.at(field.getKey()).asText().equals(field.getValue()))
        .map(
            field ->
                "has status%s '%s' instead of '%s'"
                    .formatted(
                        field.getKey(), status.at(field.getKey()).asText(), field.getValue()))
        .toList();
  }
}
