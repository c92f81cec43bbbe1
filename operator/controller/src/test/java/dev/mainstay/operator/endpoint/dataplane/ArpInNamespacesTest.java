package dev.mainstay.operator.endpoint.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The ARP probes of a real agent, answered by real kernels. */
class ArpInNamespacesTest extends ImageTestBase {
  @Test
  void holderReportsASecondMachineAndChangesNoNeighboursCache() throws IOException {
    // Given: cp-1 has a second interface in the network, and a client has a wrong entry
    String script =
        """
        . /check/nodes.sh
        . /check/clients.sh
        ip link add second type veth peer name eth1 netns cp-1
        ip link set second master br0 up
        ip -n cp-1 link set eth1 up
        start cp-1
        alone() { shows cp-1 /status '"alsoAnswering":{"192.0.2.100":\\[\\]}'; }
        eventually alone && sleep 6 && alone && echo "cp-1 is alone"
        ip -n reuser neigh replace 192.0.2.100 dev eth0 lladdr 02:00:00:00:00:77 nud stale
        ip -n worker link set eth0 address 02:00:00:00:00:50
        ip -n worker addr add 192.0.2.100/32 dev eth0
        eventually shows cp-1 /status '"192.0.2.100":\\["02:00:00:00:00:50"\\]' && echo "cp-1 names it"
        ip -n worker addr del 192.0.2.100/32 dev eth0
        eventually alone && echo "cp-1 is alone again"
        ip -n reuser neigh show 192.0.2.100 | grep -o 'lladdr [0-9a-f:]*'
        """;

    // When
    List<String> seen = DataPlaneImage.nodes(directory, "port-of-the-api-servers", script);

    // Then
    assertThat(seen)
        .containsExactly(
            "cp-1 is alone", "cp-1 names it", "cp-1 is alone again", "lladdr 02:00:00:00:00:77");
  }
}
