package dev.mainstay.operator.agent.config;

import static dev.mainstay.operator.agent.node.ConfigBuilder.keepalived;
import static dev.mainstay.operator.agent.node.ConfigBuilder.vrrp;
import static dev.mainstay.operator.testing.Addresses.prefixes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.agent.node.Link;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Why a keepalived.conf is not used. */
class ConfigRefusalsTest {
  private static final List<Link> LINKS =
      List.of(new Link("eth0", true, false, null, prefixes("192.0.2.11/24")));

  /** A new machine with the name of an old node must not run the configuration of the old node. */
  @ParameterizedTest(name = "{0}, {1}: {2}")
  @CsvSource({
    "cp-1, 192.0.2.11, ''",
    "cp-1, 192.0.2.99, 192.0.2.99 is no address of this node",
    "cp-2, 192.0.2.11, first line does not name node cp-1",
    "cp-10, 192.0.2.11, first line does not name node cp-1"
  })
  void textOfAnotherMachineIsRefused(String node, String source, String refusal) {
    // Given
    AgentConfig config =
        keepalived(vrrp("192.0.2.100", "eth0", 254, 100, source)).of(node, 1).config();

    // When
    String said = ConfigRefusals.foreign(config, "cp-1", LINKS).orElse("");

    // Then
    assertThat(said).isEqualTo(refusal);
  }

  @ParameterizedTest
  @CsvSource({"vrrp_instance a {", "''"})
  void textWithAnotherFirstLineIsRefused(String first) {
    assertThat(
            ConfigRefusals.foreign(
                AgentConfig.parse(first + "\n" + keepalived().text()), "cp-1", LINKS))
        .contains("first line does not name node cp-1");
  }

  @ParameterizedTest(name = "{0} and {1}: {2}")
  @CsvSource({
    "192.0.2.11, 198.51.100.11, ''",
    "198.51.100.11, 192.0.2.11, ''",
    "192.0.2.99, 198.51.100.11, 192.0.2.99 is no address of this node"
  })
  void oneOwnAddressIsEnoughWithTwoNetworks(String first, String second, String refusal) {
    // Given
    AgentConfig config =
        keepalived(
                vrrp("192.0.2.100", "eth0", 254, 100, first),
                vrrp("198.51.100.100", "eth1", 254, 100, second))
            .config();

    // When
    String said = ConfigRefusals.foreign(config, "cp-1", LINKS).orElse("");

    // Then
    assertThat(said).isEqualTo(refusal);
  }

  @Test
  void complaintIsTheFirstLineThatNamesProblem() {
    assertThat(
            ConfigRefusals.complaint(
                """
                (/run/mainstay/candidate.conf: Line 3) Starting Keepalived v2.3.3
                Running on Linux 6.12
                Configuration file /run/mainstay/candidate.conf

                (/run/mainstay/candidate.conf: Line 12) Unknown keyword 'virtual_\u00fcaddress'
                (/run/mainstay/candidate.conf: Line 13) Missing '}'
                """))
        .isEqualTo("Unknown keyword _virtual__address_");
    assertThat(ConfigRefusals.complaint("\n")).isEqualTo("keepalived --config-test failed");
  }

  @Test
  void longComplaintIsCut() {
    assertThat(ConfigRefusals.complaint("a".repeat(5000))).hasSize(200);
  }
}
