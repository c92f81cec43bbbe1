package dev.mainstay.operator.pool.plan;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.net.AddressSet;
import dev.mainstay.operator.testing.Seeds;
import java.io.IOException;
import java.util.List;

/** The entries of a pool's {@code spec.addresses}, one on each line. */
public final class RangesFuzzer {
  // The limits of the schema.
  private static final int ENTRIES = 64;
  private static final int LENGTH = 253;

  private RangesFuzzer() {}

  public static void fuzzerInitialize() throws IOException {
    Seeds.add(
        "192.0.2.200\n192.0.2.200-192.0.2.231\n192.0.2.224/28",
        "2001:db8::200 - 2001:db8::21f\n2001:db8::/64",
        "::ffff:192.0.2.1");
  }

  public static void fuzzerTestOneInput(byte[] input) {
    List<String> entries =
        new String(input, UTF_8)
            .lines()
            .filter(line -> line.length() <= LENGTH)
            .limit(ENTRIES)
            .toList();
    AddressSet addresses = Ranges.of(entries).addresses();
    assertThat(AddressSet.read(addresses.entries()).entries()).isEqualTo(addresses.entries());
    assertThat(addresses.stream().limit(3)).allMatch(addresses::contains);
  }
}
