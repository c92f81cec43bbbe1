package dev.mainstay.operator.agent.action;

import static dev.mainstay.operator.agent.node.ConfigBuilder.ADDRESS;
import static dev.mainstay.operator.agent.node.ConfigBuilder.VIP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.node.InterfaceAddress;
import dev.mainstay.operator.protocol.net.IpAddress;
import dev.mainstay.operator.protocol.net.IpPrefix;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which addresses the agent removes. An address without a length has a peer. */
class AddressSelectionTest {
  @ParameterizedTest(name = "{0} {1} {2}: leftover {3}, copy {4}, stray {5}")
  @CsvSource(
      useHeadersInDisplayName = true,
      delimiter = '|',
      textBlock =
          """
          NIC  | ADDRESS         | LABEL     | LEFTOVER | COPY  | STRAY
          eth0 | 192.0.2.100/32  | eth0:ms0  | true     | false | true
          eth0 | 192.0.2.100/32  | ''        | true     | false | true
          eth0 | 192.0.2.100/24  | ''        | false    | true  | true
          eth1 | 192.0.2.100/32  | ''        | false    | true  | true
          eth1 | 192.0.2.77/32   | eth1:ms0  | true     | false | false
          eth1 | 192.0.2.77/32   | eth1:ms00 | false    | false | false
          lo   | 192.0.2.100/32  | ''        | false    | false | false
          eth0 | 192.0.2.11/24   | ''        | false    | false | false
          tun0 | 192.0.2.100     | ''        | false    | true  | true
          eth0 | 2001:db8::11/64 | ''        | false    | false | false
          """)
  void selectsAddresses(
      String nic, String text, String label, boolean leftover, boolean copy, boolean stray) {
    // Given
    IpPrefix prefix = text.contains("/") ? IpPrefix.of(text) : null;
    var held =
        new InterfaceAddress(
            nic, prefix == null ? IpAddress.of(text) : prefix.address(), prefix, label);

    // When, Then
    assertThat(new AddressSelection.Leftovers(List.of(VIP), ":ms0").includes(held))
        .isEqualTo(leftover);
    assertThat(new AddressSelection.Copies(ADDRESS, VIP).includes(held)).isEqualTo(copy);
    assertThat(new AddressSelection.Copies(ADDRESS, null).includes(held)).isEqualTo(stray);
  }
}
