package dev.mainstay.e2e.lab;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.dockerjava.api.model.HostConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** One tab of Chromium in a cluster's network, driven by WebDriver. */
public final class Browser implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final List<String> OPTIONS =
      List.of(
          "--headless",
          "--no-sandbox", // it runs as root
          "--disable-gpu",
          "--disable-dev-shm-usage",
          "--disable-background-networking",
          "--no-proxy-server");

  private final HttpClient http =
      HttpClient.newBuilder()
          .proxy(HttpClient.Builder.NO_PROXY)
          .version(HttpClient.Version.HTTP_1_1)
          .build();
  private final String container;
  private String session;

  public Browser(KubeadmCluster cluster) {
    String address = cluster.subnet().address(61);
    container =
        LabDocker.client()
            .createContainerCmd("mainstay/lab-browser:dev")
            .withCmd("chromedriver", "--port=9515", "--allowed-ips=", "--allowed-origins=*")
            .withIpv4Address(address)
            .withLabels(NodeContainers.ownerLabels(cluster.name(), false))
            .withHostConfig(
                HostConfig.newHostConfig()
                    .withNetworkMode(NodeContainers.networkName(cluster.name())))
            .exec()
            .getId();
    LabDocker.client().startContainerCmd(container).exec();
    session = "http://" + address + ":9515/session";
    var wanted = Map.of("alwaysMatch", Map.of("goog:chromeOptions", Map.of("args", OPTIONS)));
    JsonNode made =
        Waiting.untilSeen(
            "the browser has started",
            Duration.ofMinutes(1),
            Duration.ofMillis(500),
            () -> post("", Map.of("capabilities", wanted)),
            answer -> answer.has("sessionId"));
    session += "/" + made.path("sessionId").asText();
  }

  public void open(String url) {
    var _ = post("/url", Map.of("url", url));
  }

  /** Returns the value of a JavaScript expression in the page. */
  public JsonNode value(String expression) {
    return post("/execute/sync", Map.of("script", "return " + expression, "args", List.of()));
  }

  /** What a reader sees of the first such element; empty text if there is none. */
  public String text(String selector) {
    return value("document.querySelector('" + selector + "')?.innerText ?? ''").asText();
  }

  public void resize(int width, int height) {
    var _ =
        devTools(
            "Emulation.setDeviceMetricsOverride",
            Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
  }

  public void preferDark(boolean dark) {
    var scheme = Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light");
    var _ = devTools("Emulation.setEmulatedMedia", Map.of("features", List.of(scheme)));
  }

  /** Writes what the window shows as a PNG. */
  public void photograph(Path file) {
    String picture = devTools("Page.captureScreenshot", Map.of()).path("data").asText();
    try {
      Files.createDirectories(file.getParent());
      Files.write(file, Base64.getDecoder().decode(picture));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private JsonNode devTools(String command, Map<String, ?> parameters) {
    return post("/goog/cdp/execute", Map.of("cmd", command, "params", parameters));
  }

  private JsonNode post(String path, Map<String, ?> body) {
    try {
      var request =
          HttpRequest.newBuilder(URI.create(session + path))
              .timeout(Duration.ofMinutes(1))
              .POST(BodyPublishers.ofString(JSON.writeValueAsString(body)));
      var answer = http.send(request.build(), BodyHandlers.ofString());
      if (answer.statusCode() != 200) {
        throw new LabException("the browser has refused " + body + ": " + answer.body());
      }
      return JSON.readTree(answer.body()).path("value");
    } catch (IOException e) {
      throw new LabException("the browser does not answer", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted", e);
    }
  }

  @Override
  public void close() {
    http.close();
    LabDocker.remove(container);
  }
}
