package dev.mainstay.operator.protocol.config;

import static dev.mainstay.operator.testing.Addresses.ips;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Uses the golden files of the keepalived renderer. */
class SwitchoverTextTest {
  private static final Path GOLDEN = Path.of("../golden/keepalived");

  @Test
  void targetTextDiffersInThreeLinesAndIsReversible() throws IOException {
    // Given
    String text = read("three-nodes/cp-3.conf").replace("dynamic_interfaces", "of_another_version");

    // When
    String taking = SwitchoverText.taking(text, ips("192.0.2.100"));

    // Then
    assertThat(taking)
        .isEqualTo(
            text.replace("    priority 85\n", "    # priority 85\n    priority 254\n")
                .replace("    nopreempt\n", "    # nopreempt\n")
                .replace(
                    "# mainstay instance address=192.0.2.100/32 interface=eth0\n",
                    """
                    # mainstay instance address=192.0.2.100/32 interface=eth0
                    # mainstay take address=192.0.2.100/32 interface=eth0
                    """));
    assertThat(NodeConfig.read(taking).takes()).isEqualTo(NodeConfig.read(text).vips());

    assertThat(SwitchoverText.taking(taking, ips("192.0.2.100"))).isEqualTo(taking);
    assertThat(SwitchoverText.settled(taking)).isEqualTo(text);
    assertThat(SwitchoverText.settled(text)).isEqualTo(text);
  }

  @Test
  void targetPreemptsWithoutDelay() throws IOException {
    // Given
    String text = read("three-nodes/cp-3.conf").replace("    nopreempt\n", "    preempt_delay 5\n");

    // When
    String taking = SwitchoverText.taking(text, ips("192.0.2.100"));

    // Then
    assertThat(taking).contains("    # preempt_delay 5\n");
    assertThat(SwitchoverText.settled(taking)).isEqualTo(text);
  }

  @Test
  void onlyHolderWithTopPriorityIsLowered() throws IOException {
    // Given
    String top = read("three-nodes/cp-1.conf");
    String second = read("three-nodes/cp-2.conf");

    // When
    String giving = SwitchoverText.giving(top, ips("192.0.2.100"));

    // Then
    assertThat(giving)
        .isEqualTo(top.replace("    priority 254\n", "    # priority 254\n    priority 253\n"));
    assertThat(SwitchoverText.settled(giving)).isEqualTo(top);
    assertThat(SwitchoverText.giving(giving, ips("192.0.2.100"))).isEqualTo(giving);
    assertThat(SwitchoverText.giving(second, ips("192.0.2.100"))).isEqualTo(second);
  }

  @Test
  void otherAddressesOfNodeAreNotChanged() throws IOException {
    // Given
    String text = read("two-addresses-slot-1/cp-2.conf");
    List<String> instances =
        text.lines()
            .filter(l -> l.startsWith("vrrp_instance "))
            .map(l -> l.split(" ", -1)[1])
            .toList();
    assertThat(instances).hasSize(2);

    // When
    String taking = SwitchoverText.taking(text, ips(instances.getFirst()));

    // Then
    int second = taking.indexOf("vrrp_instance " + instances.getLast());
    assertThat(taking.substring(second))
        .isEqualTo(text.substring(text.indexOf("vrrp_instance " + instances.getLast())));
    assertThat(taking.lines().filter(l -> l.startsWith("# mainstay take "))).hasSize(1);
  }

  private static String read(String file) throws IOException {
    return Files.readString(GOLDEN.resolve(file));
  }
}
