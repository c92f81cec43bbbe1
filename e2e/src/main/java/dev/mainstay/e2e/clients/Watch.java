package dev.mainstay.e2e.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.mainstay.e2e.lab.Waiting;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;

/**
 * Watches one ConfigMap over a connection of client-go. When the watch ends, it watches again from
 * the last version, as an informer does. Unlike an informer, it does not back off after failures.
 */
public final class Watch extends Client {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration RETRY = Duration.ofMillis(100);

  private final GoClient client;
  private final String configMap;
  private final Thread reader = Thread.ofVirtual().unstarted(this::run);

  /** "0" begins with the current state from the API server's cache. */
  private volatile String version = "0";

  private volatile boolean open;
  private volatile boolean ended;
  private volatile boolean stopped;

  private Watch(GoClient client, String configMap) {
    this.client = client;
    this.configMap = configMap;
  }

  /** Returns when the watch has delivered the current state. */
  static Watch start(GoClient client, String configMap) {
    var watch = new Watch(client, configMap);
    watch.reader.start();
    Waiting.until(
        "the watch of ConfigMap " + configMap + " is open",
        Duration.ofMinutes(1),
        Duration.ofMillis(20),
        () -> watch.open);
    return watch;
  }

  /** Returns how the watch ended for the first time. */
  public Ending ending() {
    return ended ? client.ending() : Ending.NONE;
  }

  String configMap() {
    return configMap;
  }

  private void run() {
    try {
      while (!stopped) {
        boolean delivered = watchOnce();
        ended = open;
        if (!delivered) {
          Thread.sleep(RETRY);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Reads until the watch ends, and returns whether it has delivered an event. */
  private boolean watchOnce() throws InterruptedException {
    String path =
        "%sconfigmaps?watch=true&fieldSelector=metadata.name%%3D%s&resourceVersion=%s"
            .formatted(Api.NAMESPACE, configMap, version);
    boolean delivered = false;
    try (var lines =
        new BufferedReader(new InputStreamReader(client.api().stream(path).body(), UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        delivered |= record(JSON.readTree(line));
      }
    } catch (IOException e) {
      // The watch broke off, or the answer is an error text. The client's log has the reason.
      return delivered;
    }
    return delivered;
  }

  private boolean record(JsonNode event) {
    JsonNode next = event.at("/object/metadata/resourceVersion");
    if (next.isMissingNode()) {
      // An API server that has started later does not know the version. An informer lists then.
      if (event.at("/object/code").asInt() == 410) {
        version = "0";
      }
      return false;
    }
    version = next.asText();
    if (event.path("type").asText().equals("MODIFIED")) {
      succeeded();
    }
    open = true;
    return true;
  }

  @Override
  void stop() {
    stopped = true;
    reader.interrupt();
  }
}
