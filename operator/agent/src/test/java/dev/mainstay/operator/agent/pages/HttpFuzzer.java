package dev.mainstay.operator.agent.pages;

import static dev.mainstay.operator.testing.Addresses.ip;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.node.HttpResponses;
import dev.mainstay.operator.protocol.http.AnswerLimit;
import dev.mainstay.operator.protocol.http.HttpConnection;
import dev.mainstay.operator.protocol.http.Page;
import dev.mainstay.operator.protocol.http.Request;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.testing.Seeds;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Requests to the agent, and the answers that agent and operator get. */
public final class HttpFuzzer {
  private static final IpAddress CLIENT = ip("192.0.2.50");
  private static final Page EMPTY = Page.text(200, "");
  private static final NodePages PAGES =
      new NodePages(
          "cp-1",
          () -> "",
          () -> EMPTY,
          () -> EMPTY,
          _ -> Optional.of(""),
          (_, _) -> Optional.of(""));

  private HttpFuzzer() {}

  public static void fuzzerInitialize() throws IOException {
    PAGES.show(new NodePages.Content("{}", 3, List.of("digest")));
    Seeds.add(
        "GET /status?config=1 HTTP/1.1\r\nAuthorization: Bearer t\r\nConnection: close",
        "HEAD /clients HTTP/1.0\r\nAuthorization: Node digest\r\nContent-Length: 0",
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n4\r\nup 1\r\n0\r\n\r\n");
    String state =
        """
        {"backendsUp":2,"backends":[{"name":"cp-1","up":false}],"passes":true,"configHash":"01"}
        haproxy_server_check_code{proxy="apiservers",server="cp-1"} 401
        """;
    Seeds.add(Page.text(200, state).bytes(false, false));
  }

  public static void fuzzerTestOneInput(byte[] input) {
    String text = new String(input, ISO_8859_1);
    Optional<Request> request = Request.parse(text);
    if (request.isPresent()) {
      assertThat(request.get().target()).endsWith(request.get().query());
      var _ = PAGES.answer(request.get(), CLIENT).bytes(request.get().last(), false);
    }
    var _ = LoadBalancerPage.page(text);
    var _ = HttpResponses.name(text);
    var _ = HttpResponses.loadBalancer(Optional.of(HttpResponses.body(text)), text);
    assertThat(answer(input, 61)).as("in pieces").isEqualTo(answer(input, input.length));
  }

  private static Optional<HttpConnection.Answer> answer(byte[] input, int piece) {
    var in = new ByteArrayInputStream(input);
    HttpConnection.Source source =
        (buffer, from) -> {
          if (in.available() == 0) {
            throw new IOException("the input has ended");
          }
          return in.read(buffer, from, Math.min(piece, buffer.length - from));
        };
    try {
      return Optional.of(HttpConnection.read(source, AnswerLimit.SMALL));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
