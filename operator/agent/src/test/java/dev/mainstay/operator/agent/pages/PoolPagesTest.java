package dev.mainstay.operator.agent.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.node.FakeNode;
import dev.mainstay.operator.protocol.config.ConfigHash;
import dev.mainstay.operator.protocol.net.IpAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who may read the pages of a pool's agent, and when. */
class PoolPagesTest {
  private final FakeNode clock = new FakeNode();
  private final PoolPages pages = new PoolPages(clock::millis);

  @ParameterizedTest(name = "{0} from {1} with ''{2}'' after {3} ms: {4}")
  @CsvSource({
    "/healthz, 192.0.2.12, '', 9000, 200",
    "/status, 127.0.0.1, '', 5000, 200",
    "/status, 127.0.0.1, '', 5001, 503",
    "/status, 192.0.2.12, '', 0, 401",
    "/status, 192.0.2.12, Bearer wrong, 0, 401",
    "/status, 192.0.2.12, Bearer secret, 0, 200",
    "/metrics, 127.0.0.1, '', 0, 404"
  })
  void statusNeedsTokenAndRecentRound(String path, String from, String token, int age, int code) {
    // Given
    pages.show("report", List.of(ConfigHash.sha256("secret".getBytes(StandardCharsets.UTF_8))));
    clock.sleep(age);

    // When
    Page page = pages.answer(new Request("GET", path, token, false), IpAddress.of(from));

    // Then
    assertThat(page.code()).isEqualTo(code);
  }
}
