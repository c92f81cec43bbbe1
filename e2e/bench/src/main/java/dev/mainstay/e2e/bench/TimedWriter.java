package dev.mainstay.e2e.bench;

import dev.mainstay.e2e.Mainstay;
import dev.mainstay.e2e.lab.Family;
import dev.mainstay.e2e.lab.LabException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import javax.net.ssl.SSLContext;

/**
 * Writes a ConfigMap from this machine over one connection, and verifies the server as kubectl
 * does.
 */
final class TimedWriter implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofSeconds(10);
  private final HttpClient http;
  private final URI object;

  /** Connects with the first write, and again if the connection has ended. */
  TimedWriter(SSLContext user, String address) {
    http =
        HttpClient.newBuilder()
            .sslContext(user)
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    object =
        URI.create(
            "https://%s/api/v1/namespaces/default/configmaps/timed?fieldManager=lab"
                .formatted(Family.hostPort(address, Mainstay.PORT)));
  }

  /** Returns the milliseconds that one write took; those of the timeout if it has failed. */
  long write() {
    long begun = System.nanoTime();
    String body =
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: timed}, data: {at: t%d}}"
            .formatted(begun);
    var request =
        HttpRequest.newBuilder(object)
            .timeout(TIMEOUT)
            .header("Content-Type", "application/apply-patch+yaml")
            .method("PATCH", HttpRequest.BodyPublishers.ofString(body))
            .build();
    try {
      var answer = http.send(request, HttpResponse.BodyHandlers.ofString());
      if (answer.statusCode() / 100 != 2) {
        throw new IOException(answer.body());
      }
      return Duration.ofNanos(System.nanoTime() - begun).toMillis();
    } catch (IOException e) {
      System.out.println("a write failed: " + e);
      return TIMEOUT.toMillis();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted while writing", e);
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
