package dev.mainstay.e2e.services;

import com.fasterxml.jackson.databind.JsonNode;
import dev.mainstay.e2e.lab.KubeadmCluster;
import dev.mainstay.e2e.lab.Waiting;
import java.util.List;
import java.util.stream.StreamSupport;

/** The Events of an object. Those of earlier objects with its kind and name count too. */
public record Events(KubeadmCluster cluster, String kind, String name) {
  /** Waits for an Event with this reason whose message contains this text. */
  public void await(String reason, String text) {
    var _ =
        Waiting.untilSeen(
            "%s %s has an Event %s with \"%s\"".formatted(kind, name, reason, text),
            Pools.LIMIT,
            Pools.PAUSE,
            this::list,
            events ->
                events.stream().anyMatch(e -> e.startsWith(reason + ": ") && e.contains(text)));
  }

  /** Returns "reason: message" for each Event. */
  List<String> list() {
    String path =
        "/api/v1/events?fieldSelector=involvedObject.kind=%s,involvedObject.name=%s"
            .formatted(kind, name);
    JsonNode list = cluster.read(path).json("get events");
    return StreamSupport.stream(list.path("items").spliterator(), false)
        .map(event -> event.path("reason").asText() + ": " + event.path("message").asText())
        .toList();
  }
}
