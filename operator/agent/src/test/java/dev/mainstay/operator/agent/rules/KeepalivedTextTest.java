package dev.mainstay.operator.agent.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.config.ConfigHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The agent understands what the operator's {@code KeepalivedRenderer} writes. */
class KeepalivedTextTest {
  private static final Path GOLDEN = Path.of("../golden/keepalived");

  @Test
  void readsTextOfTheOperator() throws IOException {
    // Given
    String file = Files.readString(GOLDEN.resolve("port-of-the-api-servers/cp-2.conf"));
    var instance =
        new Vrrp(
            "192.0.2.100", "eth0", "192.0.2.12", 51, 170, 100, List.of("192.0.2.11", "192.0.2.13"));

    // When
    KeepalivedText text = KeepalivedText.parse(file);

    // Then
    assertThat(text)
        .isEqualTo(
            new KeepalivedText(
                "cp-2",
                7,
                ConfigHash.of(file),
                1000,
                OptionalInt.of(6443),
                OptionalInt.empty(),
                List.of(new Vip("192.0.2.100/32", "eth0")),
                List.of(),
                List.of(instance),
                List.of(),
                Map.of(),
                new WakeUpConfig(6443, 6443, List.of(instance))));
    assertThat(text.peers()).containsExactly("192.0.2.11", "192.0.2.13");
    assertThat(text.ownAddresses()).containsExactly("192.0.2.12");
  }

  @Test
  void readsSeveralInstances() throws IOException {
    // When
    KeepalivedText text =
        KeepalivedText.parse(Files.readString(GOLDEN.resolve("two-addresses-slot-1/cp-1.conf")));

    // Then
    assertThat(text.instances())
        .containsExactly(
            new Vip("192.0.2.100/32", "eth0"), new Vip("2001:db8::1:0:0:100/128", "eth0"));
    assertThat(text.vrrp()).extracting(Vrrp::routerId).containsExactly(51, 52);
    assertThat(text.redirectPort()).isEmpty();
    assertThat(text.peers()).containsExactly("192.0.2.12", "192.0.2.13");
  }

  @Test
  void singleNodeHasNoPeers() throws IOException {
    // When
    KeepalivedText text =
        KeepalivedText.parse(Files.readString(GOLDEN.resolve("one-node/cp-1.conf")));

    // Then
    assertThat(text.hasPeers()).isFalse();
  }

  @ParameterizedTest(name = "{0}: {1} ms")
  @CsvSource({"0.6, 1000", "1.2, 1200", "6.0, 6000", "rubbish, 1000"})
  void graceIsAtLeastOneSecond(String seconds, int millis) {
    assertThat(KeepalivedText.parse("# mainstay takeover seconds=" + seconds).graceMillis())
        .isEqualTo(millis);
  }

  @ParameterizedTest(name = "''{0}'': port {1}")
  @CsvSource({"# mainstay await port=2112, 2112", "# mainstay await, 0", "# nothing, -1"})
  void readsWhetherKeepalivedWaitsForAnotherProgram(String line, int port) {
    // When
    KeepalivedText text = KeepalivedText.parse("# mainstay endpoint=a\n" + line);

    // Then
    assertThat(text.awaits()).isEqualTo(port >= 0);
    assertThat(text.awaitedPort().orElse(-1)).isEqualTo(port);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "}", "vrrp_instance {", "# mainstay instance", "\0\u00ff\r\n"})
  void acceptsEveryText(String text) {
    assertThat(KeepalivedText.parse(text).node()).isEmpty();
  }
}
