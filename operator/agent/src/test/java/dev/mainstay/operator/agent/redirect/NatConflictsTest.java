package dev.mainstay.operator.agent.redirect;

import static dev.mainstay.operator.testing.Addresses.ip;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.kernel.NatChain;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.net.IpAddress.Family;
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
    assertThat(
            NatConflicts.take("table inet other {\n\t\t" + rule + "\n}\n", 6443, Family.IPV4, VIPS))
        .isEqualTo(found);
  }

  @ParameterizedTest(name = "{0}, hook {1}, priority {2}: IPv4 {3}, IPv6 {4}")
  @CsvSource({
    "inet, prerouting, -150, true, true",
    "ip, output, -111, true, false, false",
    "inet, prerouting, -110, false, false",
    "inet, prerouting, -100, false, false",
    "inet, postrouting, -150, false, false",
    "ip6, prerouting, -150, false, true"
  })
  void findsChainsThatComeBeforeOurs(
      String family, String hook, int priority, boolean ipv4, boolean ipv6) {
    var chain = new NatChain(family, "other", "pre", hook, priority);

    assertThat(NatConflicts.comesFirst(chain, Family.IPV4)).isEqualTo(ipv4);
    assertThat(NatConflicts.comesFirst(chain, Family.IPV6)).isEqualTo(ipv6);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          tcp dport 6443 redirect to :1                                   | true
          ip6 daddr fd00::100 tcp dport 6443 dnat ip6 to fd00::9          | true
          ip6 daddr { fd00::1, fd00::100 } tcp dport 6443 redirect to :1  | true
          ip6 daddr fd00::100a tcp dport 6443 redirect to :1              | false
          ip6 daddr fd00::100:1 tcp dport 6443 redirect to :1             | false
          ip6 daddr != fd00::100 tcp dport 6443 redirect to :1            | false
          ip daddr 172.30.0.100 tcp dport 6443 redirect to :1             | false
          tcp dport 6443 dnat ip to 10.0.0.9                              | false
          meta nfproto ipv4 tcp dport 6443 redirect to :1                 | false
          """)
  void findsRulesForThePortOfIpv6(String rule, boolean found) {
    var vips = List.of(new Vip(ip("fd00::100"), "eth0", OptionalInt.empty()));

    assertThat(NatConflicts.take("\t\t" + rule + "\n", 6443, Family.IPV6, vips)).isEqualTo(found);
  }
}
