package dev.mainstay.operator.agent.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.node.FakeNode;
import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.http.Page;
import dev.mainstay.operator.protocol.http.Request;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.pool.PeerReport;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who may read the pages of a pool's agent, and when. */
class PoolPagesTest {
  private static final String DIGEST = ConfigHash.sha256("secret".getBytes(StandardCharsets.UTF_8));

  private final FakeNode clock = new FakeNode();
  private final List<String> hashes = new ArrayList<>();
  private final PoolPages pages = new PoolPages(clock::millis, hashes::add);

  @BeforeEach
  void show() {
    pages.show("report", new PeerReport("", Map.of()), List.of(DIGEST));
  }

  @ParameterizedTest(name = "{0} from {1} with ''{2}'' after {3} ms: {4}")
  @CsvSource({
    "/healthz, 192.0.2.12, '', 9000, 200",
    "/status, 127.0.0.1, '', 5000, 200",
    "/status, 127.0.0.1, '', 5001, 503",
    "/status, 192.0.2.12, '', 0, 401",
    "/status, 192.0.2.12, Bearer wrong, 0, 401",
    "/status, 192.0.2.12, Bearer secret, 0, 200",
    "/status, 192.0.2.12, Node DIGEST, 0, 401",
    "/peer, 192.0.2.12, Node DIGEST, 5000, 200",
    "/peer, 192.0.2.12, Node DIGEST, 5001, 503",
    "/peer, 192.0.2.12, Node wrong, 0, 403",
    "/metrics, 127.0.0.1, '', 0, 404"
  })
  void statusNeedsTokenAndRecentRound(String path, String from, String token, int age, int code) {
    // Given
    clock.sleep(age);

    // When
    Page page =
        pages.answer(
            new Request("GET", path, token.replace("DIGEST", DIGEST), false), IpAddress.of(from));

    // Then
    assertThat(page.code()).isEqualTo(code);
  }

  @ParameterizedTest
  @CsvSource({
    "/status?config=abc, Bearer secret, abc",
    "/status?config=abc, '', ''",
    "/status, Bearer secret, ''"
  })
  void onlyAClientWithTheTokenNamesTheStoredConfiguration(
      String target, String token, String hash) {
    // When
    Page page = pages.answer(new Request("GET", target, token, false), IpAddress.of("127.0.0.1"));

    // Then
    assertThat(page.code()).isEqualTo(200);
    assertThat(String.join("", hashes)).isEqualTo(hash);
  }
}
