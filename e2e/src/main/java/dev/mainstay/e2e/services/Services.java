package dev.mainstay.e2e.services;

import static dev.mainstay.e2e.services.Pools.LIMIT;
import static dev.mainstay.e2e.services.Pools.PAUSE;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.Conditions;
import dev.mainstay.e2e.lab.ExecResult;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.Waiting;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Services of one namespace in a lab cluster. */
public record Services(KubeadmCluster cluster, String namespace) {
  public static final String ASSIGNED = "mainstay.dev/AddressAssigned";
  public static final String HELD = "mainstay.dev/AddressHeld";

  /** Those of the namespace "default". */
  public Services(KubeadmCluster cluster) {
    this(cluster, "default");
  }

  /** Creates or changes Services with one call of kubectl. Does not wait. */
  public void apply(WebService... services) {
    cluster.apply(Stream.of(services).map(s -> s.yaml(namespace)).collect(Collectors.joining()));
  }

  /** Creates a Service, waits until it has an address, and returns that. */
  public String serve(WebService service) {
    apply(service);
    return awaitAddress(service.name());
  }

  /** Sends a merge patch. The result says whether the API server accepted it. */
  public ExecResult patch(String name, String patch) {
    return cluster.kubectl("patch", "service", name, "-n", namespace, "--type=merge", "-p", patch);
  }

  /** Deletes those of these Services that exist. */
  public void delete(String... names) {
    String[] delete = {"delete", "service", "-n", namespace, "--ignore-not-found"};
    cluster
        .kubectl(Stream.of(delete, names).flatMap(Stream::of).toArray(String[]::new))
        .orThrow("delete services");
  }

  public JsonNode get(String name) {
    return cluster
        .read("/api/v1/namespaces/" + namespace + "/services/" + name)
        .json("get service " + name);
  }

  /** Returns the address in the status of a Service, or "" if it is pending. */
  public String address(String name) {
    return address(get(name));
  }

  private static String address(JsonNode service) {
    return service.at("/status/loadBalancer/ingress/0/ip").asText();
  }

  public String awaitAddress(String name) {
    return address(await(name, "has an address", s -> !address(s).isEmpty()));
  }

  /** Waits until a Service has this many addresses, and returns them. */
  public List<String> awaitAddresses(String name, int count) {
    String ingress = "/status/loadBalancer/ingress";
    return await(name, "has " + count + " addresses", s -> s.at(ingress).size() == count)
        .at(ingress)
        .findValuesAsText("ip");
  }

  /** Waits until a condition of a Service has this reason, and returns its message. */
  public String awaitReason(String name, String type, String reason) {
    JsonNode service =
        await(
            name,
            "has " + type + " with " + reason,
            s -> condition(s, type).path("reason").asText().equals(reason));
    return condition(service, type).path("message").asText();
  }

  /**
   * Waits until a Service has no address, and both its condition and an Event give this reason.
   * Returns the condition's message.
   */
  public String awaitPending(String name, String reason) {
    String message = awaitReason(name, ASSIGNED, reason);
    var _ = await(name, "has no address", s -> address(s).isEmpty());
    awaitEvent(name, reason, "");
    return message;
  }

  /** Waits until {@code reached} accepts the Service, and returns it. */
  public JsonNode await(String name, String what, Predicate<JsonNode> reached) {
    return Waiting.untilSeen(
        "Service " + name + " " + what, LIMIT, PAUSE, () -> get(name), reached);
  }

  /** Returns a missing node if the Service does not have the condition. */
  public static JsonNode condition(JsonNode service, String type) {
    return Conditions.find(service.path("status"), type);
  }

  /** Waits until a Service has an Event with this reason whose message contains this text. */
  public void awaitEvent(String name, String reason, String text) {
    new Events(cluster, "Service", name).await(reason, text);
  }

  /** Returns "reason: message" for each Event of a Service, and of earlier ones with its name. */
  public List<String> events(String name) {
    return new Events(cluster, "Service", name).list();
  }
}
