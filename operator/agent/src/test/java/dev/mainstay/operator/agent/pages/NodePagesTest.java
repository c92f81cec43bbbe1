package dev.mainstay.operator.agent.pages;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.pages.NodePages.Content;
import dev.mainstay.operator.protocol.http.Page;
import dev.mainstay.operator.protocol.http.Request;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who may read which page, and what it says. */
class NodePagesTest {
  /** SHA-256 of "secret" and of "next". */
  private static final List<String> DIGESTS =
      List.of(
          "2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6a25fe97bf527a25b",
          "c6c1c9a9c8543f1e4cd980064cf1625eeb61a90703b2464fff039f21682508b3");

  private final NodePages pages =
      new NodePages(
          "cp-1",
          () -> "own\n",
          () -> Page.text(200, "a\n"),
          () -> Page.text(503, "this load balancer does not answer\n"),
          asking -> Optional.of("list\n").filter(list -> asking.equals(ip("192.0.2.12"))),
          (asking, _) -> Optional.of("view\n").filter(_ -> asking.equals(ip("192.0.2.12"))));

  @ParameterizedTest(name = "{0}: here {1}, from elsewhere {2}, with token {3}")
  @CsvSource({
    "/healthz, 200 ok, 200 ok, 200 ok",
    "/whoami, 200 cp-1, 200 cp-1, 200 cp-1",
    "/backends, 200 3, 200 3, 200 3",
    "/status, 200 {}, 401, 200 {}",
    "/metrics, 200 own, 401, 200 own",
    "/metrics/lb-a, 200 a, 401, 200 a",
    "/metrics/lb-b, 503 this load balancer does not answer, 401, 503 this load balancer does not"
        + " answer",
    "/, 404 not found, 404 not found, 404 not found",
    "/status/, 404 not found, 404 not found, 404 not found"
  })
  void tokenIsNeededFromOtherHosts(String path, String here, String elsewhere, String token) {
    // Given
    pages.show(new Content("{}", 3, DIGESTS));

    // Then
    assertThat(answer(path, "", true)).isEqualTo(here);
    assertThat(answer(path, "", false)).startsWith(elsewhere);
    assertThat(answer(path, "Bearer secret", false)).isEqualTo(token);
  }

  @ParameterizedTest(name = "''{0}'': {1}")
  @CsvSource({
    "Bearer secret, 200",
    "bearer secret, 200",
    "Bearer wrong, 401",
    "Basic secret, 401",
    "Bearer, 401",
    "'Bearer ', 401",
    "Bearer -, 401"
  })
  void otherCredentialsAreRefused(String authorization, int code) {
    // Given
    pages.show(new Content("{}", 3, DIGESTS));

    // Then
    assertThat(answer("/status", authorization, false)).startsWith(Integer.toString(code));
  }

  @Test
  void withoutDigestsOnlyTheNodeItselfMayRead() {
    // Given
    pages.show(new Content("{}", 3, List.of()));

    // Then
    assertThat(answer("/status", "Bearer secret", false)).startsWith("401");
    assertThat(answer("/status", "", true)).startsWith("200");
  }

  @Test
  void agentWithoutReportSaysSo() {
    assertThat(answer("/status", "", true)).isEqualTo("503 no status from the agent yet");
    assertThat(answer("/backends", "", true)).isEqualTo("503 no ready API server");
  }

  @ParameterizedTest(name = "from {0} with digest {1}, node knows digests {2}: {3}")
  @CsvSource({
    "192.0.2.12, 1, true, 200",
    "192.0.2.12, -1, true, 403",
    "192.0.2.12, -1, false, 200",
    "192.0.2.50, 1, true, 403",
    "192.0.2.50, -1, false, 403",
    "127.0.0.1, 1, true, 403"
  })
  void onlyAgentsOfOtherNodesGetTheClients(String source, int digest, boolean known, int code) {
    // Given
    pages.show(new NodePages.Content("{}", 3, known ? DIGESTS : List.of()));
    String authorization = "Node unknown " + (digest < 0 ? "" : DIGESTS.get(digest));

    // When
    Page page = pages.answer(new Request("GET", "/clients", authorization, false), ip(source));

    // Then
    assertThat(page.code()).isEqualTo(code);
    assertThat(
            pages.answer(new Request("GET", "/witness", authorization, false), ip(source)).code())
        .isEqualTo(code);
    assertThat(page.body().equals("list\n")).isEqualTo(code == 200);
  }

  private String answer(String path, String authorization, boolean local) {
    IpAddress source = ip(local ? "127.0.0.1" : "192.0.2.50");
    Page page = pages.answer(new Request("GET", path, authorization, false), source);
    return page.code() + " " + page.body().strip();
  }
}
