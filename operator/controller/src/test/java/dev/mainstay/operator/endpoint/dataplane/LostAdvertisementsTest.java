package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two real keepalived processes, started by their entrypoint, on a network that loses packets. */
class LostAdvertisementsTest extends ImageTestBase {
  @ParameterizedTest
  @ValueSource(strings = {"three-nodes", "ipv6-port-of-the-api-servers"})
  void threeLostPacketsInARowMoveNothingButSilenceDoes(String golden) throws IOException {
    // When
    List<String> lines =
        DataPlaneImage.nodes(
            directory,
            golden,
            """
            . /check/nodes.sh
            # The entrypoint tries port 1, to see that the check can fail.
            printf '#!/bin/sh\\n[ $1 != 1 ]\\n' >/usr/local/bin/mainstay-check
            entered() { grep -c -m 1 "Entering $2 STATE" /run/$1/log; }
            for i in 1 2; do
              ip -n cp-$i addr add 2001:db8::1$i/64 dev eth0 nodad
              on cp-$i keepalived-entrypoint.sh >/run/cp-$i/log 2>&1 &
              await "entered cp-$i BACKUP" 1
              await 'entered cp-1 MASTER' 1
            done

            on cp-2 nft 'table inet loss { chain input {
              type filter hook input priority 0; meta l4proto 112 numgen inc mod 4 != 0 counter drop
            }; }'
            await "on cp-2 nft list ruleset | grep -c 'packets [0-9][0-9]'" 1
            echo "takeovers: $(entered cp-2 MASTER)"

            on cp-2 nft 'add rule inet loss input meta l4proto 112 drop'
            await 'entered cp-2 MASTER' 1
            """,
            DataPlaneImage.CPU_PRIORITY);

    // Then
    assertThat(lines).containsExactly("takeovers: 0");
  }
}
