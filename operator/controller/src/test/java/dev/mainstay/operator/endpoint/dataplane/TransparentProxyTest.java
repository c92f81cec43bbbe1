package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.mainstay.operator.testing.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A pool's port filter in a real kernel. {@code vrrp/transparent.sh} has the machines. */
class TransparentProxyTest extends ImageTestBase {
  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          filter,          family, address
          filter.nft,      ip,     192.0.2.200
          filter-ipv6.nft, ip6,    2001:db8::200
          """)
  void onlyPortsOfServicesReachTheProxyAndNoneReachesTheNode(
      String filter, String family, String address) throws IOException {
    // Given
    for (Path table : Golden.files("pool/nftables").toList()) {
      Files.copy(table, directory.resolve(table.getFileName()));
    }

    // When
    List<String> printed =
        DataPlaneImage.nodes(
            directory,
            "one-node",
            """
            . /check/transparent.sh %s %s
            echo "no filter: $(tcp client 80) $(tcp client 22)"
            udp unfiltered && received unfiltered
            ip netns exec node nft -f /check/%s
            udp filtered
            echo "no proxy: $(tcp client 80 1 & tcp client 22 1 & tcp node 80 1; wait)"
            for tracking in counter notrack; do
              divert $tracking
              echo "$tracking: $(tcp client 80)$(tcp client 22 1)"
              udp $tracking && received $tracking
              await 'ip netns exec client ss -Htn | wc -l' 0
            done
            grep -cw filtered /tmp/node.log
            """
                .formatted(family, address, filter),
            "--cap-add=NET_BIND_SERVICE");

    // Then
    assertThat(printed)
        .containsExactly(
            "no filter: node node",
            "UDP: node",
            "no proxy: ",
            "counter: proxy",
            "UDP: proxy",
            "notrack: proxy",
            "UDP: proxy",
            "0");
  }
}
