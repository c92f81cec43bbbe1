package dev.mainstay.e2e.lab;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A Prometheus on the nodes' network. It is removed with the cluster at the latest. */
public final class Prometheus implements AutoCloseable {
  private static final Duration SHORT = Duration.ofSeconds(15);

  private final String containerId;
  private final String address;

  private Prometheus(String containerId, String address) {
    this.containerId = containerId;
    this.address = address;
  }

  static Prometheus start(String cluster, String address, String configuration) {
    String id = NodeContainers.createPrometheus(cluster, address);
    LabDocker.write(id, "/etc/prometheus/prometheus.yml", configuration);
    LabDocker.client().startContainerCmd(id).exec();
    return new Prometheus(id, address);
  }

  /** Runs promtool once, in a folder with these files. */
  public static ExecResult promtool(Map<String, String> files, String... words) {
    String id =
        LabDocker.client()
            .createContainerCmd(LabDocker.PROMETHEUS_IMAGE)
            .withEntrypoint("sleep", "600")
            .withWorkingDir("/check")
            .exec()
            .getId();
    try {
      Map<String, String> byPath = new HashMap<>();
      files.forEach((name, text) -> byPath.put("/check/" + name, text));
      LabDocker.write(id, byPath);
      LabDocker.client().startContainerCmd(id).exec();
      List<String> command = new ArrayList<>(List.of("promtool"));
      command.addAll(List.of(words));
      return LabDocker.exec(id, Duration.ofMinutes(2), command);
    } finally {
      LabDocker.remove(id);
    }
  }

  /** Whether a query has a result now that is a number. */
  public boolean hasData(String query) {
    ExecResult result =
        LabDocker.exec(
            containerId,
            SHORT,
            List.of("promtool", "query", "instant", "http://127.0.0.1:9090", query));
    return result.exitCode() == 0
        && result
            .stdout()
            .lines()
            .anyMatch(line -> line.contains("=>") && !line.contains("=> NaN"));
  }

  /** Returns the pages that cannot be read now, each with the reason. */
  public List<String> scrapeErrors() {
    URI targets = URI.create("http://%s:9090/api/v1/targets?state=active".formatted(address));
    try (HttpClient client = HttpClient.newHttpClient()) {
      String answer =
          client
              .send(HttpRequest.newBuilder(targets).timeout(SHORT).build(), BodyHandlers.ofString())
              .body();
      return new ObjectMapper()
          .readTree(answer)
          .at("/data/activeTargets")
          .valueStream()
          .filter(target -> !target.path("lastError").asText().isEmpty())
          .map(t -> t.path("scrapeUrl").asText() + ": " + t.path("lastError").asText())
          .toList();
    } catch (IOException e) {
      throw new LabException("Prometheus does not answer", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted", e);
    }
  }

  /** Removes it with its data. */
  @Override
  public void close() {
    LabDocker.remove(containerId);
  }
}
