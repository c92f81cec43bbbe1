package dev.mainstay.operator.etcd.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.testing.Seeds;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/** The metrics of an etcd member. */
public final class MetricsFuzzer {

  private MetricsFuzzer() {}

  public static void fuzzerInitialize() throws IOException {
    String page = FakeMetrics.page(1, 10, 20).replaceAll("(?m)^(grpc|#|.*le=\"0).*\n", "");
    Seeds.add(
        page
            + """
            etcd_server_quota_backend_bytes 2.147483648e+09
            etcd_network_active_peers{Local="1",Remote="2"} 1
            etcd_network_peer_sent_bytes_total{To="2"} 100
            etcd_network_peer_received_bytes_total{From="0"} 10
            etcd_network_peer_received_bytes_total{From="2"} 100
            """);
  }

  public static void fuzzerTestOneInput(byte[] input) {
    var kept = new StringBuilder();
    Optional<MemberMetrics> metrics = read(input, line -> kept.append(line).append('\n'));
    assertThat(read(kept.toString().getBytes(ISO_8859_1), _ -> {}))
        .as("from the lines that a replica passes on")
        .isEqualTo(metrics);
  }

  private static Optional<MemberMetrics> read(byte[] page, Consumer<String> kept) {
    var parser = new MetricsParser(kept);
    parser.accept(page, 0, page.length);
    try {
      return Optional.of(parser.end());
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
