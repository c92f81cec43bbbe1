package dev.mainstay.operator.agent.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.node.Link;
import dev.mainstay.operator.agent.rules.KeepalivedText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Why a keepalived.conf is not used. */
class ConfigRefusalsTest {
  private static final List<Link> LINKS =
      List.of(new Link("eth0", true, false, null, List.of("192.0.2.11/24")));

  /** A new machine with the name of an old node must not run the configuration of the old node. */
  @ParameterizedTest(name = "{0}, {1}: {2}")
  @CsvSource({
    "# mainstay endpoint=main node=cp-1 generation=1, 192.0.2.11, ''",
    "# mainstay endpoint=main node=cp-1 generation=1, 192.0.2.99,"
        + " 192.0.2.99 is no address of this node",
    "# mainstay endpoint=main node=cp-2 generation=1, 192.0.2.11,"
        + " first line does not name node cp-1",
    "# mainstay endpoint=main node=cp-10 generation=1, 192.0.2.11,"
        + " first line does not name node cp-1",
    "vrrp_instance a {, 192.0.2.11, first line does not name node cp-1",
    "'', 192.0.2.11, first line does not name node cp-1"
  })
  void textOfAnotherMachineIsRefused(String first, String source, String refusal) {
    // Given
    String text = first + "\nvrrp_instance 192.0.2.100 {\n    unicast_src_ip " + source + "\n}\n";

    // When
    String said = ConfigRefusals.foreign(KeepalivedText.parse(text), "cp-1", LINKS).orElse("");

    // Then
    assertThat(said).isEqualTo(refusal);
  }

  @ParameterizedTest(name = "{0} and {1}: {2}")
  @CsvSource({
    "192.0.2.11, 198.51.100.11, ''",
    "198.51.100.11, 192.0.2.11, ''",
    "192.0.2.99, 198.51.100.11, 192.0.2.99 is no address of this node"
  })
  void oneOwnAddressIsEnoughWithTwoNetworks(String first, String second, String refusal) {
    // Given
    String text =
        """
        # mainstay endpoint=main node=cp-1 generation=1
        vrrp_instance 192.0.2.100 {
            unicast_src_ip %s
        }
        vrrp_instance 198.51.100.100 {
            unicast_src_ip %s
        }
        """
            .formatted(first, second);

    // When
    String said = ConfigRefusals.foreign(KeepalivedText.parse(text), "cp-1", LINKS).orElse("");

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
