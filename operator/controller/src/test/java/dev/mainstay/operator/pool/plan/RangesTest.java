package dev.mainstay.operator.pool.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.protocol.net.IpAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ranges as people type them. A semicolon separates the entries. */
class RangesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          ENTRIES                                 | FIRST       | LAST        | COUNT
          192.0.2.200                             | 192.0.2.200 | 192.0.2.200 | 1
          192.0.2.200/32                          | 192.0.2.200 | 192.0.2.200 | 1
          192.0.2.200-192.0.2.200                 | 192.0.2.200 | 192.0.2.200 | 1
          192.0.2.200-192.0.2.231                 | 192.0.2.200 | 192.0.2.231 | 32
          ' 192.0.2.200 - 192.0.2.231 '           | 192.0.2.200 | 192.0.2.231 | 32
          192.0.2.200–192.0.2.231                 | 192.0.2.200 | 192.0.2.231 | 32
          192.0.2.128/26                          | 192.0.2.128 | 192.0.2.191 | 64
          10.0.0.254-10.0.1.1                     | 10.0.0.254  | 10.0.1.1    | 4
          2001:db8::200/122                       | 2001:db8::200 | 2001:db8::23f | 64
          2001:DB8:0:0::00FF-2001:db8::100        | 2001:db8::ff | 2001:db8::100 | 2
          2001:db8::1;2001:DB8:0::1/128           | 2001:db8::1 | 2001:db8::1 | 1
          192.0.2.9;fd00::9                       | 192.0.2.9   | fd00::9     | 2
          192.0.2.1-192.0.2.65                    | 192.0.2.1   | 192.0.2.65  | 65
          192.0.2.128/26;192.0.2.1                | 192.0.2.128 | 192.0.2.1   | 65
          192.0.2.0/24                            | 192.0.2.0   | 192.0.2.255 | 256
          2001:db8::200/121                       | 2001:db8::200 | 2001:db8::27f | 128
          192.0.2.9;192.0.2.1                     | 192.0.2.9   | 192.0.2.1   | 2
          192.0.2.128/26;192.0.2.130-192.0.2.140  | 192.0.2.128 | 192.0.2.191 | 64
          """)
  void readsAddressesInTheirOrder(String entries, IpAddress first, IpAddress last, int count) {
    // When
    Ranges ranges = Ranges.of(List.of(entries.split(";", -1)));

    // Then
    assertThat(ranges.mistake()).isEmpty();
    assertThat(ranges.addresses()).startsWith(first).endsWith(last).hasSize(count);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      useHeadersInDisplayName = true,
      textBlock =
          """
          ENTRIES                        | MESSAGE
          ' '                            | is not an address, range or prefix
          lb.example.com                 | is not an address, range or prefix
          192.0.2.200-231                | is not an address, range or prefix
          192.0.2.200-                   | is not an address, range or prefix
          192.0.2.200,192.0.2.201        | is not an address, range or prefix
          192.0.2.1-192.0.2.2-192.0.2.3  | is not an address, range or prefix
          192.0.2.1-192.0.2.9/24         | is not an address, range or prefix
          192.0.2.256                    | is not an address, range or prefix
          192.0.2.0/33                   | is not an address, range or prefix
          192.0.2.010                    | without leading zeros
          192.0.2.1-192.0.2.010          | without leading zeros
          192.0.2.016/28                 | without leading zeros
          192.0.2.1;oops                 | spec.addresses[1] 'oops' is no
          192.0.2.231-192.0.2.200        | Write 192.0.2.200-192.0.2.231.
          192.0.2.200/24                 | write 192.0.2.200, and for the whole prefix 192.0.2.0/24.
          192.0.2.1-2001:db8::1          | different families
          2001:db8::11/64                | for the whole prefix 2001:db8::/64.
          2001:db8::201/123              | for the whole prefix 2001:db8::200/123.
          2001:db8::200-21f              | like 2001:db8::200, 2001:db8::200-2001:db8::21f
          [2001:db8::1]                  | has brackets
          fe80::1%br-0                   | has a zone
          ::ffff:192.0.2.1               | IPv4-mapped
          0:0:0:0:0:FFFF:c000:200/124    | IPv4-mapped
          fe80::/64                      | link-local
          ff02::1                        | multicast
          ::1                            | loopback
          0.0.0.0/0                      | unspecified
          ::/0                           | unspecified
          126.0.0.1-128.0.0.1            | loopback address 127.0.0.0
          fe00::/8                       | link-local address fe80::
          ::fffe:0:0/95                  | reserved
          0.0.0.0                        | unspecified
          127.0.0.1                      | loopback
          169.254.1.1                    | link-local
          223.255.255.255-224.0.0.1      | multicast
          """)
  void mistakeIsExplainedAndLeavesNoAddress(String entries, String message) {
    // When
    Ranges ranges = Ranges.of(List.of(entries.split(";", -1)));

    // Then
    assertThat(ranges.mistake().orElse("")).contains(message);
    assertThat(ranges.addresses()).isEmpty();
  }

  @Test
  void quotedEntryIsOneShortLine() {
    assertThat(Ranges.of(List.of("a\nb".repeat(80))).mistake().orElseThrow())
        .doesNotContain("\n")
        .contains("...'");
  }
}
