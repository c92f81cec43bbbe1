package dev.mainstay.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.etcd.drain.DrainReason;
import dev.mainstay.operator.status.EndpointReason;
import dev.mainstay.operator.status.EtcdReason;
import dev.mainstay.operator.status.PoolReason;
import dev.mainstay.operator.status.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The tables of docs/reasons.md have each reason once, and no other. */
class ReasonsDocTest {
  @Test
  void endpoint() throws IOException {
    assertListed("ControlPlaneEndpoint", List.of("UnknownAnnotation"), EndpointReason.values());
  }

  @Test
  void etcd() throws IOException {
    assertListed(
        "EtcdTopology",
        List.of("NoOperatorLeads", "SpecUnreadable"),
        EtcdReason.values(),
        DrainReason.values());
  }

  @Test
  void pool() throws IOException {
    assertListed("AddressPool", List.of("NoOperatorLeads"), PoolReason.values());
  }

  /** {@code shared}: reasons that code for all kinds gives. */
  private static void assertListed(String kind, List<String> shared, Reason[]... enums)
      throws IOException {
    List<String> rows =
        Files.readAllLines(Path.of("../../docs/reasons.md")).stream()
            .dropWhile(line -> !line.startsWith("## " + kind))
            .skip(1)
            .takeWhile(line -> !line.startsWith("## "))
            .filter(line -> line.startsWith("| `"))
            .toList();
    Stream<String> own = Stream.of(enums).flatMap(Arrays::stream).map(Reason::text);

    assertThat(rows).allMatch(row -> row.contains("]("), "has a link");
    assertThat(rows.stream().flatMap(ReasonsDocTest::reasons))
        .containsExactlyInAnyOrderElementsOf(Stream.concat(own, shared.stream()).toList());
  }

  private static Stream<String> reasons(String row) {
    return Stream.of(row.split("\\|", -1)[1].replace("`", "").strip().split(", ", -1));
  }
}
