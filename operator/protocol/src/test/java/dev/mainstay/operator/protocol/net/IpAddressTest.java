package dev.mainstay.operator.protocol.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IpAddressTest {
  @ParameterizedTest
  @CsvSource({
    "192.0.2.7, 192.0.2.7/32, 192.0.2.7:443",
    "2001:DB8:0:0:0:0:0:0001, 2001:db8::1/128, [2001:db8::1]:443",
    "2001:db8:0:1:1:1:1:1, 2001:db8:0:1:1:1:1:1/128, [2001:db8:0:1:1:1:1:1]:443",
    "2001:0:0:1:0:0:0:1, 2001:0:0:1::1/128, [2001:0:0:1::1]:443",
    "2001:db8:0:0:1:0:0:1, 2001:db8::1:0:0:1/128, [2001:db8::1:0:0:1]:443",
    "0:0:0:0:0:0:0:1, ::1/128, [::1]:443",
    "1:0:0:0:0:0:0:0, 1::/128, [1::]:443",
    "0::0, ::/128, [::]:443"
  })
  void addressHasOneSpelling(String text, String prefix, String withPort) {
    IpAddress address = IpAddress.of(text);

    assertThat(address.hostPrefix()).hasToString(prefix).isEqualTo(IpPrefix.of(prefix));
    assertThat(address.withPort(443)).isEqualTo(withPort);
    assertThat(IpAddress.of(address.bytes())).isEqualTo(address);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "192.0.2",
        "7",
        "192.0.2.256",
        "example.org",
        "192.0.2.7 ",
        "192.0.2.7/32",
        "[::1]",
        "fe80::1%1",
        "::ffff:192.0.2.7",
        ":",
        "1::2::3"
      })
  void otherTextIsNoAddress(String text) {
    assertThat(IpAddress.parse(text)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"192.0.2.0", "192.0.2.0/33", "::/129", "192.0.2.0/", "::/-1", "a/8"})
  void otherTextIsNoPrefix(String text) {
    assertThat(IpPrefix.parse(text)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "192.0.2.11/24, 192.0.2.255, true",
    "192.0.2.0/24, 192.0.3.0, false",
    "0.0.0.0/0, 203.0.113.7, true",
    "192.0.2.7/32, 192.0.2.7, true",
    "192.0.2.7/32, 192.0.2.8, false",
    "255.255.255.0/24, 255.255.255.255, true",
    "2001:db8::/32, 2001:db8:ffff::1, true",
    "2001:db8::/33, 2001:db8:ffff::1, false",
    "::/0, 192.0.2.1, false",
    "0.0.0.0/0, ::1, false"
  })
  void prefixContainsTheAddressesOfItsNetwork(String prefix, String address, boolean expected) {
    assertThat(IpPrefix.of(prefix).contains(IpAddress.of(address))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # subnet,         address,            reserved
          192.0.2.11/24,    192.0.2.0,          true
          192.0.2.11/24,    192.0.2.255,        true
          192.0.2.11/24,    192.0.2.254,        false
          192.0.2.11/24,    192.0.3.0,          false
          192.0.2.11/31,    192.0.2.10,         false
          192.0.2.11/32,    192.0.2.11,         false
          2001:db8::11/64,  2001:db8::,         true
          2001:db8::11/64,  2001:db8::1,        false
          2001:db8::11/64,  2001:db8::1:0:0:0,  false
          2001:db8::11/64,  2001:db8:0:1::,     false
          2001:db8::11/120, 2001:db8::ff,       false
          2001:db8::11/126, 2001:db8::10,       true
          2001:db8::11/127, 2001:db8::10,       false
          2001:db8::10/128, 2001:db8::10,       false
          fd00::11/64,      fd00::,             true
          2001:db8::11/64,  0.0.0.0,            false
          192.0.2.11/24,    2001:db8::,         false
          """)
  void subnetReservesFirstAddressAndBroadcastOfIpv4(
      String subnet, String address, boolean reserved) {
    assertThat(IpPrefix.of(subnet).reserves(IpAddress.of(address))).isEqualTo(reserved);
  }
}
