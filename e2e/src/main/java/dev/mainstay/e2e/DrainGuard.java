package dev.mainstay.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.lab.LabNode;
import dev.mainstay.e2e.lab.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The drain guard of an EtcdTopology, as an administrator sees it. */
public record DrainGuard(Mainstay mainstay, String topology) {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final Duration PAUSE = Duration.ofMillis(500);

  public DrainGuard(Mainstay mainstay) {
    this(mainstay, "main");
  }

  /** Creates the EtcdTopology "main" with the guard. */
  public void create() {
    mainstay.cluster().apply(Checkout.sample("more/etcd-drain-guard.yaml"));
    var _ =
        await(
            "the nodes are guarded",
            disruption -> disruption.at("/guard/reason").asText().equals("Guarded"));
  }

  /** Asks for the guard, and then waits like {@link #awaitIdle}. */
  public void turnOn() {
    set(true);
    awaitIdle();
  }

  /** Opts out, and waits until the pods and budgets are gone. The rights stay. */
  public void turnOff() {
    set(false);
    awaitObjects("nothing is left of the guard", List::isEmpty);
  }

  private void set(boolean on) {
    String patch = "spec: {disruption: {guard: %s}}".formatted(on);
    mainstay
        .cluster()
        .kubectl("patch", "etcdtopo", topology, "--type=merge", "-p", patch)
        .orThrow("patch etcdtopo " + topology);
  }

  /** Waits until every control-plane node is guarded and safe, and no drain is known. */
  public void awaitIdle() {
    int nodes = mainstay.cluster().controlPlaneNodes().size();
    var _ =
        await(
            "all nodes are guarded and safe",
            disruption ->
                disruption.path("allowed").asBoolean()
                    && disruption.at("/guard/guarded").size() == nodes
                    && disruption.at("/guard/waiting").isEmpty()
                    && disruption.at("/guard/permit").isMissingNode());
  }

  /** Waits until the resource gives this reason for the node's drain, and returns the message. */
  public String awaitWaiting(LabNode node, String reason) {
    JsonNode seen =
        await(
            "the drain of " + node.name() + " waits with the reason " + reason,
            disruption -> message(disruption, node, reason).isPresent());
    return message(seen, node, reason).orElseThrow();
  }

  private static Optional<String> message(JsonNode disruption, LabNode node, String reason) {
    return disruption
        .at("/guard/waiting")
        .valueStream()
        .filter(entry -> entry.path("node").asText().equals(node.name()))
        .filter(entry -> entry.path("reason").asText().equals(reason))
        .map(entry -> entry.path("message").asText())
        .findFirst();
  }

  /** Returns the name of the node that has the permit, or empty text. */
  public String permit() {
    return disruption().at("/guard/permit/node").asText();
  }

  public void awaitPermit(LabNode node) {
    var _ =
        Waiting.untilSeen(
            node.name() + " has the permit", LIMIT, PAUSE, this::permit, node.name()::equals);
  }

  public void awaitNoPermit() {
    var _ =
        await(
            "no node has the permit",
            disruption -> disruption.has("guard") && !disruption.path("guard").has("permit"));
  }

  /** Waits until {@code reached} accepts {@code status.disruption}, and returns that. */
  public JsonNode await(String what, Predicate<JsonNode> reached) {
    return Waiting.untilSeen(what, LIMIT, PAUSE, this::disruption, reached);
  }

  /** Reads {@code status.disruption}. */
  public JsonNode disruption() {
    return read("/apis/mainstay.dev/v1alpha1/etcdtopologies/" + topology).at("/status/disruption");
  }

  /** Waits until {@code reached} accepts the names of the guard's pods and budgets. */
  public void awaitObjects(String what, Predicate<List<String>> reached) {
    var _ = Waiting.untilSeen(what, LIMIT, PAUSE, this::objects, reached);
  }

  private List<String> objects() {
    String ours = "?labelSelector=app.kubernetes.io/name=mainstay-drain-guard";
    return Stream.of("/api/v1/pods", "/apis/policy/v1/poddisruptionbudgets")
        .flatMap(path -> read(path + ours).path("items").valueStream())
        .map(object -> object.at("/metadata/name").asText())
        .toList();
  }

  private JsonNode read(String path) {
    return mainstay.cluster().read(path).json("get " + path);
  }
}
