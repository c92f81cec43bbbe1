package dev.mainstay.operator.agent.partial;

import static dev.mainstay.operator.testing.Addresses.ip;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.testing.Seeds;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** What an agent reads from {@code /witness} of its peers. */
public final class WitnessFuzzer {
  private WitnessFuzzer() {}

  public static void fuzzerInitialize() throws IOException {
    for (String prefix : List.of("192.0.2.", "2001:db8::")) {
      var view =
          new Witness(ip(prefix + 11), Witness.Fitness.FIT, Map.of(ip(prefix + 12), Reach.UNSURE));
      Seeds.add(Witness.page(List.of(view), "padding"));
    }
  }

  public static void fuzzerTestOneInput(byte[] input) {
    List<Witness> read = Witness.parse(new String(input, UTF_8));
    assertThat(Witness.parse(Witness.page(read, ""))).isEqualTo(read);
  }
}
