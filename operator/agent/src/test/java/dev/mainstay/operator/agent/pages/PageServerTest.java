package dev.mainstay.operator.agent.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.http.PageServer;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class PageServerTest {
  private PageServer server;
  private final List<Socket> open = new ArrayList<>();

  @BeforeEach
  void start() throws IOException {
    server = LocalPages.server("{}", () -> "m".repeat(200_000));
    Thread.ofPlatform().daemon().start(server::run);
  }

  @AfterEach
  void stop() throws IOException {
    for (Socket socket : open) {
      socket.close();
    }
    server.close();
  }

  /** The operator reads the status in this way. */
  @Test
  void servesSeveralRequestsOverOneConnection() throws Exception {
    try (var http = HttpClient.newHttpClient()) {
      for (int i = 0; i < 3; i++) {
        HttpResponse<String> answer =
            http.send(
                HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + server.port() + "/metrics?query"))
                    .version(HttpClient.Version.HTTP_1_1)
                    .build(),
                HttpResponse.BodyHandlers.ofString());

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body()).hasSize(200_000);
        assertThat(answer.headers().firstValue("Connection")).isEmpty();
      }
    }
  }

  /** Each of the others has as many connections as it may have. */
  @Test
  void kubeletIsAnsweredWhileAllOtherPlacesAreTaken() throws IOException {
    // Given
    for (int i = 0; i < 300; i++) {
      open.add(LocalPages.connect("127.0.1." + (i % 30 + 1), server.port(), 3000));
    }

    // When
    Socket kubelet = connect("127.0.0.1");
    kubelet.setSoTimeout(1000);
    String answer = LocalPages.send(kubelet, "GET /healthz HTTP/1.0\r\n\r\n");

    // Then
    assertThat(answer).startsWith("HTTP/1.1 200");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET /whoami HTTP/1.0\r\n\r\n",
        "GET /whoami HTTP/1.1\r\nconnection: Close\r\n\r\n",
        "POST /whoami HTTP/1.1\r\nContent-Length: 5\r\n\r\nhello"
      })
  void closesConnectionAfterTheLastAnswer(String request) throws IOException {
    assertThat(send("127.0.0.1", request)).startsWith("HTTP/1.1 200 OK\r\n").endsWith("\r\ncp-1\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rubbish\r\n\r\n", "GET /whoami HTTP/2.0\r\n\r\n", "\r\n\r\n"})
  void closesConnectionOfClientThatDoesNotSpeakHttp(String request) throws IOException {
    assertThat(send("127.0.0.1", request)).isEmpty();
  }

  @Test
  void headHasNoBody() throws IOException {
    assertThat(send("127.0.0.1", "HEAD /whoami HTTP/1.0\r\n\r\n"))
        .contains("Content-Length: 5\r\n")
        .endsWith("\r\n\r\n");
  }

  /** Other clients are not affected, and neither is the health check of the kubelet. */
  @Test
  void oneClientCannotTakeAllConnections() throws IOException {
    // When
    for (int i = 0; i < 1000; i++) {
      open.add(connect("127.0.0.1"));
    }

    // Then
    assertThat(send("127.0.0.2", "GET /whoami HTTP/1.0\r\n\r\n")).endsWith("cp-1\n");
  }

  private String send(String from, String request) throws IOException {
    return LocalPages.send(connect(from), request);
  }

  private Socket connect(String from) throws IOException {
    return LocalPages.connect(from, server.port(), 5000);
  }
}
