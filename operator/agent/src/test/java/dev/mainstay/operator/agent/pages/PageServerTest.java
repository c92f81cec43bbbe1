package dev.mainstay.operator.agent.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.pages.NodePages.Content;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class PageServerTest {
  private static final InetAddress LOCAL = InetAddress.ofLiteral("127.0.0.1");

  private PageServer server;
  private final List<Socket> open = new ArrayList<>();

  @BeforeEach
  void start() throws IOException {
    var pages =
        new NodePages(
            "cp-1",
            () -> "m".repeat(200_000),
            () -> Page.text(200, ""),
            () -> Page.text(200, ""),
            asking -> Optional.empty());
    pages.show(new Content("{}", 3, List.of()));
    server =
        new PageServer(
            new InetSocketAddress(0),
            pages,
            () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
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
      var client = new Socket();
      open.add(client);
      client.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.1." + (i % 30 + 1)), 0));
      client.connect(new InetSocketAddress(LOCAL, server.port()), 3000);
    }

    // When
    try (var kubelet = new Socket(LOCAL, server.port())) {
      kubelet.setSoTimeout(1000);
      kubelet
          .getOutputStream()
          .write("GET /healthz HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

      // Then
      assertThat(new String(kubelet.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
          .startsWith("HTTP/1.1 200");
    }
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
    try (Socket client = connect(from)) {
      client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      return new String(client.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }
  }

  private Socket connect(String from) throws IOException {
    var socket = new Socket();
    socket.bind(new InetSocketAddress(InetAddress.ofLiteral(from), 0));
    socket.connect(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), server.port()), 5000);
    return socket;
  }
}
