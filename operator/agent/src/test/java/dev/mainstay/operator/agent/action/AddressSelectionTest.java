package dev.mainstay.operator.agent.action;

import static dev.mainstay.operator.agent.node.ConfigBuilder.ADDRESS;
import static dev.mainstay.operator.agent.node.ConfigBuilder.VIP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.agent.node.InterfaceAddress;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which addresses in the output of {@code ip -o addr show} the agent removes. */
class AddressSelectionTest {
  private static final String FOREVER = "\\       valid_lft forever preferred_lft forever";

  @ParameterizedTest(name = "{0} {1}: leftover {2}, copy {3}, stray {4}")
  @CsvSource(
      useHeadersInDisplayName = true,
      delimiter = '|',
      textBlock =
          """
          NIC  | REST                                            | LEFTOVER | COPY  | STRAY
          eth0 | inet 192.0.2.100/32 scope global eth0:ms0       | true     | false | true
          eth0 | inet 192.0.2.100/32 scope global eth0           | true     | false | true
          eth0 | inet 192.0.2.100/24 scope global secondary eth0 | false    | true  | true
          eth1 | inet 192.0.2.100/32 scope global eth1           | false    | true  | true
          eth1 | inet 192.0.2.77/32 scope global eth1:ms0        | true     | false | false
          eth1 | inet 192.0.2.77/32 scope global eth1:ms00       | false    | false | false
          lo   | inet 192.0.2.100/32 scope global lo             | false    | false | false
          eth0 | inet 192.0.2.11/24 brd 192.0.2.255 scope global eth0 | false | false | false
          tun0 | inet 192.0.2.100 peer 192.0.2.1/32 scope global tun0 | false | true | true
          eth0 | inet6 2001:db8::11/64 scope global              | false    | false | false
          """)
  void selectsAddresses(String nic, String rest, boolean leftover, boolean copy, boolean stray) {
    // When
    List<InterfaceAddress> held =
        InterfaceAddress.parse("2: %s    %s%s%n".formatted(nic, rest, FOREVER));

    // Then
    assertThat(held).hasSize(1);
    assertThat(new AddressSelection.Leftovers(List.of(VIP), ":ms0").includes(held.getFirst()))
        .isEqualTo(leftover);
    assertThat(new AddressSelection.Copies(ADDRESS, VIP).includes(held.getFirst())).isEqualTo(copy);
    assertThat(new AddressSelection.Copies(ADDRESS, null).includes(held.getFirst()))
        .isEqualTo(stray);
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "inet 192.0.2.100/24, 192.0.2.100/24",
    "inet 192.0.2.100 peer 192.0.2.1/32, 192.0.2.100",
    "inet6 2001:db8::100/128, 2001:db8::100/128",
    "inet6 ::ffff:192.0.2.100/96, ''"
  })
  void addressIsRemovedAsItWasPrinted(String printed, String removed) {
    List<InterfaceAddress> held = InterfaceAddress.parse("2: eth0    " + printed + " scope global");

    assertThat(held.stream().map(InterfaceAddress::text).findAny().orElse("")).isEqualTo(removed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"forever", "3sec"})
  void leftoversAndStraysAreFoundWithAnyLifetime(String lifetime) {
    // Given
    String line =
        "2: eth0    inet 192.0.2.100/32 scope global dynamic eth0:ms0\\       valid_lft %1$s"
            .formatted(lifetime);

    // When
    InterfaceAddress held = InterfaceAddress.parse(line).getFirst();

    // Then
    assertThat(new AddressSelection.Copies(ADDRESS, null).includes(held)).isTrue();
    assertThat(new AddressSelection.Leftovers(List.of(), ":ms0").includes(held)).isTrue();
  }
}
