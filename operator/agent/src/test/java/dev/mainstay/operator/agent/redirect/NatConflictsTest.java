package dev.mainstay.operator.agent.redirect;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.kernel.NatChain;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules of other programs that take connections to port 6443 before ours does. */
class NatConflictsTest {
  private static final List<Vip> VIPS =
      List.of(new Vip(ip("172.30.0.100"), "eth0", OptionalInt.empty()));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          tcp dport 6443 dnat to 10.0.0.9                       | true
          ip daddr 172.30.0.100 tcp dport 6443 redirect to :1   | true
          tcp dport { 443, 6443 } dnat to 10.0.0.9              | true
          ip daddr { 10.0.0.1, 172.30.0.100 } tcp dport 6443 dnat to 10.0.0.9 | true
          ip daddr 10.0.0.1 tcp dport 6443 dnat to 10.0.0.9     | false
          ip daddr 10.0.0.1 tcp dport 6443 dnat to 172.30.0.100 | false
          ip daddr != 172.30.0.100 tcp dport 6443 dnat to 10.0.0.9 | false
          ip6 daddr fd00::1 tcp dport 6443 dnat ip6 to fd00::9  | false
          udp dport 6443 redirect to :1                         | false
          tcp dport 6443 accept comment "no redirect"           | false
          tcp dport 16443 dnat to 10.0.0.9                      | false
          tcp dport 6443 accept                                 | false
          """)
  void findsRulesForThePort(String rule, boolean found) {
    assertThat(NatConflicts.take("table inet other {\n\t\t" + rule + "\n}\n", 6443, VIPS))
        .isEqualTo(found);
  }

  @ParameterizedTest(name = "{0}, hook {1}, priority {2}: found {3}")
  @CsvSource({
    "inet, prerouting, -150, true",
    "ip, output, -111, true",
    "inet, prerouting, -110, false",
    "inet, prerouting, -100, false",
    "inet, postrouting, -150, false",
    "ip6, prerouting, -150, false" // virtual IPs are IPv4
  })
  void findsChainsThatComeBeforeOurs(String family, String hook, int priority, boolean found) {
    assertThat(NatConflicts.comesFirst(new NatChain(family, "other", "pre", hook, priority)))
        .isEqualTo(found);
  }
}
