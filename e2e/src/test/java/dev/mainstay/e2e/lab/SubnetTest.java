package dev.mainstay.e2e.lab;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubnetTest {
  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          subnet,         host 100
          172.30.0.0/24,  fd00:172:30::100
          172.30.10.0/24, fd00:172:30:10::100
          10.0.5.0/24,    fd00:10:0:5::100
          10.0.0.0/24,    fd00:10::100
          """)
  void ipv6AddressIsCanonical(String cidr, String expected) {
    // Given
    Subnet subnet = Subnet.parse(cidr);

    // Then
    assertThat(subnet.address(Family.IPV6, 100)).isEqualTo(expected);
    assertThat(Subnet.ipv6Of(subnet.address(100))).isEqualTo(expected);
  }
}
