package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node starts VRRP while the only other one is away, with real agents and keepalived. */
@Tag("whole")
class UnawarePeerTest extends ImageTestBase {
  /** cp-1 never learns of cp-2, as if it had no kubelet. There is no API. */
  @Test
  void newNodeFindsTheAddressesVacantAndYieldsWhileTheOldOneHasThem() throws IOException {
    assertThat(
            DataPlaneImage.dualStackNodes(
                directory,
                """
                sed -i '/12 min_ttl/d' /check/cp-1.conf
                printf '# mainstay unaware address=%s others=%s\\n' $V4/32 192.0.2.11 $V6/128 2001:db8::11 >>/check/cp-2.conf
                vacant() { page cp-2 /status | grep -oP '"vacant":\\K.*?}' | grep -oE 'true|false' | xargs; }
                both() { echo "$(holders $V4), $(holders $V6)"; }
                agents
                tell cp-1
                await both 'cp-1, cp-1'
                await vacant 'false false'
                ip link set port1 nomaster
                await vacant 'true true'
                tell cp-2
                await both 'cp-1 cp-2, cp-1 cp-2'
                echo "probed: '$(await vacant '')'"
                ip link set port1 master br0
                await both 'cp-1, cp-1'
                sleep 5; both
                ip link set port1 nomaster
                await both 'cp-1 cp-2, cp-1 cp-2'
                grep -c 'not used while a node that does not know this one' /run/cp-2/agent.log
                """))
        .containsExactly("probed: ''", "cp-1, cp-1", "2");
  }
}
